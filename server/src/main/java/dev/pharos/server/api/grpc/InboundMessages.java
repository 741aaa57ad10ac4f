package dev.pharos.server.api.grpc;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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

    /**
     * For each stream with an incomplete message, the {@code nanoTime} when the first byte arrived.
     * The oldest message comes first.
     */
    private final SequencedMap<Inbound, Long> begun = new LinkedHashMap<>();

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

    private void add(Inbound stream, long piece) {
        if (connection.isClosed()) {
            return;
        }
        bytes += piece;
        long all = ofAll.addAndGet(piece);
        stream.bytes += piece;
        begun.putIfAbsent(stream, System.nanoTime());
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

    private void done(Inbound stream) {
        if (begun.remove(stream) != null) {
            ofAll.addAndGet(-stream.bytes);
            bytes -= stream.bytes;
        }
        stream.bytes = 0;
    }

    /**
     * Ends the call with an error. This happens in a later task, because the gRPC library is still
     * processing the message.
     */
    private void refuse(Inbound stream, LoggedReason reason, Status status, String what) {
        connection.onLoop(
                () -> {
                    if (begun.containsKey(stream)) {
                        done(stream);
                        reason.warn(connection, what);
                        stream.end.accept(status.withDescription(what));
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
        for (Map.Entry<Inbound, Long> each : begun.entrySet()) {
            Duration left = limits.messageTimeout().minusNanos(now - each.getValue());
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

    /**
     * Counts the bytes that the gRPC library has buffered for the incomplete message of one stream.
     */
    static final class Inbound extends ServerStreamTracer {
        private static final Context.Key<Inbound> KEY = Context.key("pharos-inbound");

        private @Nullable InboundMessages at;
        private Consumer<Status> end = _ -> {};
        private long bytes;

        /** Creates an {@link Inbound} for each new gRPC stream. */
        static final Factory FACTORY =
                new Factory() {
                    @Override
                    public ServerStreamTracer newServerStreamTracer(String name, Metadata headers) {
                        return new Inbound();
                    }
                };

        /**
         * Links the byte counter of the current gRPC call to its connection. Call this on the
         * thread that starts the call.
         *
         * @param end ends the call with an error status
         */
        static void begin(InboundMessages at, Consumer<Status> end) {
            Inbound stream = KEY.get();
            stream.at = at;
            stream.end = end;
        }

        @Override
        public Context filterContext(Context context) {
            return context.withValue(KEY, this);
        }

        @Override
        public void inboundWireSize(long piece) {
            if (at != null) {
                at.add(this, piece);
            }
        }

        @Override
        public void inboundMessageRead(int number, long wireSize, long size) {
            messageRead();
        }

        @Override
        public void streamClosed(Status status) {
            messageRead();
        }

        private void messageRead() {
            if (at != null) {
                at.done(this);
            }
        }
    }
}
