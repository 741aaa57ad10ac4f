package dev.pharos.server.cluster.raft.proposal;

import dev.pharos.core.model.Fault;
import dev.pharos.server.cluster.codec.CommandBatchCodec;
import dev.pharos.server.cluster.codec.ProposalId;
import dev.pharos.server.spi.NodeRuntime;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/**
 * Proposals that share one log entry, from the moment they are sent until their callers have an
 * answer.
 *
 * <p>The entry is sent for one term, and only the leader of that term may append it. So once all
 * entries committed before a later term are applied here, and this one was not among them, it never
 * will be, and can be sent again. Thread: any.
 */
public final class ProposalBatch {
    private final ProposalId proposal;
    private final List<Proposal<?>> proposals;
    private final NodeRuntime runtime;
    private final long createdMillis;
    private final ByteBuffer bytes;
    private final AtomicReference<Stage> stage = new AtomicReference<>(new Stage.Waiting());
    private volatile NodeRuntime.Timer timeout = () -> {};

    private sealed interface Stage {
        /** Certainly in no log. */
        record Waiting() implements Stage {}

        /** Possibly in the log, as an entry of this term. */
        record Sent(long term, boolean overdue, boolean unanswered) implements Stage {}

        /** No caller waits for it any more. */
        record Ended() implements Stage {}
    }

    ProposalBatch(ProposalId proposal, List<Proposal<?>> proposals, NodeRuntime runtime) {
        this.proposal = proposal;
        this.proposals = List.copyOf(proposals);
        this.runtime = runtime;
        this.createdMillis = runtime.steadyMillis();
        this.bytes =
                CommandBatchCodec.entry(
                        proposal, proposals.stream().map(Proposal::command).toList());
    }

    ProposalId proposal() {
        return proposal;
    }

    /** Returns the encoded entry, each time in a buffer that is at its beginning. */
    public ByteBuffer bytes() {
        return bytes.duplicate();
    }

    /** Returns the proposal at this position among the entry's commands. */
    public Proposal<?> proposalAt(int position) {
        return proposals.get(position);
    }

    long createdMillis() {
        return createdMillis;
    }

    boolean waits() {
        return stage.get() instanceof Stage.Waiting;
    }

    boolean isEnded() {
        return stage.get() instanceof Stage.Ended;
    }

    /** Returns whether it has been sent, and its callers have heard that the outcome is unknown. */
    boolean isOverdue() {
        return stage.get() instanceof Stage.Sent sent && sent.overdue;
    }

    boolean isSentBefore(long term) {
        return stage.get() instanceof Stage.Sent sent && sent.term < term;
    }

    /**
     * Marks the entry as sent, so that it may be in the log from now on. Returns false if it does
     * not wait to be sent.
     */
    boolean send(long term) {
        Stage now = stage.get();
        return now instanceof Stage.Waiting
                && stage.compareAndSet(now, new Stage.Sent(term, false, false));
    }

    /**
     * Handles the answer of the leader of that term. Returns whether the entry must go to another
     * leader, which may not be known yet.
     */
    public boolean handleResult(ProposalResult result, long term) {
        switch (result.kind()) {
            case COMMITTED -> {} // this node applies it soon, or has done so
            case NOT_LEADER -> notAppended(term);
            case REFUSED ->
                    refuse(term, new Fault.Unavailable(result.text(), "try again in a moment"));
            case UNKNOWN -> markUnanswered(term);
        }
        return result.kind() == ProposalResult.Kind.NOT_LEADER;
    }

    /**
     * Lets the entry wait again if it was sent for this term: it has certainly not been appended.
     */
    public void notAppended(long term) {
        change(
                now ->
                        now instanceof Stage.Sent sent && sent.term == term
                                ? waitingAgain(sent)
                                : now);
    }

    /**
     * Lets the entry wait again if it was sent for an earlier term: it is certainly not in the log.
     */
    void retrySentBefore(long term) {
        change(
                now ->
                        now instanceof Stage.Sent sent && sent.term < term
                                ? waitingAgain(sent)
                                : now);
    }

    /** Records that no answer will come about what was sent for this term. */
    public void markUnanswered(long term) {
        change(
                now ->
                        now instanceof Stage.Sent sent && sent.term == term
                                ? withoutAnswer(sent)
                                : now);
    }

    private static Stage withoutAnswer(Stage.Sent sent) {
        return sent.overdue ? new Stage.Ended() : new Stage.Sent(sent.term, false, true);
    }

    /**
     * Sets the time after which the callers hear that the outcome is unknown, or {@code notSent} if
     * the entry was not even sent.
     */
    void startTimeout(Duration time, Fault notSent, Runnable then) {
        timeout =
                runtime.after(
                        time,
                        runtime.tasks(),
                        () -> {
                            overdue(notSent);
                            then.run();
                        });
    }

    /**
     * Tells the callers of an entry that has been sent that the outcome is unknown, instead of
     * keeping them waiting.
     */
    void endWait(Fault notSent) {
        if (stage.get() instanceof Stage.Sent sent && !sent.overdue) {
            overdue(notSent);
        }
    }

    private void overdue(Fault notSent) {
        Stage before =
                stage.getAndUpdate(
                        now ->
                                now instanceof Stage.Sent sent && !sent.unanswered
                                        ? new Stage.Sent(sent.term, true, false)
                                        : new Stage.Ended());
        if (before instanceof Stage.Waiting) {
            refuse(notSent);
        } else if (before instanceof Stage.Sent) {
            refuse(new Fault.OutcomeUnknown(waited()));
        }
    }

    /** Cancels the timer of an entry that has ended. */
    void cancelTimeout() {
        timeout.cancel();
    }

    /**
     * Ends the entry, as it is applied. The callers get the results of their commands from the
     * state machine.
     */
    public void applied() {
        stage.set(new Stage.Ended());
    }

    /**
     * Fails the callers with this error if the entry was not sent, and with {@code OutcomeUnknown}
     * if it was.
     */
    void fail(Fault fault) {
        Stage before = stage.getAndSet(new Stage.Ended());
        if (before instanceof Stage.Waiting) {
            refuse(fault);
        } else if (before instanceof Stage.Sent) {
            refuse(new Fault.OutcomeUnknown(waited(), fault.message()));
        }
    }

    /**
     * Fails the callers with this error if the entry still waits, or was sent for this term and
     * certainly not appended.
     */
    public void refuse(long term, Fault fault) {
        notAppended(term);
        if (waits()) {
            fail(fault);
        }
    }

    private static Stage waitingAgain(Stage.Sent sent) {
        return sent.overdue ? new Stage.Ended() : new Stage.Waiting();
    }

    private void change(UnaryOperator<Stage> transition) {
        stage.updateAndGet(transition);
    }

    private void refuse(Fault fault) {
        proposals.forEach(one -> one.refuse(fault));
    }

    private Duration waited() {
        return Duration.ofMillis(runtime.steadyMillis() - createdMillis);
    }
}
