package dev.pharos.server.cluster.raft.rpc;

import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Knows whether a follower still needs the log entries after a snapshot that this node has sent.
 * That holds during the transfer. After a transfer, the entries are kept for as long as the
 * transfer took. Thread-safe.
 */
public final class SnapshotTransfers {
    private final LongSupplier clockMillis;
    private int running;
    private long neededUntilMillis = Long.MIN_VALUE;

    public SnapshotTransfers(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
    }

    /** Records a transfer that begins now, and ends with the stage. */
    public synchronized void add(CompletionStage<?> transfer) {
        long startMillis = clockMillis.getAsLong();
        running++;
        var _ = transfer.whenComplete((_, _) -> end(startMillis));
    }

    private synchronized void end(long startMillis) {
        long now = clockMillis.getAsLong();
        running--;
        neededUntilMillis = Math.max(neededUntilMillis, now + (now - startMillis));
    }

    public synchronized boolean isLogNeeded() {
        return running > 0 || clockMillis.getAsLong() < neededUntilMillis;
    }
}
