package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Sends messages between nodes. A node is addressed by its node id, never by its network address. A
 * message may be lost, delayed or duplicated. Messages with the same topic and target stay in order
 * as long as the connection lasts.
 *
 * <p>All methods are thread-safe, and never block or throw. A message may have at most {@link
 * #MESSAGE_MAX} bytes. Each target node has a bounded queue. When that queue is full, messages are
 * dropped or refused.
 */
public interface PeerNetwork {
    int MESSAGE_MAX = 16 << 20;

    /** The kind of a message. Each topic has one handler. */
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
        SETTINGS(10),
        LINK_CONTROL(11),
        LOGIN_REPORT(12),
        TRENDS(13),
        LOCKS(14),
        DATABASE_REVISION(15),
        CLIENT_CACHES(16),
        LISTEN_PERIODS(17),
        STORE_BEGINNING(19),
        /** The recovery of a cluster that has lost its majority. */
        RECOVERY(20);

        private final int number;

        Topic(int number) {
            this.number = number;
        }

        /**
         * Returns the number that identifies this topic in messages. A number must never be reused
         * for another topic.
         */
        public int number() {
            return number;
        }
    }

    /** Handles the messages of a topic. Must not block. */
    interface MessageHandler {
        /**
         * Handles a message and returns the response. A failed stage is reported to the sender as a
         * failure. If the sender expects no response, the response is dropped.
         */
        CompletionStage<byte[]> answer(NodeId from, byte[] message);
    }

    /** Listens to changes in the reachability of nodes. */
    interface ReachabilityListener {
        void changed(NodeId peer, boolean reached);
    }

    /**
     * Signals that the target node is unreachable, and that the request was definitely not sent.
     */
    final class UnreachableException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public UnreachableException(String message) {
            super(message);
        }
    }

    /**
     * Signals that the target node has answered with a failure, for example because it is
     * overloaded.
     */
    final class FailureException extends IOException {
        private static final long serialVersionUID = 1;

        public FailureException(String message) {
            super(message);
        }
    }

    /** Sets the handler of a topic. Call this before the first message of that topic can arrive. */
    void handle(Topic topic, MessageHandler handler);

    /** Returns whether this node is currently connected to the peer. */
    boolean reaches(NodeId peer);

    /**
     * Returns the number of peers that have not answered for some seconds. A peer that {@link
     * #isStopped has stopped} is not counted.
     */
    default int silentPeers() {
        return 0;
    }

    /**
     * Returns whether the peer's process has ended. That is the case if its port refuses
     * connections. It is also the case if this node has seen the peer shut down or die, even if the
     * peer's address has disappeared since then. Silence alone never counts.
     */
    default boolean isStopped(NodeId peer) {
        return false;
    }

    /**
     * Records that another node has had contact with the peer. A stopped peer may have restarted
     * where this node cannot reach it.
     *
     * @param atMillis the time of the contact, on this node's monotonic clock
     */
    default void heardElsewhere(NodeId peer, long atMillis) {}

    /** Returns whether a majority of a cluster of the given size is silent. */
    default boolean isCutOff(int clusterSize) {
        return 2 * silentPeers() > clusterSize;
    }

    /**
     * Returns the name to show to operators for any node, including this node. The name is the
     * node's address if it is known, and otherwise its id.
     */
    default String nameOf(NodeId node) {
        return node.value();
    }

    /**
     * Sends a message without waiting for a response. The message is dropped if it cannot be sent.
     */
    void send(NodeId peer, Topic topic, byte[] message);

    /**
     * Sends a request and returns the response. Fails with {@link UnreachableException} if the
     * request was not sent. After a {@code TimeoutException} or any other failure, the peer may
     * have received the request.
     */
    CompletionStage<byte[]> request(NodeId peer, Topic topic, byte[] message, Duration timeout);

    /** Adds a listener for changes in reachability. */
    void addListener(ReachabilityListener listener);
}
