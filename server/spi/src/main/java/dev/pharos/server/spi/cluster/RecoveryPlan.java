package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.Phrase;
import java.util.List;

/**
 * The nodes and the data that the recovery of a cluster keeps and gives up.
 *
 * @param source the remaining node with the newest Raft log, which becomes the log of the cluster
 * @param remaining the nodes that have data, including {@code source}
 * @param lost the members that the cluster gives up
 * @param silent the lost members that give no sign of having stopped
 * @param isWhole whether every majority of the members includes a remaining member. The source then
 *     has every acknowledged write.
 * @param entriesLost how many more log entries a lost member is known to have applied than the
 *     source has
 */
public record RecoveryPlan(
        String source,
        List<String> remaining,
        List<String> lost,
        List<String> silent,
        boolean isWhole,
        long entriesLost) {
    /** The advice for silent members. It has no command to paste, because a person must check. */
    public static final Phrase SILENT_REMEDY =
            new Phrase(
                    "repair the network if you can, because these members may have newer writes,"
                            + " and would continue as a second cluster. Otherwise make sure that"
                            + " they are switched off. Then repeat the command with --yes, and"
                            + " give their addresses in --stopped");

    public RecoveryPlan {
        remaining = List.copyOf(remaining);
        lost = List.copyOf(lost);
        silent = List.copyOf(silent);
    }
}
