package dev.pharos.server.api.grpc;

import dev.pharos.core.config.ConfigValidator;
import java.time.Duration;

/**
 * The limits of the gRPC server.
 *
 * @param inbound the limits on messages from clients
 * @param outbound the limits on messages that wait to be sent to clients
 */
public record GrpcLimits(InboundLimits inbound, OutboundLimits outbound, Timeouts timeouts) {
    /** By default, requests may use the heap divided by this number. */
    public static final int INBOUND_HEAP_DIVISOR = 8;

    /** By default, unread responses may use the heap divided by this number. */
    public static final int UNREAD_HEAP_DIVISOR = 4;

    public static final GrpcLimits STANDARD =
            new GrpcLimits(
                    new InboundLimits(
                            /* messageMaxBytes= */ 10 << 20,
                            /* callsMax= */ 1000,
                            /* resetsMax= */ 1000,
                            /* setupMaxBytes= */ 64 << 10,
                            /* pingEveryMin= */ Duration.ofSeconds(10),
                            /* inboundMaxBytes= */ Runtime.getRuntime().maxMemory()
                                    / INBOUND_HEAP_DIVISOR,
                            /* messageTimeout= */ Duration.ofSeconds(30)),
                    new OutboundLimits(
                            /* pushesMax= */ 10_000,
                            /* unackedMax= */ 10_000,
                            /* answersMaxBytes= */ 32 << 20,
                            /* unreadMaxBytes= */ Runtime.getRuntime().maxMemory()
                                    / UNREAD_HEAP_DIVISOR),
                    new Timeouts(
                            /* setup= */ Duration.ofSeconds(10),
                            /* quietAfterSetup= */ Duration.ofMillis(100),
                            /* idle= */ Duration.ofSeconds(20),
                            /* detection= */ Duration.ofSeconds(5),
                            /* ack= */ Duration.ofSeconds(5),
                            /* blocked= */ Duration.ofSeconds(10)));

    /**
     * The bytes of a message that are reserved for everything except the JSON: the name of the
     * message type and the protobuf tags.
     */
    private static final int FRAME_BYTES = 100;

    /**
     * Returns the maximum size of a message to a client. Clients accept 10 MiB by default. If the
     * server's own limit is set higher, the clients are assumed to have that higher limit too.
     */
    public int clientsTakeBytes() {
        return Math.max(ConfigValidator.CLIENTS_TAKE_BYTES, inbound.messageMaxBytes());
    }

    /** Returns the maximum length of the JSON in a message to a client. */
    int sentMaxBytes() {
        return clientsTakeBytes() - FRAME_BYTES;
    }

    /**
     * The limits on messages from clients.
     *
     * @param messageMaxBytes the maximum size of a message. A larger message ends its call, but not
     *     the connection.
     * @param callsMax the maximum number of open calls on one connection, including streams
     * @param resetsMax the number of calls that a client may cancel within ten seconds before it is
     *     disconnected
     * @param setupMaxBytes the maximum size of the connection set-up request and of any earlier
     *     message. The limit is small, because the labels in that request stay in memory until the
     *     connection ends.
     * @param pingEveryMin the shortest allowed interval between HTTP/2 pings, even if no call is
     *     open
     * @param inboundMaxBytes the limit for the memory of the requests of all connections, from
     *     their first byte until they are answered
     * @param messageTimeout how long a client may take to send a request, and to read a response
     */
    public record InboundLimits(
            int messageMaxBytes,
            int callsMax,
            int resetsMax,
            int setupMaxBytes,
            Duration pingEveryMin,
            long inboundMaxBytes,
            Duration messageTimeout) {}

    /**
     * The limits on messages that wait to be sent to clients.
     *
     * @param pushesMax the maximum number of waiting pushes for one client. Above this limit, the
     *     connection is closed.
     * @param unackedMax the maximum number of unacknowledged pushes for one client. Further pushes
     *     wait.
     * @param answersMaxBytes the maximum size of one client's unread responses. Above this limit,
     *     the client's requests are refused.
     * @param unreadMaxBytes the maximum size of the unread responses and pushes of all clients
     *     together. Above this limit, large messages wait, and clients with many unread responses
     *     have their requests refused.
     */
    public record OutboundLimits(
            int pushesMax, int unackedMax, long answersMaxBytes, long unreadMaxBytes) {}

    /**
     * The timeouts of a connection.
     *
     * @param setup how long a client may take to send its set-up request after it has opened a
     *     stream
     * @param quietAfterSetup how long pushes are delayed after the set-up request, because clients
     *     are not ready for pushes yet
     * @param idle how long a client may be silent before the server sends a liveness check
     * @param detection how long the client may take to answer the liveness check
     * @param ack how long the client may take to acknowledge a push
     * @param blocked how long the client may pause its reading while the server has messages to
     *     send
     */
    public record Timeouts(
            Duration setup,
            Duration quietAfterSetup,
            Duration idle,
            Duration detection,
            Duration ack,
            Duration blocked) {}
}
