package dev.pharos.server.spi.cluster;

import java.util.List;

/**
 * The nodes and the data that the recovery of a cluster keeps and gives up.
 *
 * @param source the remaining node with the newest Raft log, which becomes the log of the cluster
 * @param remaining the nodes that have data, including {@code source}
 * @param lost the members that the cluster gives up
 * @param isWhole whether every majority of the members includes a remaining member. The source then
 *     has every acknowledged write.
 * @param entriesLost how many more log entries a lost member is known to have applied than the
 *     source has
 */
public record RecoveryPlan(
        String source,
        List<String> remaining,
        List<String> lost,
        boolean isWhole,
        long entriesLost) {
    public RecoveryPlan {
        remaining = List.copyOf(remaining);
        lost = List.copyOf(lost);
    }
}
