package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.google.protobuf.Message;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * Receives JRaft's answer to a peer's message, and sends it once the term and the vote are safely
 * on disk, as Raft requires. If they cannot be written, the answer is not sent. JRaft by itself
 * would answer even after it has failed to write a new term.
 */
record RaftReplyContext(NodeId from, CompletableFuture<byte[]> answer, VoteStorage votes)
        implements RpcContext {
    @Override
    public void sendResponse(Object response) {
        try {
            votes.flush();
            answer.complete(RaftMessageCodec.encode((Message) response));
        } catch (IOException e) {
            answer.completeExceptionally(e);
        }
    }

    @Override
    public Connection getConnection() {
        throw new UnsupportedOperationException("the transport does not expose its connections");
    }

    @Override
    public String getRemoteAddress() {
        return from.value();
    }
}
