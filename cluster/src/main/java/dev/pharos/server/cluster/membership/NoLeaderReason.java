package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;

/**
 * Explains why there is no leader to accept durable writes. The explanation names the missing
 * nodes, and says for how long and why they have been unreachable.
 *
 * @param holdMillis how many milliseconds a write should wait for a leader, or 0 if no leader is
 *     expected soon
 */
public record NoLeaderReason(Fault fault, long holdMillis) {
    /** The time within which an election ends, if the voters can reach each other. */
    public static final long ELECTION_MILLIS = 700;

    /** The reason that a standalone node gives when it cannot accept a durable write. */
    public static final NoLeaderReason STANDALONE =
            new NoLeaderReason(
                    new Fault.NoLeader(
                            new Phrase(
                                    "this standalone node cannot write to its Raft log at the"
                                            + " moment"),
                            new Phrase("try again in a moment")),
                    0);
}
