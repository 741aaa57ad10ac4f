package dev.pharos.server.state;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Subject;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CatchUpStatus;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/**
 * The single writer of one part of the durable state, such as the accounts or the locks (see {@link
 * Subject}). It applies committed commands, and publishes an immutable view.
 *
 * <p>Commands arrive in log order. Any thread can read the view without a lock.
 */
public final class SubjectMachine<C extends Command<?>, V> {
    private final Subject<C, V> subject;
    private final Subject.State<C, V> state;
    private final SingleWriterQueue queue;
    private volatile V view;
    private volatile BiConsumer<V, V> listener = (_, _) -> {};
    private volatile CatchUpStatus catchUp = CatchUpStatus.CAUGHT_UP;

    private SubjectMachine(NodeRuntime runtime, StateSettings settings, Subject<C, V> subject) {
        this.subject = subject;
        this.state = subject.states().get();
        this.view = state.view();
        String name = subject.name();
        this.queue =
                new SingleWriterQueue(
                        name, settings.queueCapacity(), runtime.loop(name), this::publish);
    }

    @SuppressWarnings("ReferenceEquality") // equals() would read both views completely
    private void publish() {
        V before = view;
        V after = state.view();
        view = after;
        if (after != before) {
            listener.accept(before, after);
        }
    }

    /** Creates a state machine for each of the given parts of the durable state. */
    public static List<SubjectMachine<?, ?>> of(
            NodeRuntime runtime, StateSettings settings, List<Subject<?, ?>> subjects) {
        return subjects.stream()
                .<SubjectMachine<?, ?>>map(one -> new SubjectMachine<>(runtime, settings, one))
                .toList();
    }

    public V view() {
        return view;
    }

    /**
     * Sets the listener that gets the old and the new view after each change. The listener must not
     * block.
     */
    public void setListener(BiConsumer<V, V> onChange) {
        listener = onChange;
    }

    /**
     * Throws a {@code FaultException} if this node has not caught up yet. See {@link
     * CatchUpStatus#requireCaughtUp}.
     */
    public void requireCaughtUp() {
        catchUp.requireCaughtUp();
    }

    /** Returns whether this node may still be missing data that it had before its restart. */
    public boolean isUnreadable() {
        return catchUp.whyUnreadable().isPresent();
    }

    /**
     * Returns whether the cluster may have committed commands that this node has not applied yet.
     */
    public boolean isBehind() {
        return catchUp.whyNotFoundIsUnsafe().isPresent();
    }

    Subject<C, V> subject() {
        return subject;
    }

    void setCatchUpStatus(CatchUpStatus status) {
        catchUp = status;
    }

    CompletionStage<Outcome> committed(Command<?> command) {
        return queue.deliver(() -> state.apply(subject.commands().cast(command)));
    }

    /**
     * Runs the task {@code commits}. All commands that this task submits are applied as one batch.
     */
    void batch(Runnable commits) {
        queue.batch(commits);
    }

    /** Returns the state after all commands committed so far. */
    CompletionStage<V> snapshot() {
        return queue.deliver(state::view);
    }

    CompletionStage<Void> restore(StateSnapshot snapshot) {
        return queue.deliverVoid(() -> state.restore(snapshot.of(subject)));
    }
}
