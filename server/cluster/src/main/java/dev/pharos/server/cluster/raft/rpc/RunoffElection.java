package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Repeats an election in which two members have voted for themselves. Only the better candidate
 * starts the new election, so that the vote does not split again. JRaft would wait for a whole
 * election timeout. Thread-safe.
 */
final class RunoffElection {
    /** The time in which the votes of other members can still decide the first election. */
    private static final Duration DELAY = Duration.ofMillis(PreVoteTieBreak.WINDOW_MILLIS);

    private final NodeRuntime runtime;
    private final NodeImpl member;
    private final VoteStorage votes;
    private @Nullable RequestVoteRequest own;
    private @Nullable RequestVoteRequest rival;
    private long splitTerm;

    RunoffElection(NodeRuntime runtime, NodeImpl member, VoteStorage votes) {
        this.runtime = runtime;
        this.member = member;
        this.votes = votes;
    }

    /** Records that this member asks for votes. */
    synchronized void sent(RequestVoteRequest request) {
        own = request;
        planIfSplit();
    }

    /** Records that another member asks for votes. */
    synchronized void received(RequestVoteRequest request) {
        rival = request;
        planIfSplit();
    }

    private void planIfSplit() {
        RequestVoteRequest request = own;
        if (request != null
                && rival != null
                && request.getTerm() == rival.getTerm()
                && request.getTerm() > splitTerm
                && PreVoteTieBreak.RANK.compare(request, rival) > 0) {
            splitTerm = request.getTerm();
            runtime.after(DELAY, runtime.tasks(), () -> repeat(request.getTerm()));
        }
    }

    /**
     * Starts a new election if this member is still a candidate in this term. JRaft has no method
     * that ends a candidacy, so it gets a refusal with a higher term. That refusal turns a
     * candidate into a follower. A leader or a follower ignores it.
     */
    private void repeat(long term) {
        if (votes.getTerm() != term) {
            return;
        }
        var refusal = RequestVoteResponse.newBuilder().setTerm(term + 1).setGranted(false).build();
        member.handleRequestVoteResponse(PeerId.emptyPeer(), term, refusal);
        if (votes.getTerm() == term + 1) {
            ImmediateElection.start(member, votes, term + 1);
        }
    }
}
