package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.google.protobuf.Message;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Sends the Raft library's messages to the other members, which it knows by their node ids.
 *
 * <p>Order: as sent, for each peer. Thread: any; never blocks.
 */
public interface RaftTransport {
    /** Transport of a member that runs alone. */
    RaftTransport NONE =
            new RaftTransport() {
                @Override
                public boolean reaches(String peer) {
                    return false;
                }

                @Override
                public CompletionStage<Message> send(String peer, Message request, Duration timeout)
                        throws IOException {
                    throw new IOException("no transport to " + peer + ": this node is alone");
                }
            };

    /** Returns whether a message can reach the peer now; if not, begins to connect. */
    boolean reaches(String peer);

    /**
     * Sends a request, and returns the peer's answer.
     *
     * @throws IOException if it was not sent
     */
    CompletionStage<Message> send(String peer, Message request, Duration timeout)
            throws IOException;

    /**
     * Lets this member answer messages of others from now on; an answer leaves only when the
     * member's vote is durable.
     */
    default void serve(RaftServerService member, VoteStorage votes) {}
}
