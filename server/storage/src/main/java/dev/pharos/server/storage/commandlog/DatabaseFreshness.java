package dev.pharos.server.storage.commandlog;

import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.Freshness;
import dev.pharos.server.storage.DatabasePeers;
import dev.pharos.server.storage.ServerUse;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Tells whether this node has all configurations that any node has acknowledged. Each read of the
 * change log is a barrier.
 *
 * <p>While the database is down, the node compares its revision with the revisions of the other
 * nodes instead. So applications can still learn that an optional configuration does not exist.
 * Thread-safe.
 */
final class DatabaseFreshness {
    private final NodeRuntime runtime;
    private final LongSupplier revision;
    private final Freshness ofDatabase;
    private final Freshness ofPeers;
    private final AtomicLong hintsReceived = new AtomicLong();

    /**
     * The highest revision that another node has named since the last read. It still counts after
     * that node has stopped.
     */
    private long newestOfPeers;

    private volatile long hintsFollowed;
    private volatile Optional<DatabasePeers> peers = Optional.empty();

    /** The start of a read of the change log, and the number of hints that had arrived by then. */
    record Read(long startMillis, long hints) {}

    /**
     * Creates the instance. {@code revision} supplies the last revision that this node has applied.
     */
    DatabaseFreshness(NodeRuntime runtime, LongSupplier revision) {
        this.runtime = runtime;
        this.revision = revision;
        this.ofDatabase = new Freshness(runtime);
        this.ofPeers = new Freshness(runtime);
    }

    Freshness ofDatabase() {
        return ofDatabase;
    }

    void join(DatabasePeers others, Runnable onHint, Function<OptionalLong, ServerUse> use) {
        others.serve(
                hinted -> {
                    hintsReceived.incrementAndGet();
                    notePeerRevision(hinted);
                    onHint.run();
                },
                revision,
                use);
        peers = Optional.of(others);
    }

    void announceWrite() {
        peers.ifPresent(others -> others.sendHint(revision.getAsLong()));
    }

    /** Returns whether another node has announced a change that this node has not read yet. */
    boolean isHinted() {
        return hintsReceived.get() > hintsFollowed;
    }

    Read beginRead() {
        return new Read(runtime.steadyMillis(), hintsReceived.get());
    }

    /**
     * Records that the change log was read.
     *
     * @param isWritable whether the server takes writes. Any other server may be a lagging replica,
     *     so it confirms nothing.
     * @param applied completes when this node has applied the changes
     */
    void endRead(Read read, boolean isWritable, CompletionStage<?> applied) {
        hintsFollowed = read.hints;
        forgetPeerRevision();
        if (isWritable) {
            var _ = applied.whenComplete((_, _) -> ofDatabase.confirm(read.startMillis));
        }
    }

    /**
     * Asks the other nodes whether this node has all their changes. Call this regularly while
     * {@link #ofDatabase} is overdue.
     */
    void askPeers() {
        long startMillis = runtime.steadyMillis();
        Optional<DatabasePeers> others = peers;
        if (others.isPresent()) {
            var _ =
                    others.get()
                            .askRevisions(this::notePeerRevision)
                            .thenAccept(
                                    haveAllAnswered -> {
                                        if (haveAllAnswered && !isBehindPeers()) {
                                            ofPeers.confirm(startMillis);
                                        }
                                    });
        }
    }

    private synchronized void notePeerRevision(long named) {
        newestOfPeers = Math.max(newestOfPeers, named);
    }

    /**
     * Forgets the revisions of other nodes after a read, because the database may have gone back in
     * time. A hint that arrived during the read still counts.
     */
    private synchronized void forgetPeerRevision() {
        if (!isHinted()) {
            newestOfPeers = 0;
        }
    }

    /** Returns whether another node has named a change that this node lacks. */
    synchronized boolean isBehindPeers() {
        return newestOfPeers > revision.getAsLong();
    }

    /**
     * Returns whether this node may answer "not found". A standalone node always may, because no
     * other node writes.
     */
    boolean isCurrent() {
        return peers.isEmpty() || ofDatabase.isCurrent() || ofPeers.isCurrent();
    }
}
