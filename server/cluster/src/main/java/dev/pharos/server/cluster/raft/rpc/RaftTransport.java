package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.google.protobuf.Message;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Sends JRaft's messages to the other members, which are addressed by their node ids. Messages to
 * one peer arrive in the order in which they were sent.
 *
 * <p>Thread-safe, and never blocks.
 */
public interface RaftTransport {
    /** The transport of a standalone node, which reaches no peers. */
    RaftTransport NONE =
            new RaftTransport() {
                @Override
                public boolean reaches(String peer) {
                    return false;
                }

                @Override
                public CompletionStage<Message> send(String peer, Message request, Duration timeout)
                        throws IOException {
                    throw new IOException(
                            "cannot send a Raft message to "
                                    + peer
                                    + ": this node runs standalone");
                }
            };

    /**
     * Returns whether the peer is reachable now. If it is unreachable, the transport starts to
     * connect.
     */
    boolean reaches(String peer);

    /**
     * Sends a request, and returns the peer's answer.
     *
     * @throws IOException if the request was not sent
     */
    CompletionStage<Message> send(String peer, Message request, Duration timeout)
            throws IOException;

    /**
     * Starts to pass incoming messages to this member. An answer is sent only after the member's
     * vote is safely on disk.
     */
    default void serve(RaftServerService member, VoteStorage votes) {}
}
