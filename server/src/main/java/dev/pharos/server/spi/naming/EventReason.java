package dev.pharos.server.spi.naming;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.Caller;
import java.util.List;

/** Reason for an {@link InstanceEvent}, as far as the node that has seen the event knows it. */
public sealed interface EventReason {
    /**
     * A request to this node.
     *
     * @param connection the id of its gRPC connection; empty for HTTP and persistent instances
     */
    record Requested(Caller caller, String connection) implements EventReason {
        /** Limit of what clients say about themselves, since events are kept for long. */
        private static final int TEXT_MAX = 128;

        public Requested {
            // Behind a proxy the source address would be the same in all events.
            if (!caller.ip().equals(caller.claimedIp())
                    || caller.agent().length() > TEXT_MAX
                    || caller.app().length() > TEXT_MAX) {
                caller =
                        new Caller(
                                caller.claimedIp(),
                                cut(caller.agent()),
                                cut(caller.app()),
                                caller.user());
            }
        }

        private static String cut(String text) {
            return text.substring(0, Math.min(text.length(), TEXT_MAX));
        }
    }

    /**
     * No heartbeat has arrived for so long before the event.
     *
     * @param isExact false if the node only began to wait then, so that the silence may be longer
     */
    record NoHeartbeat(long silentMillis, boolean isExact) implements EventReason {}

    /** The gRPC connection that had registered the instance has ended. */
    record ConnectionEnded(String connection) implements EventReason {}

    /** The client is connected to a node that is out of reach: one of these. */
    record NodeOutOfReach(List<NodeId> nodes) implements EventReason {
        public NodeOutOfReach {
            nodes = List.copyOf(nodes);
        }
    }

    /** A health check by this node. */
    record Checked(Prober.Outcome outcome) implements EventReason {}

    /**
     * Another node has sent the change, without its reason.
     *
     * @param isLate whether it came with that node's whole state, and so may be much older
     */
    record Replicated(NodeId from, boolean isLate) implements EventReason {}

    /**
     * Another node has marked an instance with heartbeats unhealthy, or removed an unhealthy one.
     * Missing heartbeats are a guess: a request would look the same here.
     */
    record ProbablyNoHeartbeat(NodeId from) implements EventReason {}

    /** Reasons without arguments. The names are part of the messages between nodes. */
    enum Plain implements EventReason {
        /** A heartbeat has arrived again. */
        HEARTBEAT,
        /** The client has not registered again after its connection or its node had ended. */
        CLIENT_NOT_BACK,
        /** The node that the client is connected to is in reach again. */
        NODE_IN_REACH,
        /** An override from before the registration applies. */
        EARLIER_OVERRIDE,
        /** A request whose caller this node does not know. */
        REQUEST_ELSEWHERE,
        /** A health check whose result this node does not know. */
        CHECK_ELSEWHERE
    }
}
