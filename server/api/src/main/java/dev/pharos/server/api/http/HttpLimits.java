package dev.pharos.server.api.http;

import java.time.Duration;

/**
 * The limits of the HTTP server.
 *
 * @param sizes the size limits of requests and of unread responses
 * @param counts the maximum numbers of connections and calls
 */
public record HttpLimits(Sizes sizes, Timeouts timeouts, Counts counts) {
    /** By default, requests may use the heap divided by this number. */
    public static final int INBOUND_HEAP_DIVISOR = 6;

    /** By default, unread responses may use the heap divided by this number. */
    public static final int UNREAD_HEAP_DIVISOR = 8;

    public static final HttpLimits STANDARD =
            new HttpLimits(
                    new Sizes(
                            /* headMaxBytes= */ 512 << 10,
                            /* bodyMaxBytes= */ 33 << 20,
                            /* inboundMaxBytes= */ Runtime.getRuntime().maxMemory()
                                    / INBOUND_HEAP_DIVISOR,
                            /* unreadMaxBytes= */ Runtime.getRuntime().maxMemory()
                                    / UNREAD_HEAP_DIVISOR),
                    new Timeouts(
                            /* idle= */ Duration.ofSeconds(90),
                            /* request= */ Duration.ofSeconds(30),
                            /* write= */ Duration.ofSeconds(30),
                            /* linger= */ Duration.ofSeconds(2)),
                    new Counts(
                            /* connectionsMax= */ 50_000,
                            /* longPollsMax= */ 40_000,
                            /* blockingMax= */ 256));

    /**
     * The size limits of requests, and of responses that clients have not read yet.
     *
     * @param headMaxBytes the limit for the request line. The same limit applies to the total size
     *     of the headers. Nacos' start script allows 512 KiB.
     * @param bodyMaxBytes the limit for a request body. A larger body is refused, and its
     *     connection is closed. A body that publishes a configuration can be three times as long as
     *     the configuration, because of percent-encoding.
     * @param inboundMaxBytes the limit for the memory of the request bodies and their decoded
     *     parameters, from their first byte until they are answered
     * @param unreadMaxBytes the limit for the total size of the unread responses. Cached bodies
     *     have their own limit.
     */
    public record Sizes(
            int headMaxBytes, int bodyMaxBytes, long inboundMaxBytes, long unreadMaxBytes) {}

    /**
     * The timeouts of a connection.
     *
     * @param idle how long to wait for the next request. Clients expect one minute.
     * @param request how long a request may take to arrive, from its first byte
     * @param write how long a client may pause while it reads a response
     * @param linger how long to keep the connection open after the last response, so that a client
     *     that is still sending can read that response
     */
    public record Timeouts(Duration idle, Duration request, Duration write, Duration linger) {}

    /**
     * The limits on concurrent connections and calls.
     *
     * @param connectionsMax the maximum number of connections. Further connections are refused with
     *     a message.
     * @param longPollsMax the maximum number of calls to {@link Route.Mode#LONG_POLL} routes
     * @param blockingMax the maximum number of calls to {@link Route.Mode#BLOCKING} routes
     */
    public record Counts(int connectionsMax, int longPollsMax, int blockingMax) {}
}
