package dev.pharos.server.cluster.codec;

/**
 * Identifies a proposed log entry. The proposing node uses the id to recognize its entry when the
 * entry is applied, no matter which node was the leader.
 *
 * @param boot a random number that the proposing process chooses at each start, or 0 if no caller
 *     waits for the entry
 * @param number the sequence number of the entry within the proposing process
 */
public record ProposalId(long boot, long number) {
    /** The id of entries that no caller waits for, and of entries in format version 1. */
    public static final ProposalId NONE = new ProposalId(0, 0);
}
