package dev.pharos.core.contact;

/**
 * The evidence about one lost client of one service.
 *
 * @param dueMillis the result of {@link RetentionRule#dueMillis}
 * @param redoDelayMillis how much later than other clients this client may register again
 * @param partition the partition behind which the client may still be alive
 * @param extent how many providers were lost together with this client
 * @param lacksPeerWrites whether this node may still lack writes that show broken connections at
 *     other nodes
 * @param confirmed the number of the service's callable instances that are not affected by a loss
 * @param callable the number of the service's callable instances, including the affected instances
 */
public record Evidence(
        LossCause cause,
        long dueMillis,
        long redoDelayMillis,
        Partition partition,
        Extent extent,
        boolean lacksPeerWrites,
        int confirmed,
        int callable) {

    /** How many providers were lost together. */
    public enum Extent {
        ALONE,
        SEVERAL,

        /** Several providers were lost, and this node may not have learned of all losses yet. */
        GROWING,

        /** More than half of all providers were lost. */
        MOST
    }
}
