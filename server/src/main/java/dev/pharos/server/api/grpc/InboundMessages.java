package dev.pharos.server.api.grpc;

import io.grpc.Status;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks the messages that one gRPC connection has only partly received.
 *
 * <p>All connections share the memory for such messages. So their total size is limited, and each
 * message must arrive within a timeout. Use an instance only on the event loop of its connection.
 */
final class InboundMessages {
    private final GrpcConnection connection;
    private final AtomicLong ofAll;
    private final GrpcLimits.InboundLimits limits;

    /** The incomplete message of each call. The oldest message comes first. */
    private final SequencedMap<CallStream, Begun> begun = new LinkedHashMap<>();

    private record Begun(long sinceNanos, long bytes) {}

    private long bytes;
    private boolean watching;

    InboundMessages(GrpcConnection connection, AtomicLong ofAll, GrpcLimits.InboundLimits limits) {
        this.connection = connection;
        this.ofAll = ofAll;
        this.limits = limits;
    }

    /**
     * Subtracts the buffered bytes of this connection from the total of all connections. Call this
     * when the connection has ended.
     */
    void releaseAll() {
        ofAll.addAndGet(-bytes);
        bytes = 0;
        begun.clear();
    }

    /** Records how many bytes of an incomplete message have arrived, and enforces the limits. */
    void hold(CallStream stream, long buffered) {
        if (connection.isClosed()) {
            return;
        }
        Begun before = begun.getOrDefault(stream, new Begun(System.nanoTime(), 0));
        begun.put(stream, new Begun(before.sinceNanos(), buffered));
        bytes += buffered - before.bytes();
        long all = ofAll.addAndGet(buffered - before.bytes());
        watchDuration();
        // Small messages, such as set-up requests, are accepted even when the shared memory limit
        // is reached. Otherwise, a few clients could use up the memory and prevent all other
        // clients from connecting.
        if (bytes <= limits.setupMaxBytes()) {
            return;
        }
        if (!connection.isSetUp()) {
            String what =
                    "the client sent a large message before its connection was set up; the limit in"
                            + " bytes (pharos.grpc.setup-max) is "
                            + limits.setupMaxBytes();
            refuse(stream, LoggedReason.BROKEN_SETUP, Status.INVALID_ARGUMENT, what + " bytes");
        } else if (all > limits.inboundMaxBytes()) {
            String what =
                    all
                            + " bytes of partly received gRPC messages are buffered on this node,"
                            + " but the limit in bytes (pharos.grpc.inbound-max) is ";
            refuse(
                    stream,
                    LoggedReason.ARRIVING_FULL,
                    Status.RESOURCE_EXHAUSTED,
                    what + limits.inboundMaxBytes() + "; try again in a moment");
        }
    }

    /** Forgets the incomplete message of a call, if it has one. */
    void release(CallStream stream) {
        // Skips the map lookup when no message is incomplete, which is the usual case.
        Begun message = begun.isEmpty() ? null : begun.remove(stream);
        if (message != null) {
            ofAll.addAndGet(-message.bytes());
            bytes -= message.bytes();
        }
    }

    /**
     * Ends the call with an error in a later task, unless the rest of the message has arrived by
     * then.
     */
    private void refuse(CallStream stream, LoggedReason reason, Status status, String what) {
        connection.onLoop(
                () -> {
                    if (begun.containsKey(stream)) {

                        reason.warn(connection, what);
                        stream.close(status.withDescription(what));
                    }
                });
    }

    private void watchDuration() {
        if (!watching) {
            watching = true;
            connection.after(limits.messageTimeout(), this::refuseSlow);
        }
    }

    private void refuseSlow() {
        watching = false;
        long now = System.nanoTime();
        for (Map.Entry<CallStream, Begun> each : begun.entrySet()) {
            Duration left = limits.messageTimeout().minusNanos(now - each.getValue().sinceNanos());
            if (left.isPositive()) {
                watching = true;
                connection.after(left, this::refuseSlow);
                return;
            }
            refuse(
                    each.getKey(),
                    LoggedReason.SLOW_MESSAGE,
                    Status.DEADLINE_EXCEEDED,
                    "a message did not arrive completely within "
                            + limits.messageTimeout().toMillis()
                            + " ms");
        }
    }
}
