package dev.pharos.server.spi.naming;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.UnconfirmedInstance;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Principal;
import java.util.List;

/** The reason for an {@link InstanceEvent}, as far as the recording node knows it. */
public sealed interface EventReason {
    /**
     * A request to this node caused the event.
     *
     * @param connection the id of the request's gRPC connection, or an empty string for HTTP
     *     requests and persistent instances
     */
    record Requested(Caller caller, String connection) implements EventReason {
        /**
         * The maximum length of a client's agent and application name. The limit saves memory,
         * because events are kept for a long time.
         */
        private static final int TEXT_MAX = 128;

        public Requested {
            // Record the client's address from the proxy header or the request, and not the socket
            // address, which may belong to a proxy. Keep only the user name, because a principal
            // can refer to a whole connection.
            if (!(caller.principal() instanceof Principal.Account)
                    || !caller.ip().equals(caller.claimedIp())
                    || !caller.ip().equals(caller.socketIp())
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
     * The instance stopped sending heartbeats.
     *
     * @param silentMillis the time without a heartbeat before the event
     * @param isExact true if the time was measured from the last heartbeat. It is false if the
     *     measurement began later, for example when this node restarted. The real time without a
     *     heartbeat may then be longer.
     */
    record NoHeartbeat(long silentMillis, boolean isExact) implements EventReason {}

    /** The gRPC connection that had registered the instance has ended. */
    record ConnectionEnded(String connection) implements EventReason {}

    /**
     * The client's node is unreachable.
     *
     * @param nodes the unreachable nodes, one of which is the client's node
     */
    record NodeOutOfReach(List<NodeId> nodes) implements EventReason {
        public NodeOutOfReach {
            nodes = List.copyOf(nodes);
        }
    }

    /** The instance has become unconfirmed. */
    record ContactLost(UnconfirmedInstance.Reason cause) implements EventReason {}

    /** A health check by this node caused the event. */
    record Checked(Prober.Outcome outcome) implements EventReason {}

    /**
     * The change was replicated from another node, so its reason is unknown.
     *
     * @param isLate whether the change arrived in a full sync with that node. The change may then
     *     have happened long before the time of the event.
     */
    record Replicated(NodeId from, boolean isLate) implements EventReason {}

    /**
     * Another node has marked an instance as unhealthy, or has removed an unhealthy instance. The
     * instance probably stopped sending heartbeats, but this node cannot be sure.
     */
    record ProbablyNoHeartbeat(NodeId from) implements EventReason {}

    /**
     * The reasons that have no arguments. They are sent to other nodes by name, so do not rename
     * them.
     */
    enum Plain implements EventReason {
        /** A heartbeat has arrived again. */
        HEARTBEAT,
        /** The client did not register again after its connection ended or its node stopped. */
        CLIENT_NOT_BACK,
        /** The client's node is reachable again. */
        NODE_IN_REACH,
        /**
         * The instance registered as disabled, because an operator had disabled the same address
         * earlier.
         */
        EARLIER_OVERRIDE,
        /** A request caused the event, but this node does not know the caller. */
        REQUEST_ELSEWHERE,
        /** A health check caused the event, but this node does not know the result of the check. */
        CHECK_ELSEWHERE,

        /** The contact with the client of an unconfirmed instance is back. */
        CONTACT_BACK,

        /** The instance has been unconfirmed for the longest allowed time. */
        UNCONFIRMED_TOO_LONG,

        /** An operator has removed the unconfirmed instance. */
        REMOVED_BY_OPERATOR,

        /** Other providers of the same service and Nacos cluster are in contact. */
        ENOUGH_CONFIRMED
    }
}
