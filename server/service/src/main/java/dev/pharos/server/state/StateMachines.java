package dev.pharos.server.state;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Subject;
import dev.pharos.core.config.CommitStamp;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.model.Fault;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.server.spi.log.CatchUpStatus;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.spi.log.Snapshottable;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * All state machines of a node. This class routes each committed command to its state machine, and
 * takes and restores snapshots of the whole state.
 *
 * @param level the highest feature level (version of the command set) that any applied command has
 *     needed
 */
public record StateMachines(
        NamingStateMachine naming,
        ConfigStateMachine configs,
        List<SubjectMachine<?, ?>> subjects,
        AtomicInteger level)
        implements CommitHandler, Snapshottable {
    public StateMachines(
            NamingStateMachine naming,
            ConfigStateMachine configs,
            List<SubjectMachine<?, ?>> subjects) {
        this(naming, configs, subjects, new AtomicInteger(FeatureLevel.BASE.number()));
    }

    /** Returns a copy that uses another state machine for configurations. */
    public StateMachines with(ConfigStateMachine other) {
        return new StateMachines(naming, other, subjects, level);
    }

    // each state machine was created with the type parameters of its Subject
    @SuppressWarnings("unchecked")
    public <C extends Command<?>, V> SubjectMachine<C, V> of(Subject<C, V> subject) {
        return (SubjectMachine<C, V>) machineFor(subject.commands());
    }

    private SubjectMachine<?, ?> machineFor(Class<?> command) {
        for (SubjectMachine<?, ?> one : subjects) {
            if (one.subject().commands().isAssignableFrom(command)) {
                return one;
            }
        }
        throw new IllegalArgumentException("no subject handles commands of " + command);
    }

    /**
     * Turns notifications and log lines about changes on or off. They are off while the Raft log is
     * replayed after a restart, because those changes were already announced before the restart.
     */
    public void announceChanges(boolean isOn) {
        configs.announceChanges(isOn);
        naming.announceChanges(isOn);
    }

    /** Sets the status that reports whether the local durable state is up to date. */
    public void setCatchUpStatus(CatchUpStatus status) {
        configs.setCatchUpStatus(status);
        naming.setCatchUpStatus(status);
        subjects.forEach(one -> one.setCatchUpStatus(status));
    }

    /**
     * While {@code condition} is true, reads of configurations and services fail if this node may
     * be missing committed changes. Call this after {@link #setCatchUpStatus}.
     */
    public void refuseOutdatedReadsWhile(BooleanSupplier condition) {
        configs.setCatchUpStatus(configs.catchUpStatus().strictWhile(condition));
        naming.setCatchUpStatus(naming.catchUpStatus().strictWhile(condition));
    }

    /** Returns a fault if the local durable state may be outdated. */
    public Optional<Fault> whyUnreadable() {
        return configs.catchUpStatus().whyUnreadable();
    }

    @Override
    public <O extends Outcome> CompletionStage<O> committed(Command<O> command) {
        level.accumulateAndGet(command.declaration().level().number(), Math::max);
        return CommitHandler.typed(
                switch ((Command<?>) command) {
                    case PersistentCommand persistent -> naming.committed(persistent);
                    case ConfigCommand config -> configs.committed(config);
                    default -> machineFor(command.getClass()).committed(command);
                });
    }

    @Override
    public CompletionStage<ConfigOutcome> committed(ConfigCommand command, CommitStamp stamp) {
        return configs.committed(command, stamp);
    }

    @Override
    public void batch(Runnable handingOver) {
        Runnable all = handingOver;
        for (SubjectMachine<?, ?> one : subjects) {
            Runnable inner = all;
            all = () -> one.batch(inner);
        }
        Runnable ofSubjects = all;
        configs.batch(() -> naming.batch(ofSubjects));
    }

    @Override
    public CompletionStage<StateSnapshot> snapshot() {
        Map<Subject<?, ?>, Object> views = new ConcurrentHashMap<>();
        CompletionStage<ConfigState.Snapshot> ofConfigs = configs.snapshot();
        for (SubjectMachine<?, ?> one : subjects) {
            CompletionStage<?> taken =
                    one.snapshot().thenAccept(view -> views.put(one.subject(), view));
            ofConfigs = ofConfigs.thenCombine(taken, (state, _) -> state);
        }
        return ofConfigs.thenCombine(
                naming.snapshot(),
                (state, services) -> new StateSnapshot(state, services, views, level.get()));
    }

    @Override
    public CompletionStage<Void> restore(StateSnapshot snapshot) {
        level.set(snapshot.level());
        CompletionStage<Void> all =
                configs.restore(snapshot.configs())
                        .thenCombine(naming.restore(snapshot.services()), (_, _) -> null);
        for (SubjectMachine<?, ?> one : subjects) {
            all = all.thenCombine(one.restore(snapshot), (_, _) -> null);
        }
        return all;
    }
}
