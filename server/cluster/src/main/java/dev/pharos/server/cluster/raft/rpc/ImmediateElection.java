package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import java.util.concurrent.CompletableFuture;

/** Starts an election without a timeout and without a pre-vote. */
public final class ImmediateElection {
    private ImmediateElection() {}

    /** Makes the member a candidate, if it is a follower in this term. Blocks. */
    public static void start(NodeImpl member, VoteStorage votes, long term) {
        String self = member.getServerId().toString();
        var request =
                TimeoutNowRequest.newBuilder()
                        .setGroupId(member.getGroupId())
                        .setServerId(self)
                        .setPeerId(self)
                        .setTerm(term)
                        .build();
        var reply = new RaftReplyContext(new NodeId(self), new CompletableFuture<>(), votes);
        var _ = member.handleTimeoutNowRequest(request, new RpcRequestClosure(reply));
    }
}
