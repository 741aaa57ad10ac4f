package dev.pharos.server.cluster.transport;

import dev.pharos.server.cluster.codec.CodecException;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Tracks the requests on one connection that have not been answered yet. */
final class PendingCalls {
    private static final int WAITING_MAX = 1 << 12;

    private final NodeRuntime runtime;
    private final Map<Long, Call> waiting = new ConcurrentHashMap<>();
    private final AtomicLong last = new AtomicLong();
    private volatile boolean ended;

    private record Call(CompletableFuture<byte[]> reply, Duration timeout, long dueNanos) {}

    PendingCalls(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    /**
     * Adds a call, and returns its number.
     *
     * @throws PeerNetwork.UnreachableException if too many calls are waiting
     */
    long begin(CompletableFuture<byte[]> reply, Duration timeout) {
        if (waiting.size() >= WAITING_MAX) {
            throw new PeerNetwork.UnreachableException(
                    WAITING_MAX + " requests to that node are still waiting for an answer");
        }
        long call = last.incrementAndGet();
        waiting.put(call, new Call(reply, timeout, runtime.awakeNanos() + timeout.toNanos()));
        if (ended) {
            end();
        }
        return call;
    }

    /** Completes a call with its answer or its failure. Does nothing if the call has timed out. */
    void answer(PeerFrame frame) {
        @Nullable Call call = waiting.remove(frame.call());
        if (call == null) {
            return;
        }
        if (frame.kind() == PeerFrame.Kind.ANSWER) {
            call.reply().complete(frame.body());
        } else {
            call.reply().completeExceptionally(new PeerNetwork.FailureException(reason(frame)));
        }
    }

    /** Fails the calls that have timed out. */
    void expire() {
        long now = runtime.awakeNanos();
        for (Map.Entry<Long, Call> entry : List.copyOf(waiting.entrySet())) {
            Call call = entry.getValue();
            if (now - call.dueNanos() >= 0 && waiting.remove(entry.getKey(), call)) {
                String late = "no answer within " + call.timeout().toMillis() + " ms";
                call.reply().completeExceptionally(new TimeoutException(late));
            }
        }
    }

    /**
     * Fails all calls because the connection was lost. The other node may still have received them.
     */
    void end() {
        ended = true;
        for (Long call : List.copyOf(waiting.keySet())) {
            Call gone = waiting.remove(call);
            if (gone != null) {
                gone.reply().completeExceptionally(new IOException("the connection was lost"));
            }
        }
    }

    private static String reason(PeerFrame failure) {
        try {
            return failure.fields().text();
        } catch (CodecException e) {
            return "the other node reported a failure, but its message cannot be read: "
                    + e.getMessage();
        }
    }
}
