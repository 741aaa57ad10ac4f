package dev.pharos.core.contact;

/** Remembers the latest network partition, to tell which lost contacts it can explain. */
public final class PartitionHistory {
    /** The time that heartbeats need to reach this node again after a partition. */
    private static final long RECOVERY_MILLIS = 15_000;

    private final long maxMillis;
    private long startMillis;
    private long partitionEndMillis = Long.MIN_VALUE;
    private long cutOffEndMillis = Long.MIN_VALUE;

    /**
     * Creates a history without a partition.
     *
     * @param maxMillis how long after its start a partition explains new losses. Without this
     *     limit, a node that is switched off for days would delay removals for days.
     */
    public PartitionHistory(long maxMillis) {
        this.maxMillis = maxMillis;
    }

    /** Records the current state of the network. */
    public void record(Partition current, long nowMillis) {
        if (current.compareTo(at(nowMillis)) > 0) {
            startMillis = nowMillis;
        }
        partitionEndMillis = end(current != Partition.NONE, partitionEndMillis, nowMillis);
        cutOffEndMillis = end(current == Partition.CUT_OFF, cutOffEndMillis, nowMillis);
    }

    private static long end(boolean continues, long endMillis, long nowMillis) {
        return continues ? Long.MAX_VALUE : Math.min(endMillis, nowMillis + RECOVERY_MILLIS);
    }

    /** Returns the partition behind which the client may still be alive, or {@code NONE}. */
    public Partition explaining(Loss loss, long nowMillis) {
        Partition partition =
                loss.sinceMillis() - startMillis < maxMillis ? at(nowMillis) : Partition.NONE;
        return switch (loss.cause()) {
            case NO_HEARTBEAT, NODE_RESTARTED, NODE_AWAY, NODE_UNREACHABLE, MOVING -> partition;
            // These clients were connected to this node. They have a reason to use the other side
            // only if this node is cut off.
            case CONNECTION_SILENT, CONNECTION_TIMED_OUT, RECONNECTING ->
                    partition == Partition.CUT_OFF ? partition : Partition.NONE;
            case CONNECTION_BROKE -> Partition.NONE;
        };
    }

    private Partition at(long nowMillis) {
        if (nowMillis < cutOffEndMillis) {
            return Partition.CUT_OFF;
        }
        return nowMillis < partitionEndMillis ? Partition.PARTIAL : Partition.NONE;
    }
}
