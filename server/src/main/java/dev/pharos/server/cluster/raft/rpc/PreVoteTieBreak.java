package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import java.util.Comparator;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets one of two members stand that miss their leader at the same moment. Otherwise each grants
 * the other's pre-vote, both vote for themselves, and the next election comes a whole timeout
 * later. Pre-votes only start elections, so no refusal here can harm the log.
 *
 * <p>Thread: any.
 */
final class PreVoteTieBreak {
    /** Enough for a pre-vote to become a request for votes; far less than an election timeout. */
    static final long WINDOW_MILLIS = 80;

    private static final long NEVER = Long.MIN_VALUE;
    private static final Comparator<RequestVoteRequest> RANK =
            Comparator.comparingLong(RequestVoteRequest::getLastLogTerm)
                    .thenComparingLong(RequestVoteRequest::getLastLogIndex)
                    .thenComparing(RequestVoteRequest::getServerId);

    private final LongSupplier clockMillis;
    private @Nullable RequestVoteRequest own;
    private long standsUntilMillis;
    private long yieldsUntilMillis = NEVER;

    PreVoteTieBreak(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
    }

    /** Returns whether this member may send a pre-vote; not just after it has granted one. */
    synchronized boolean tryStand(RequestVoteRequest preVote) {
        long now = clockMillis.getAsLong();
        if (now < yieldsUntilMillis) {
            return false;
        }
        own = preVote;
        standsUntilMillis = now + WINDOW_MILLIS;
        return true;
    }

    /** Returns whether another member's pre-vote may be granted; not if this one's is better. */
    synchronized boolean tryYield(RequestVoteRequest preVote) {
        long now = clockMillis.getAsLong();
        if (own != null && now < standsUntilMillis && RANK.compare(own, preVote) > 0) {
            return false;
        }
        yieldsUntilMillis = now + WINDOW_MILLIS;
        return true;
    }

    /** Called when this member's pre-vote was refused. */
    synchronized void stopStanding() {
        own = null;
    }

    /** Called when this member has refused a pre-vote after all. */
    synchronized void stopYielding() {
        yieldsUntilMillis = NEVER;
    }
}
