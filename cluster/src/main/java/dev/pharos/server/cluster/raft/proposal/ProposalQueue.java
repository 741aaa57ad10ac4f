package dev.pharos.server.cluster.raft.proposal;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.ProposalId;
import dev.pharos.server.cluster.membership.NoLeaderReason;
import dev.pharos.server.cluster.raft.member.LeaderTerm;
import dev.pharos.server.cluster.raft.member.LeaderTracker;
import dev.pharos.server.metrics.Histogram;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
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
 * <p>While there is no leader, unsent commands wait briefly for an election, and are then refused.
 * They wait longer if a leader is expected soon, for example while a cluster forms.
 */
public final class ProposalQueue {
    /**
     * How long unsent commands wait while there is no leader. A new leader is often elected within
     * this time.
     */
    static final long HOLD_MILLIS = 400;

    /**
     * After this much time without a leader, callers stop waiting for entries that were already
     * sent.
     */
    private static final long GIVE_UP_MILLIS = 1_500;

    /** The pause before a failed attempt is retried. */
    static final Duration RETRY = Duration.ofMillis(20);

    private static final int IN_FLIGHT_MAX = 2;
    private static final int COMMANDS_MAX = 1 << 10;
    private static final long ENTRY_BYTES = 1 << 20;
    static final Fault UNANSWERED =
            new Fault.Unavailable(
                    new Phrase("the replicated log cannot commit writes at the moment"),
                    new Phrase("try again in a moment"));

    private final NodeRuntime runtime;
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

    /** Whether {@link #scheduleRun} has scheduled a call of {@link #run}. */
    private final AtomicBoolean scheduled = new AtomicBoolean();

    private final Map<Long, ProposalBatch> awaited = new ConcurrentHashMap<>();
    private volatile long appliedTerm;
    private volatile boolean skipped;
    private volatile CompletableFuture<Void> drained = new CompletableFuture<>();

    /**
     * The entries that were sent to the leader and have no result yet. Only the thread inside
     * {@link #run} may use this list, {@link #delay}, {@link #made} and {@link #blockedSince}.
     */
    private final List<ProposalBatch> inFlight = new ArrayList<>();

    private final BatchDelay delay;
    private long made;
    private long blockedSince = -1;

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
     * @param timeout the time after which a caller is told that the outcome of its command is
     *     unknown
     */
    public record Limits(int commands, long bytes, long size, Duration timeout) {}

    /**
     * Creates an empty queue.
     *
     * @param batches the histogram that records the number of commands in each entry
     */
    public ProposalQueue(
            NodeRuntime runtime,
            Limits limits,
            WriteAvailability availability,
            LeaderTracker leaderTracker,
            ReadIndexBarrier barrier,
            Sender sender,
            Histogram batches) {
        this.runtime = runtime;
        this.limits = limits;
        this.availability = availability;
        this.leaderTracker = leaderTracker;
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
        proposal.waitsSince(runtime.steadyMillis());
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
        run();
    }

    /**
     * Records that a snapshot from the leader has replaced the state. The outcome of the entries in
     * flight is then unknown, because the snapshot may or may not include them.
     */
    public void snapshotInstalled() {
        skipped = true;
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

    private void sendOrRefuse() {
        resolveKnownOutcomes();
        Optional<LeaderTerm> leader = leaderTracker.reachableLeader();
        Fault now = refusal(leader);
        if (now != null) {
            if (leaderTracker.isStandalone() && availability.isFull()) {
                inFlight.forEach(batch -> batch.endWait(UNANSWERED));
            }
            boolean isLeaderless = now instanceof Fault.NoLeader;
            boolean givesUp =
                    isLeaderless && runtime.steadyMillis() - blockedSince >= GIVE_UP_MILLIS;
            inFlight.stream()
                    .filter(batch -> givesUp || batch.waits())
                    .forEach(batch -> batch.fail(now));
            removeEnded();
            for (Proposal<?> next = poll(); next != null; next = poll()) {
                next.refuse(now);
            }
            if (isLeaderless && !inFlight.isEmpty()) {
                scheduleRun();
            }
        } else if (leader.isPresent()) {
            sendTo(leader.get());
        } else if (!isIdle()) {
            refuseOverdue();
            scheduleRun();
        }
    }

    /** Refuses the commands that have waited too long for a leader. */
    private void refuseOverdue() {
        NoLeaderReason noLeader = leaderTracker.noLeader();
        long hold = Math.max(noLeader.holdMillis(), NoLeaderReason.ELECTION_MILLIS);
        long since = runtime.steadyMillis() - hold;
        inFlight.stream()
                .filter(batch -> batch.waits() && batch.createdMillis() <= since)
                .forEach(batch -> batch.fail(noLeader.fault()));
        removeEnded();
        for (Proposal<?> next = waiting.peek();
                next != null && next.sinceMillis() <= since;
                next = waiting.peek()) {
            next.refuse(noLeader.fault());
            var _ = poll();
        }
    }

    private void resolveKnownOutcomes() {
        boolean isUnknown = skipped || availability.isEnded();
        skipped = false;
        if (isUnknown) {
            inFlight.stream()
                    .filter(batch -> !batch.waits())
                    .forEach(batch -> batch.fail(UNANSWERED));
        }
        long term = appliedTerm;
        inFlight.forEach(batch -> batch.retrySentBefore(term));
        removeEnded();
    }

    /**
     * Removes the batches that have been applied or have failed, and cancels their timeouts.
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
        batch.cancelTimeout();
        delay.entryEnded(batch.size(), waiting.size());
        awaited.remove(batch.proposal().number());
        return true;
    }

    private @Nullable Fault refusal(Optional<LeaderTerm> leader) {
        Fault own = availability.refusal();
        if (own != null) {
            return own;
        }
        if (leader.isPresent()) {
            blockedSince = -1;
            return inFlight.stream().anyMatch(ProposalBatch::isOverdue) ? UNANSWERED : null;
        }
        if (blockedSince < 0) {
            blockedSince = runtime.steadyMillis();
        }
        if (runtime.steadyMillis() - blockedSince < HOLD_MILLIS) {
            return null;
        }
        NoLeaderReason noLeader = leaderTracker.noLeader();
        return noLeader.holdMillis() > 0 ? null : noLeader.fault();
    }

    private void sendTo(LeaderTerm leader) {
        if (inFlight.stream().anyMatch(batch -> batch.isSentBefore(leader.term()))) {
            barrier.runAfterEarlierTerms(leader.term(), () -> retrySentBefore(leader.term()));
        }
        inFlight.stream().filter(ProposalBatch::waits).forEach(batch -> send(batch, leader));
        while (inFlight.size() < IN_FLIGHT_MAX && isEntryDue()) {
            ProposalBatch batch =
                    new ProposalBatch(new ProposalId(boot, ++made), nextProposals(), runtime);
            inFlight.add(batch);
            awaited.put(made, batch);
            batch.startTimeout(limits.timeout(), UNANSWERED, this::run);
            delay.entrySent(batch.size());
            send(batch, leader);
        }
    }

    private boolean isEntryDue() {
        int commands = waiting.size();
        boolean isFull = commands >= COMMANDS_MAX || waitingBytes.get() >= ENTRY_BYTES;
        return commands > 0 && (isFull || !delay.holds(commands));
    }

    private void send(ProposalBatch batch, LeaderTerm leader) {
        if (batch.send(leader.term())) {
            sender.send(batch, leader, result -> handleResult(batch, leader.term(), result));
        }
    }

    private void handleResult(ProposalBatch batch, long term, ProposalResult result) {
        if (batch.handleResult(result, term)) {
            scheduleRun();
        } else {
            run();
        }
    }

    /**
     * Schedules another attempt to send the waiting commands, because a leader may be available in
     * a moment.
     */
    private void scheduleRun() {
        if (scheduled.compareAndSet(false, true)) {
            runtime.after(
                    RETRY,
                    runtime.tasks(),
                    () -> {
                        scheduled.set(false);
                        run();
                    });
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
            proposals.add(next);
            bytes += next.command().length;
        }
        batches.record(proposals.size());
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
