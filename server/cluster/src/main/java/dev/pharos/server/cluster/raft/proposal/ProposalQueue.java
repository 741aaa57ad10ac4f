package dev.pharos.server.cluster.raft.proposal;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.ProposalId;
import dev.pharos.server.cluster.raft.member.LeaderTerm;
import dev.pharos.server.cluster.raft.member.LeaderTracker;
import dev.pharos.server.metrics.Histogram;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.WaitRule;
import dev.pharos.server.spi.log.WaitTimer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jctools.queues.MpscArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * Queues proposed commands, and sends them to the leader in batches. Each batch becomes one log
 * entry.
 *
 * <p>Only a few entries are in flight at a time. Commands that arrive in the meantime go into the
 * next entry together, so they need only one disk write. {@link BatchDelay} decides when that entry
 * is sent.
 *
 * <p>The queue has no thread of its own. Entries are sent by the threads that add a command or
 * complete an entry, one thread at a time.
 *
 * <p>While commands wait, a periodic check applies the {@link WaitRule}, and sends rejected entries
 * again.
 */
public final class ProposalQueue {

    private static final int IN_FLIGHT_MAX = 2;
    private static final int COMMANDS_MAX = 1 << 10;
    private static final long ENTRY_BYTES = 1 << 20;
    static final Fault UNANSWERED =
            new Fault.Unavailable(
                    new Phrase("the replicated log cannot commit writes at the moment"),
                    new Phrase("try again in a moment"));

    private final LogProgress progress;
    private final Limits limits;
    private final WriteAvailability availability;
    private final LeaderTracker leaderTracker;
    private final ReadIndexBarrier barrier;
    private final Sender sender;
    private final Histogram batches;
    private final long boot;
    private final MpscArrayQueue<Proposal<?>> waiting;
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicInteger runs = new AtomicInteger();

    private final WaitTimer timer;
    private final AtomicBoolean isCheckDue = new AtomicBoolean();

    /** The term in which a barrier is finding out the outcomes of older entries, or 0. */
    private final AtomicLong resolvingTerm = new AtomicLong();

    private final Map<Long, ProposalBatch> awaited = new ConcurrentHashMap<>();
    private volatile long appliedTerm;
    private final AtomicBoolean skipped = new AtomicBoolean();
    private volatile CompletableFuture<Void> drained = new CompletableFuture<>();

    /**
     * The entries that were sent to the leader and have no result yet. Only the thread inside
     * {@link #run} may use this list, {@link #delay} and {@link #made}.
     */
    private final List<ProposalBatch> inFlight = new ArrayList<>();

    private final BatchDelay delay;
    private long made;

    /**
     * Sends entries to the leader, which may be this node or another node. Implementations must not
     * block.
     */
    public interface Sender {
        /** Sends an entry. {@code done} receives the leader's answer. */
        void send(ProposalBatch batch, LeaderTerm leader, Consumer<ProposalResult> done);
    }

    /**
     * The limits of the queue.
     *
     * @param commands the maximum number of waiting commands
     * @param bytes the maximum total size of the waiting commands
     * @param size the maximum size of one command, so that an entry fits into a message between
     *     nodes
     */
    public record Limits(int commands, long bytes, long size) {}

    /**
     * Creates an empty queue.
     *
     * @param batches the histogram that records the number of commands in each entry
     */
    public ProposalQueue(
            NodeRuntime runtime,
            Limits limits,
            WriteAvailability availability,
            LogProgress progress,
            ReadIndexBarrier barrier,
            Sender sender,
            Histogram batches) {
        this.progress = progress;
        this.timer = new WaitTimer(runtime, this::check);
        this.limits = limits;
        this.availability = availability;
        this.leaderTracker = progress.leaderTracker;
        this.barrier = barrier;
        this.sender = sender;
        this.batches = batches;
        this.delay = new BatchDelay(runtime, this::run);
        // Never 0, which is reserved for ProposalId.NONE.
        this.boot = runtime.random().nextLong() | 1;
        this.waiting = new MpscArrayQueue<>(limits.commands());
    }

    /** Sends the proposal as soon as possible, or refuses it. Thread-safe, and never blocks. */
    public void add(Proposal<?> proposal) {
        int size = proposal.command().length;
        if (size > limits.size()) {
            proposal.refuse(
                    new Fault.TooLarge(Phrase.inContext("limit", "change"), size, limits.size()));
            return;
        }
        long bytes = waitingBytes.addAndGet(size);
        if (bytes > limits.bytes() && bytes > size) {
            // The queue is full. An empty queue never counts as full, so it accepts even a command
            // that is larger than limits.bytes().
            waitingBytes.addAndGet(-size);
            proposal.refuse(new Fault.Busy(new Phrase("log (bytes)"), limits.bytes()));
            return;
        }
        if (!waiting.offerIfBelowThreshold(proposal, limits.commands())) {
            waitingBytes.addAndGet(-size);
            proposal.refuse(new Fault.Busy(new Phrase("log"), limits.commands()));
        } else {
            run();
        }
    }

    /**
     * Returns this node's batch for a log entry that is about to be applied. Returns empty if no
     * caller on this node waits for the entry.
     */
    public Optional<ProposalBatch> arrived(ProposalId proposalId) {
        return proposalId.boot() == boot
                ? Optional.ofNullable(awaited.get(proposalId.number()))
                : Optional.empty();
    }

    /** Returns whether this node has an entry that is not applied yet. */
    public boolean hasEntryInFlight() {
        return !awaited.isEmpty();
    }

    /** Returns whether no command waits and no entry is in flight. */
    boolean isIdle() {
        return awaited.isEmpty() && waiting.isEmpty();
    }

    /**
     * Returns a future that completes when no entry is in flight. Call this only after the log has
     * begun to refuse new commands.
     */
    public CompletableFuture<Void> drained() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        drained = done;
        run();
        return done;
    }

    /**
     * Sends lost entries again. Call this when all committed entries of the Raft terms before
     * {@code term} are applied. An entry that was sent in those terms and is still not applied was
     * lost.
     */
    public void retrySentBefore(long term) {
        appliedTerm = Math.max(appliedTerm, term);
        check();
    }

    /**
     * Records that a snapshot from the leader has replaced the state. The outcome of the entries in
     * flight is then unknown, because the snapshot may or may not include them.
     */
    public void snapshotInstalled() {
        skipped.set(true);
        run();
    }

    /**
     * Sends or refuses the waiting commands. Only one thread does this at a time. If another thread
     * is already doing it, this call makes that thread run once more.
     */
    public void run() {
        if (runs.getAndIncrement() != 0) {
            return;
        }
        int seen = 1;
        while (seen != 0) {
            sendOrRefuse();
            seen = runs.addAndGet(-seen);
        }
    }

    /** Works like {@link #run}, and also ends overdue waits and sends rejected entries again. */
    public void check() {
        isCheckDue.set(true);
        run();
    }

    private void sendOrRefuse() {
        boolean isCheck = isCheckDue.getAndSet(false);
        resolveKnownOutcomes();
        Fault refusal = availability.refusal();
        if (refusal != null) {
            refuseUnsent(refusal);
        }
        if (isCheck || progress.rule().isOutageLasting()) {
            expire();
        }
        removeEnded();
        if (refusal == null) {
            progress.target().ifPresent(leader -> sendTo(leader, isCheck));
        }
        if (!isIdle()) {
            timer.schedule();
        }
    }

    private void refuseUnsent(Fault refusal) {
        // On a standalone node, no other disk can commit the entries in flight.
        boolean endsAll = leaderTracker.isStandalone() && availability.isFull();
        inFlight.stream()
                .filter(batch -> endsAll || batch.waits())
                .forEach(batch -> batch.expire(_ -> true, () -> refusal));
        for (Proposal<?> next = poll(); next != null; next = poll()) {
            next.refuse(refusal);
        }
    }

    private void expire() {
        WaitRule rule = progress.rule();
        boolean hasOutage =
                progress.target().isEmpty() || inFlight.stream().anyMatch(ProposalBatch::hangs);
        rule.setOutage(hasOutage);
        boolean isBlocked =
                hasOutage
                        || progress.isBlocked()
                        || inFlight.stream()
                                .anyMatch(one -> one.isUnanswered() || one.rejection().isPresent());
        Predicate<WaitRule.Wait> isOver = wait -> rule.isOver(wait, isBlocked);
        // Expire the queued commands first. Their error may quote the rejection of a batch, which
        // is lost when that batch ends.
        for (Proposal<?> one : waiting) {
            if (!one.isAnswered() && isOver.test(one.waiting())) {
                one.refuse(cause());
            }
        }
        for (Proposal<?> first = waiting.peek();
                first != null && first.isAnswered();
                first = waiting.peek()) {
            var _ = poll();
        }
        inFlight.forEach(batch -> batch.expire(isOver, this::cause));
    }

    private Fault cause() {
        return inFlight.stream()
                .flatMap(batch -> batch.rejection().stream())
                .findFirst()
                .filter(_ -> progress.target().isPresent())
                .orElseGet(progress::cause);
    }

    private void resolveKnownOutcomes() {
        // Read the term first. A snapshot that arrived before that term is then noticed below.
        long term = appliedTerm;
        boolean isUnknown = skipped.getAndSet(false) || availability.isEnded();
        if (isUnknown) {
            inFlight.stream()
                    .filter(batch -> !batch.waits())
                    .forEach(batch -> batch.fail(UNANSWERED));
        }

        inFlight.forEach(batch -> batch.retrySentBefore(term));
        removeEnded();
    }

    /**
     * Removes the batches that have been applied or have failed, and releases them.
     *
     * <p>Keep both steps in one loop. Another thread can finish a batch at any moment, so a second
     * loop could remove a batch that the first loop has not cleaned up.
     */
    private void removeEnded() {
        inFlight.removeIf(this::releaseIfEnded);
        if (inFlight.isEmpty()) {
            drained.complete(null);
        }
    }

    private boolean releaseIfEnded(ProposalBatch batch) {
        if (!batch.isEnded()) {
            return false;
        }
        delay.entryEnded(batch.size(), waiting.size());
        awaited.remove(batch.proposal().number());
        return true;
    }

    private void sendTo(LeaderTerm leader, boolean isCheck) {
        if (isCheck) {
            resolveEarlierTerms(leader.term());
            inFlight.stream().filter(ProposalBatch::waits).forEach(batch -> send(batch, leader));
        }
        while (hasFreeSlot() && isEntryDue()) {
            List<Proposal<?>> proposals = nextProposals();
            if (proposals.isEmpty()) {
                return;
            }
            ProposalBatch batch =
                    new ProposalBatch(new ProposalId(boot, ++made), proposals, progress.rule());
            inFlight.add(batch);
            awaited.put(made, batch);
            batches.record(batch.size());
            delay.entrySent(batch.size());
            send(batch, leader);
        }
    }

    /**
     * Starts a barrier if an entry of an earlier term has no outcome yet. A leader has been elected
     * in {@code term}, so only that leader or a later leader can confirm the barrier. If the entry
     * is still not applied after the barrier, it was lost.
     */
    private void resolveEarlierTerms(long term) {
        if (inFlight.stream().anyMatch(batch -> batch.isSentBefore(term))
                && resolvingTerm.getAndSet(term) != term) {
            var _ =
                    barrier.await(Deadline.OPERATOR)
                            .whenComplete(
                                    (_, failure) -> {
                                        if (failure == null) {
                                            retrySentBefore(term);
                                        }
                                        resolvingTerm.compareAndSet(term, 0);
                                    });
        }
    }

    /**
     * Returns whether another entry may be sent. An entry whose answer was lost takes no slot,
     * because the leader may never have received it.
     */
    private boolean hasFreeSlot() {
        int taken = 0;
        for (ProposalBatch batch : inFlight) {
            if (batch.waits() || batch.hangs()) {
                return false;
            }
            taken += batch.isUnanswered() ? 0 : 1;
        }
        return taken < IN_FLIGHT_MAX;
    }

    private boolean isEntryDue() {
        int commands = waiting.size();
        boolean isFull = commands >= COMMANDS_MAX || waitingBytes.get() >= ENTRY_BYTES;
        return commands > 0 && (isFull || !delay.holds(commands));
    }

    private void send(ProposalBatch batch, LeaderTerm leader) {
        if (batch.send(leader.term())) {
            sender.send(batch, leader, result -> batch.handleResult(result, leader.term()));
        }
    }

    private List<Proposal<?>> nextProposals() {
        List<Proposal<?>> proposals = new ArrayList<>();
        long bytes = 0;
        while (proposals.size() < COMMANDS_MAX && bytes < ENTRY_BYTES) {
            Proposal<?> next = poll();
            if (next == null) {
                break;
            }
            if (!next.isAnswered()) {
                proposals.add(next);
                bytes += next.command().length;
            }
        }
        return proposals;
    }

    private @Nullable Proposal<?> poll() {
        Proposal<?> next = waiting.poll();
        if (next != null) {
            waitingBytes.addAndGet(-next.command().length);
        }
        return next;
    }
}
