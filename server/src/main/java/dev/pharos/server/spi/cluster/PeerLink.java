package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.NodeId;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Messages between nodes, addressed by node id and never by network address. A message may be lost,
 * delayed or repeated. Messages of one topic to one node stay in order while their connection
 * lasts.
 *
 * <p>Thread: any; never blocks, never throws. Limit: {@link #MESSAGE_MAX} bytes for a message. The
 * queue for each node is bounded; when it is full, messages are dropped or refused.
 */
public interface PeerLink {
    int MESSAGE_MAX = 16 << 20;

    /** Subject of a message. Each topic has one handler. */
    enum Topic {
        MEMBERSHIP(1),
        RAFT(2),
        FORWARD(3),
        REPLICATION(4),
        CLIENT_QUERY(5),
        DATABASE_CHANGE(6),
        INSTANCE_RECORDS(7),
        MEMBER_LOOKUP(8),
        LEADER_TRANSFER(9),
        SETTINGS(10);

        private final int number;

        Topic(int number) {
            this.number = number;
        }

        /** Returns the number on the wire, which must never be reused for another topic. */
        public int number() {
            return number;
        }
    }

    /** Handles the messages of a topic. Must not block. */
    interface MessageHandler {
        /**
         * Returns the answer. A failed stage is reported to the sender as a failure. If the sender
         * expects no answer, it is dropped.
         */
        CompletionStage<byte[]> answer(NodeId from, byte[] message);
    }

    /** Listens to changes in the reachability of nodes. */
    interface ReachabilityListener {
        void changed(NodeId peer, boolean reached);
    }

    /** The request was certainly not sent. */
    final class UnreachableException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public UnreachableException(String message) {
            super(message);
        }
    }

    /** Sets the handler of a topic. Order: before its first message arrives. */
    void handle(Topic topic, MessageHandler handler);

    /** Returns whether the node is connected, so that a message may arrive. */
    boolean reaches(NodeId peer);

    /**
     * Returns what operators call a node, this one included: its address if that is known, else its
     * id.
     */
    default String nameOf(NodeId node) {
        return node.value();
    }

    /** Sends a message without waiting for an answer, or drops it. */
    void send(NodeId peer, Topic topic, byte[] message);

    /**
     * Sends a request and returns the answer. Fails: {@link UnreachableException} (not sent),
     * {@code TimeoutException} or any other failure (the node may have received it).
     */
    CompletionStage<byte[]> request(NodeId peer, Topic topic, byte[] message, Duration timeout);

    /** Adds a listener for changes in reachability. */
    void addListener(ReachabilityListener listener);
}
