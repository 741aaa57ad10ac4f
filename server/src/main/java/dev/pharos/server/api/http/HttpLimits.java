package dev.pharos.server.api.http;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits of the HTTP server.
 *
 * @param sizes of requests and of unread responses
 * @param timeouts timeouts
 * @param counts of connections and calls
 */
public record HttpLimits(Sizes sizes, Timeouts timeouts, Counts counts) {

    /**
     * Limits of what clients send, and of what they do not read.
     *
     * @param headMaxBytes of the request line and of all headers, each; the start script of Nacos
     *     allows 512 KiB
     * @param bodyMaxBytes a larger body is refused and the connection closed; percent-encoding may
     *     triple the length of a configuration's content
     * @param inboundMaxBytes of all requests together that are arriving or being decoded; small
     *     ones are not counted
     * @param unreadMaxBytes of all responses together that clients have not read yet; small and
     *     shared ones are not counted, and a single one of any size is always allowed
     */
    public record Sizes(
            int headMaxBytes, int bodyMaxBytes, long inboundMaxBytes, long unreadMaxBytes) {}

    /**
     * Timeouts.
     *
     * @param idle until the next request of a connection; clients expect a minute
     * @param request for a whole request, from its first byte
     * @param write for a client to read any more of its response
     * @param linger for a client to read a refusal while it still sends
     */
    public record Timeouts(Duration idle, Duration request, Duration write, Duration linger) {}

    /**
     * Limits of concurrency.
     *
     * @param connectionsMax a further connection is refused with a message
     * @param longPollsMax calls of {@link Route.Mode#LONG_POLL} routes
     * @param blockingMax calls of {@link Route.Mode#BLOCKING} routes
     */
    public record Counts(int connectionsMax, int longPollsMax, int blockingMax) {}

    /**
     * Part that one connection uses of a limit that all connections share. Small amounts are not
     * counted, and the only user may exceed the limit.
     *
     * <p>Thread: the connection's event loop; {@code all} is shared. Unit: bytes.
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

        /** Adds to what the connection uses; returns false when that exceeds the shared limit. */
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
