package dev.pharos.server.cluster.raft.proposal;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.CommandBatchCodec;
import dev.pharos.server.cluster.codec.ProposalId;
import dev.pharos.server.spi.log.WaitRule;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The proposals that share one Raft log entry. The batch tracks the entry until its callers have an
 * answer.
 *
 * <p>Only the leader of the term in which the entry was sent may append it. For example, an entry
 * is sent in term 5, and term 6 begins. This node applies all entries up to the end of term 5, and
 * the entry is not among them. Then the entry is certainly lost, and can safely be sent again.
 *
 * <p>Any thread may report a result. Only the thread that runs the {@link ProposalQueue} may send
 * the entry or fail its callers.
 */
public final class ProposalBatch {
    private final ProposalId proposal;
    private final WaitRule rule;
    private final AtomicReference<Stage> stage = new AtomicReference<>(new Stage.Waiting(""));
    private volatile List<Proposal<?>> proposals;
    private volatile ByteBuffer bytes;

    private sealed interface Stage {
        /**
         * The entry is waiting to be sent, and is certainly not in any log.
         *
         * @param rejection the reason that the leader gave for rejecting the last attempt, or an
         *     empty text
         */
        record Waiting(String rejection) implements Stage {}

        /** The entry was sent to the leader of {@code term}, and may be in the log. */
        record Sent(long term, boolean unanswered) implements Stage {}

        /** No caller waits for the entry any more. */
        record Ended() implements Stage {}
    }

    ProposalBatch(ProposalId proposal, List<Proposal<?>> proposals, WaitRule rule) {
        this.proposal = proposal;
        this.proposals = List.copyOf(proposals);
        this.rule = rule;
        this.bytes = encode(proposal, proposals);
    }

    private static ByteBuffer encode(ProposalId id, List<Proposal<?>> proposals) {
        return CommandBatchCodec.entry(id, proposals.stream().map(Proposal::command).toList());
    }

    ProposalId proposal() {
        return proposal;
    }

    /** Returns the encoded entry in a new buffer view, positioned at the beginning. */
    public ByteBuffer bytes() {
        return bytes.duplicate();
    }

    /** Returns the proposal of the command at this position in the entry. */
    public Proposal<?> proposalAt(int position) {
        return proposals.get(position);
    }

    int size() {
        return proposals.size();
    }

    boolean waits() {
        return stage.get() instanceof Stage.Waiting;
    }

    boolean isEnded() {
        return stage.get() instanceof Stage.Ended;
    }

    /** Returns whether the entry was sent, and the leader's answer was lost. */
    boolean isUnanswered() {
        return stage.get() instanceof Stage.Sent sent && sent.unanswered;
    }

    /**
     * Returns the leader's reason for rejecting the entry, while the entry waits for its next
     * attempt.
     */
    Optional<Fault> rejection() {
        return stage.get() instanceof Stage.Waiting(String text) && !text.isEmpty()
                ? Optional.of(
                        new Fault.Unavailable(
                                ForeignText.of(text), new Phrase("try again in a moment")))
                : Optional.empty();
    }

    /** Returns whether the entry has been in flight for longer than the write timeout. */
    boolean hangs() {
        return stage.get() instanceof Stage.Sent
                && rule.isOver(proposals.getLast().waiting(), false);
    }

    boolean isSentBefore(long term) {
        return stage.get() instanceof Stage.Sent sent && sent.term < term;
    }

    /**
     * Marks the entry as sent, which means that it may be in the log from now on. Returns false if
     * the entry was already sent, or if no caller waits for it any more.
     *
     * <p>A command whose caller has already got an error is first removed from the entry, because a
     * refused command must never take effect.
     */
    boolean send(long term) {
        Stage now = stage.get();
        if (!(now instanceof Stage.Waiting) || isAbandoned()) {
            return false;
        }
        if (proposals.stream().anyMatch(Proposal::isAnswered)) {
            List<Proposal<?>> awaited =
                    proposals.stream().filter(one -> !one.isAnswered()).toList();
            proposals = awaited;
            bytes = encode(proposal, awaited);
        }
        return stage.compareAndSet(now, new Stage.Sent(term, false));
    }

    /**
     * Handles the answer of the leader of {@code term}. Does nothing if the entry was last sent in
     * another term.
     */
    void handleResult(ProposalResult result, long term) {
        switch (result.kind()) {
            case COMMITTED -> {} // Callers are answered when this node applies the entry.
            case NOT_LEADER, REFUSED ->
                    changeIfSent(sent -> sent == term, new Stage.Waiting(result.text()));
            case UNKNOWN -> changeIfSent(sent -> sent == term, new Stage.Sent(term, true));
        }
    }

    /**
     * Queues the entry to be sent again, if it was last sent in a term lower than {@code term}.
     * Call this only if the entry is certainly not in the Raft log.
     */
    void retrySentBefore(long term) {
        changeIfSent(sent -> sent < term, new Stage.Waiting(""));
    }

    /**
     * Marks this batch as finished because its entry has been applied. The callers get the results
     * of their commands from the state machine.
     */
    public void applied() {
        stage.set(new Stage.Ended());
    }

    /**
     * Fails the callers whose wait is over. They get {@code cause} if the entry is certainly not in
     * the log, and {@code OutcomeUnknown} otherwise.
     *
     * <p>The batch ends when all callers have an answer. If the leader is still working on the
     * entry, the batch keeps its slot, so that a hanging log gets no more entries.
     */
    void expire(Predicate<WaitRule.Wait> isOver, Supplier<Fault> cause) {
        Stage now = stage.get();
        if (now instanceof Stage.Ended) {
            return;
        }
        for (Proposal<?> one : proposals) {
            if (!one.isAnswered() && isOver.test(one.waiting())) {
                one.refuse(
                        now instanceof Stage.Waiting
                                ? cause.get()
                                : new Fault.OutcomeUnknown(
                                        rule.elapsed(one.waiting()), cause.get().phrase()));
            }
        }
        boolean isAtLeader = now instanceof Stage.Sent sent && !sent.unanswered;
        if (!isAtLeader && isAbandoned()) {
            stage.set(new Stage.Ended());
        }
    }

    /** Fails all callers as {@link #expire} does, and ends this batch. */
    void fail(Fault cause) {
        expire(_ -> true, () -> cause);
        stage.set(new Stage.Ended());
    }

    private boolean isAbandoned() {
        return proposals.stream().allMatch(Proposal::isAnswered);
    }

    private void changeIfSent(LongPredicate term, Stage next) {
        stage.updateAndGet(
                now -> now instanceof Stage.Sent sent && term.test(sent.term) ? next : now);
    }
}
