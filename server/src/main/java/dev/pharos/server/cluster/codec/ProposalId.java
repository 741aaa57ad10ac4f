package dev.pharos.server.cluster.codec;

/**
 * Identifies a proposed entry, so that the node which proposed it recognizes it when it is applied,
 * whoever led.
 *
 * @param boot random number of the proposing process, new at each start; 0 if no caller waits for
 *     the entry
 * @param number of the entry among those of that process
 */
public record ProposalId(long boot, long number) {
    /** For entries that no caller waits for, and those of version 1. */
    public static final ProposalId NONE = new ProposalId(0, 0);
}
