package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import java.util.Comparator;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Breaks the tie when two members lose their leader at the same moment, so that only one of them
 * becomes a candidate. Otherwise each member would grant the other's pre-vote, both would vote for
 * themselves, and the next election would come a whole timeout later.
 *
 * <p>Refusing a pre-vote cannot harm the log, because pre-votes only start elections. Thread-safe.
 */
final class PreVoteTieBreak {
    /**
     * After sending or granting a pre-vote, a member blocks competing pre-votes for this long. That
     * is enough for the real election to start, and much shorter than an election timeout.
     */
    static final long WINDOW_MILLIS = 80;

    private static final long NEVER = Long.MIN_VALUE;

    /** Orders candidates by their logs, and then by their ids. The best candidate is last. */
    static final Comparator<RequestVoteRequest> RANK =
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

    /**
     * Returns whether this member may send a pre-vote request. It must not do so right after it has
     * granted another member's request.
     */
    synchronized boolean tryStand(RequestVoteRequest preVote) {
        long now = clockMillis.getAsLong();
        if (now < yieldsUntilMillis) {
            return false;
        }
        own = preVote;
        standsUntilMillis = now + WINDOW_MILLIS;
        return true;
    }

    /**
     * Returns whether another member's pre-vote request may be granted. Returns false if this
     * member has just sent its own request and is the better candidate.
     */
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

    /** Undoes {@link #tryYield}. Call this if this member has refused the pre-vote after all. */
    synchronized void stopYielding() {
        yieldsUntilMillis = NEVER;
    }
}
