package dev.pharos.server.spi.client;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * A time during which a client was at one node and had one content of a configuration.
 *
 * @param route the protocol and the address that the client's connection came from
 * @param untilMillis when the period has ended, or the time of the report if the period is open
 */
public record ListenPeriod(
        ConfigKey key,
        Client client,
        String route,
        Content content,
        Start start,
        long fromMillis,
        End end,
        long untilMillis) {
    /** The attributes of a client that stay the same when it reconnects. */
    public record Client(String ip, String app) {}

    /**
     * The content that a client has.
     *
     * @param gray the name of the gray release, or an empty string for the main version
     * @param publishedMillis the time of the publication in the store, or 0 if it is unknown
     */
    public record Content(String md5, String gray, long publishedMillis) {}

    /** How a period has begun. Nodes send each other these names, so do not rename them. */
    public enum Start {
        /** A listening client has received a new content. */
        CHANGED,
        /** A client has read the content as a starting application does. */
        STARTED,
        /** A client has reconnected with its content, or has gone back to an old content. */
        CONTINUED
    }

    /** How a period has ended. Nodes send each other these names, so do not rename them. */
    public enum End {
        OPEN,
        /** The client has got another content, no longer listens, or was sent to another node. */
        RELEASED,
        LEFT,
        /** The client has left, and was the only client of its route at this node. */
        LEFT_ALONE,
        /** The client has left together with all clients of a route that several clients used. */
        LEFT_WITH_ROUTE
    }

    /** Selects the periods that have one of these configurations, or one of these IP addresses. */
    public record Filter(List<ConfigKey> keys, List<String> ips) {}

    /**
     * The periods that one node knows. All times are on the monotonic clock of that node.
     *
     * @param sinceMillis the time before which the node may lack periods
     * @param graySinceMillis the time before which the node may lack periods that have the content
     *     of a running gray release
     * @param workingRoutes the proxies through which clients reach the node
     */
    public record Report(
            long nowMillis,
            long sinceMillis,
            long graySinceMillis,
            List<ListenPeriod> periods,
            List<String> workingRoutes) {}

    /** Asks other nodes. The stage fails if the node is unreachable. */
    public interface Peers {
        CompletionStage<Report> ask(NodeId node, Filter filter);
    }

    public boolean hasLeft() {
        return end != End.OPEN && end != End.RELEASED;
    }

    /** Returns whether the client has left after a period of at most this length. */
    public boolean hasLeftWithin(Duration lengthMax) {
        return hasLeft() && length().compareTo(lengthMax) <= 0;
    }

    public Duration length() {
        return Duration.ofMillis(untilMillis - fromMillis);
    }

    /** Returns this period on a clock that is ahead by the given time. */
    public ListenPeriod shifted(long millis) {
        return new ListenPeriod(
                key, client, route, content, start, fromMillis + millis, end, untilMillis + millis);
    }

    /** Returns this period, extended by the period that followed a reconnect. */
    public ListenPeriod continuedBy(ListenPeriod next) {
        return new ListenPeriod(
                key, client, next.route, content, start, fromMillis, next.end, next.untilMillis);
    }
}
