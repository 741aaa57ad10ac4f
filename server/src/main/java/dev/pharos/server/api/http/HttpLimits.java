package dev.pharos.server.api.http;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The limits of the HTTP server.
 *
 * @param sizes the size limits of requests and of unread responses
 * @param counts the maximum numbers of connections and calls
 */
public record HttpLimits(Sizes sizes, Timeouts timeouts, Counts counts) {

    /**
     * The size limits of requests, and of responses that clients have not read yet.
     *
     * @param headMaxBytes the limit for the request line. The same limit applies to the total size
     *     of the headers. Nacos' start script allows 512 KiB.
     * @param bodyMaxBytes the limit for a request body. A larger body is refused, and its
     *     connection is closed. A body that publishes a configuration can be three times as long as
     *     the configuration, because of percent-encoding.
     * @param inboundMaxBytes the limit for the total size of the requests that are arriving or
     *     being decoded. Small requests are not counted.
     * @param unreadMaxBytes the limit for the total size of the unread responses. Small responses
     *     and cached bodies are not counted. A response may exceed this limit if no other counted
     *     response is unread.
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

    /**
     * Adds the memory that one connection uses to a total for all connections, and checks the total
     * against a limit.
     *
     * <p>The first few kilobytes of each connection are not counted. When the total is 0, any
     * amount is accepted, even above the limit. Use this object only on the event loop of its
     * connection.
     */
    static final class Share {
        private static final int UNCOUNTED_BYTES = 8 << 10;

        private final AtomicLong all;
        private final long max;
        private long held;
        private long counted;

        Share(AtomicLong all, long max) {
            this.all = all;
            this.max = max;
        }

        /**
         * Adds bytes to the usage of this connection. Returns false if the shared limit is then
         * exceeded.
         */
        boolean add(long bytes) {
            held += bytes;
            long excess = held - UNCOUNTED_BYTES - counted;
            if (excess <= 0) {
                return true;
            }
            counted += excess;
            long before = all.getAndAdd(excess);
            return before == 0 || before + excess <= max;
        }

        void release() {
            if (counted > 0) {
                all.addAndGet(-counted);
            }
            held = 0;
            counted = 0;
        }
    }
}
