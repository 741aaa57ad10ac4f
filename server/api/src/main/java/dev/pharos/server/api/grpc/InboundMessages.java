package dev.pharos.server.api.grpc;

import dev.pharos.server.spi.BufferBudget;
import io.grpc.Status;
import io.grpc.StatusException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Enforces the limits on the calls of one gRPC connection: on their memory, and on the time for
 * which they wait for the client. Use an instance only on the event loop of its connection.
 */
final class InboundMessages {
    private final GrpcConnection connection;
    private final BufferBudget.Holding caller;
    private final GrpcLimits.InboundLimits limits;

    /** The time at which each call began to wait for the client. The oldest call comes first. */
    private final SequencedMap<CallStream, Long> waiting = new LinkedHashMap<>();

    /** The total size of the messages whose calls have not been dispatched yet. */
    private long messageBytes;

    private boolean hasTimer;

    InboundMessages(
            GrpcConnection connection, BufferBudget requests, GrpcLimits.InboundLimits limits) {
        this.connection = connection;
        this.caller = requests.holding();
        this.limits = limits;
    }

    /** Returns an empty holding in the memory for requests. */
    BufferBudget.Holding holding() {
        return caller.sibling();
    }

    /** Adds to the total size of the messages. Pass a negative size for a message that is freed. */
    void count(long more) {
        messageBytes += more;
    }

    /** Fails if a client that is not set up has sent more than a set-up needs. */
    void requireAllowedSize() throws StatusException {
        if (messageBytes > limits.setupMaxBytes() && !connection.isSetUp()) {
            String what =
                    "the client's connection is not set up yet, and its messages are larger than "
                            + limits.setupMaxBytes()
                            + " bytes (pharos.grpc.setup-max)";
            LoggedReason.BROKEN_SETUP.warn(connection, what);
            throw Status.INVALID_ARGUMENT.withDescription(what).asException();
        }
    }

    /** Starts the time limit of a call that waits for the client, unless it is already running. */
    void watch(CallStream call) {
        waiting.putIfAbsent(call, connection.nanoTime());
        if (!hasTimer) {
            hasTimer = true;
            connection.after(limits.messageTimeout(), this::expire);
        }
    }

    void unwatch(CallStream call) {
        waiting.remove(call);
    }

    private void expire() {
        long now = connection.nanoTime();
        while (!waiting.isEmpty()) {
            Map.Entry<CallStream, Long> oldest = waiting.firstEntry();
            Duration left = limits.messageTimeout().minusNanos(now - oldest.getValue());
            if (left.isPositive()) {
                connection.after(left, this::expire);
                return;
            }
            waiting.pollFirstEntry().getKey().expire(limits.messageTimeout());
        }
        hasTimer = false;
    }
}
