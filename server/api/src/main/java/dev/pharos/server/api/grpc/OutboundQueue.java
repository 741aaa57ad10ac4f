package dev.pharos.server.api.grpc;

import dev.pharos.core.contact.ConnectionEnd;
import io.grpc.Status;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The outbound queue of a connection. All responses and pushes pass through it, in the order in
 * which they were created.
 *
 * <p>A response is written as soon as it reaches the event loop. The content of a push is created
 * only when the push is written. So a push never carries older data than a response that was sent
 * before it.
 *
 * <p>{@link #offer} and {@link #answer} are thread-safe. The other methods run on the event loop.
 */
final class OutboundQueue {
    /**
     * The number of unread bytes above which a client counts as slow. A slow client holds memory
     * that other clients may be waiting for.
     */
    private static final int LARGE_BACKLOG_BYTES = 16 << 10;

    private sealed interface Item {}

    private record Offered(PushRequest push) implements Item {}

    private record Answered(UnaryCall call, Payload answer) implements Item {}

    private record Paused(List<?> keys, Duration pause) implements Item {}

    private record Unacked(PushRequest push, long dueAtNanos) {}

    private final GrpcConnection connection;
    private final GrpcLimits limits;

    private final Queue<Item> arrived = new ConcurrentLinkedQueue<>();
    private final AtomicInteger arrivals = new AtomicInteger();

    // Only the event loop uses the fields below.
    private final SequencedMap<Object, PushRequest> waiting = new LinkedHashMap<>();

    /** The large pushes that are held back until there is enough memory to write them. */
    private final SequencedMap<Object, PushRequest> stalled = new LinkedHashMap<>();

    private final SequencedMap<String, Unacked> unacked = new LinkedHashMap<>();
    private final PushPauses pauses = new PushPauses();
    private @Nullable CallStream stream;
    private boolean quiet = true;
    private boolean pushing;
    private boolean ackTimer;
    private boolean blockedTimer;
    private long takenBytes;
    private long lastRequestId;

    /** The size of the responses that the client has not read yet. */
    private long unreadBytes;

    /** The size of the large responses that are queued and not written yet. */
    private long waitingBytes;

    /** The size of the small responses that the client has not read yet. */
    private long smallBytes;

    /** The size of the long messages that are not sent completely, on any stream. */
    private long heldBytes;

    private boolean awaitsTurn;
    private boolean isTurn;

    OutboundQueue(GrpcConnection connection, GrpcLimits limits) {
        this.connection = connection;
        this.limits = limits;
    }

    boolean offer(PushRequest push) {
        if (arrivals.get() > limits.outbound().pushesMax() + limits.inbound().callsMax()) {
            connection.close(
                    "the queue of pushes to this client is full, because the node's network thread"
                            + " is overloaded",
                    ConnectionEnd.REPLACED);
            return false;
        }
        enqueue(new Offered(push));
        return true;
    }

    void answer(UnaryCall call, Payload answer) {
        if (connection.loop().inEventLoop() && arrivals.get() == 0) {
            call.write(answer);
        } else {
            enqueue(new Answered(call, answer));
        }
    }

    void pause(List<?> keys, Duration pause) {
        enqueue(new Paused(keys, pause));
    }

    private void enqueue(Item item) {
        arrived.add(item);
        if (arrivals.getAndIncrement() > 0) {
            return;
        }
        if (connection.loop().inEventLoop()) {
            drain();
        } else {
            connection.onLoop(this::drain);
        }
    }

    private void drain() {
        int taken;
        do {
            taken = arrivals.get();
            for (int i = 0; i < taken; i++) {
                take(arrived.remove());
            }
        } while (arrivals.addAndGet(-taken) > 0);
        push();
    }

    private void take(Item item) {
        // Passes responses on even after the connection has closed, because writing frees the
        // call's memory.
        if (connection.isClosed() && !(item instanceof Answered)) {
            return;
        }
        switch (item) {
            case Answered(UnaryCall call, Payload answer) -> call.write(answer);
            case Paused(List<?> keys, Duration pause) -> {
                keys.forEach(pauses::begin);
                connection.after(pause, () -> endPauses(keys));
            }
            case Offered(PushRequest push) -> {
                stalled.remove(push.key());
                waiting.putLast(push.key(), push);
                if (waiting.size() + stalled.size() > limits.outbound().pushesMax()) {
                    connection.disconnect(
                            "more than "
                                    + limits.outbound().pushesMax()
                                    + " pushes are waiting to be sent to the client");
                }
            }
        }
    }

    /**
     * Switches to the stream on which the client has just sent a set-up request. Pushes resume
     * after a short delay, because the client cannot handle them immediately.
     */
    void attach(CallStream fresh, Optional<Payload> acknowledgement) {
        CallStream old = stream;
        stream = fresh;
        if (old != null && !old.equals(fresh)) {
            old.close(
                    Status.ABORTED.withDescription(
                            "the client has replaced this stream with a new stream"));
            missAll();
        }
        // A client that repeats its set-up without reading must not pile up acknowledgements.
        if (acknowledgement.isPresent() && fresh.isReady()) {
            fresh.send(acknowledgement.get());
        }
        quiet = true;
        connection.after(
                limits.timeouts().quietAfterSetup(),
                () -> {
                    if (stream == null || fresh.equals(stream)) {
                        quiet = false;
                        push();
                    }
                });
    }

    /** Handles the end of a stream. The connection stays open. */
    void detach(CallStream ended) {
        if (ended.equals(stream)) {
            stream = null;
            watchBlocked();
        }
    }

    /**
     * Writes the waiting pushes while the client keeps reading. Large pushes also wait until enough
     * memory is free.
     */
    void push() {
        if (pushing || quiet) {
            return;
        }
        pushing = true;
        try {
            CallStream to = stream;
            while (to != null && mayWrite(to)) {
                PushRequest next = next();
                if (next == null) {
                    break;
                }
                write(next, to);
                to = stream;
            }
        } finally {
            pushing = false;
        }
        watchBlocked();
    }

    /**
     * Returns the next push that may be written, or null if there is none. A large push is held
     * back until this connection gets permission to write it (see {@link #awaitTurn}).
     */
    private @Nullable PushRequest next() {
        if (isTurn && !stalled.isEmpty()) {
            Map.Entry<Object, PushRequest> first = stalled.pollFirstEntry();
            waiting.putFirst(first.getKey(), first.getValue());
        }
        while (!waiting.isEmpty()) {
            PushRequest next = waiting.pollFirstEntry().getValue();
            if (pauses.holdIfPaused(next)) {
                continue;
            }
            if (approximateLength(next) <= Payload.SMALL_BYTES) {
                return next;
            }
            if (isTurn) {
                isTurn = false;
                awaitTurn();
                return next;
            }
            stalled.putLast(next.key(), next);
        }
        awaitTurn();
        return null;
    }

    /**
     * Returns the approximate length of a push, or 0 if creating its content fails. The failure is
     * reported later, when the push is written.
     */
    private static int approximateLength(PushRequest push) {
        try {
            return push.approximateLength();
        } catch (RuntimeException _) {
            return 0;
        }
    }

    /**
     * Requests permission (a "turn") to write one large push. All connections wait in one queue,
     * and get their turn when enough memory is free. If the client is not reading at that moment,
     * the connection must ask again. Does nothing if this connection is already in the queue.
     */
    private void awaitTurn() {
        if (!awaitsTurn && !stalled.isEmpty()) {
            awaitsTurn = true;
            int about = approximateLength(stalled.firstEntry().getValue());
            connection.context().unreadBytes().runWhenFree(connection, about, this::takeTurn);
        }
    }

    private void takeTurn() {
        awaitsTurn = false;
        isTurn = true;
        push();
        isTurn = false;
    }

    /** Counts the array of a long message until {@link #release} is called. */
    void hold(byte[] kept) {
        if (kept.length > 0) {
            heldBytes += kept.length;
            connection.context().unreadBytes().hold(kept);
        }
    }

    void release(byte[] kept) {
        if (kept.length > 0) {
            heldBytes -= kept.length;
            connection.context().unreadBytes().release(kept);
        }
    }

    private void write(PushRequest push, CallStream to) {
        String requestId = Long.toString(++lastRequestId);
        Payload payload;
        try {
            payload = push.payload(requestId);
        } catch (RuntimeException e) {
            LoggedReason.PUSH_FAILED.error(connection, e);
            reportOutcome(push, false);
            return;
        }
        if (payload.jsonLength() > limits.sentMaxBytes()) {
            connection.logTooLong(payload + " about " + push.key());
            // The push is not retried, because a retry with the same data would be too long again.
            return;
        }
        if (push.hasLongResponse()) {
            to.raiseMessageLimit(Math.clamp(2L * limits.clientsTakeBytes(), 0, Integer.MAX_VALUE));
        }
        long due = connection.nanoTime() + limits.timeouts().ack().toNanos();
        unacked.putLast(requestId, new Unacked(push, due));
        watchAcks(limits.timeouts().ack().toNanos());
        if (!push.pause().isZero()) {
            pauses.begin(push.key());
        }
        to.send(payload);
    }

    /**
     * Completes the push that the client has acknowledged. Late and repeated acknowledgements are
     * ignored.
     */
    void handleAcknowledgement(ConnectionMessages.Ack ack, Payload response) {
        Unacked found = unacked.remove(ack.requestId());
        if (found == null) {
            return;
        }
        if (ack.positive()) {
            found.push().responded(response);
        }
        complete(found.push(), ack.positive());
        push();
    }

    /** Closes the stream with a status that explains to the client why its connection ends. */
    void end(String reason) {
        end(Status.UNAVAILABLE.withDescription(reason));
    }

    /** Closes the stream, unless it is already closed. */
    void end(Status status) {
        CallStream ending = stream;
        stream = null;
        if (ending != null) {
            ending.close(status);
        }
    }

    void forget() {
        waiting.clear();
        stalled.clear();
        unacked.clear();
        pauses.clear();
        stream = null;
    }

    /**
     * Returns whether the client may send another request. Returns false if too many responses for
     * this client are unread or still queued.
     */
    boolean acceptsRequests() {
        return acceptsAnswers() && unreadBytes + waitingBytes < limits.outbound().answersMaxBytes();
    }

    /**
     * Returns whether the client may get more responses. Returns false if it has too many unread
     * responses.
     */
    boolean acceptsAnswers() {
        boolean mayBeSmall =
                smallBytes < Payload.SMALL_BYTES || !connection.context().unreadBytes().isFull();
        return mayBeSmall && acceptsLarge();
    }

    /**
     * Returns whether a large response may be written now. Returns false if the client has too many
     * unread responses. Call this just before the write, because an earlier result may be outdated.
     */
    boolean acceptsLarge() {
        return unreadBytes < limits.outbound().answersMaxBytes();
    }

    /**
     * Adds to the total size of the large responses that are queued for writing. Pass a negative
     * size when a response leaves the queue.
     */
    void addWaiting(int bytes) {
        waitingBytes += bytes;
    }

    void unread(int bytes) {
        count(bytes, bytes <= Payload.SMALL_BYTES);
        if (hasLargeBacklog()) {
            watchBlocked();
        }
    }

    void read(int bytes) {
        count(-bytes, bytes <= Payload.SMALL_BYTES);
    }

    private void count(long more, boolean isSmall) {
        unreadBytes += more;
        if (isSmall) {
            smallBytes += more;
            connection.context().unreadBytes().add(more);
        }
    }

    /**
     * Returns whether this client has many unread bytes. These bytes use memory that other clients
     * may be waiting for.
     */
    private boolean hasLargeBacklog() {
        return unreadBytes + heldBytes > LARGE_BACKLOG_BYTES;
    }

    private boolean mayWrite(CallStream to) {
        return to.isReady() && unacked.size() < limits.outbound().unackedMax();
    }

    private boolean blocked() {
        CallStream to = stream;
        boolean someWait = !waiting.isEmpty() || !stalled.isEmpty();
        boolean pushesStuck = someWait && !quiet && (to == null || !to.isReady());
        boolean othersWait = hasLargeBacklog() && connection.context().unreadBytes().isAwaited();
        return pushesStuck || othersWait || !acceptsAnswers();
    }

    /**
     * Starts a timer that disconnects the client if it stops reading.
     *
     * <p>The timer also runs while the client has many unread bytes. It checks regularly whether
     * other clients are waiting for the memory that these bytes use.
     */
    private void watchBlocked() {
        if (!blockedTimer && (hasLargeBacklog() || blocked())) {
            blockedTimer = true;
            takenBytes = connection.sentBytes();
            connection.after(limits.timeouts().blocked(), this::checkBlocked);
        }
    }

    private void checkBlocked() {
        blockedTimer = false;
        if (connection.isClosed()) {
            return;
        }
        if (blocked() && connection.sentBytes() - takenBytes < LARGE_BACKLOG_BYTES) {
            connection.disconnect(
                    ("the client has read almost no data for %d ms, while %d pushes"
                                    + " and %d bytes are waiting to be sent to it")
                            .formatted(
                                    limits.timeouts().blocked().toMillis(),
                                    waiting.size() + stalled.size(),
                                    unreadBytes));
        } else {
            watchBlocked();
        }
    }

    private void missAll() {
        SequencedMap<String, Unacked> missed = new LinkedHashMap<>(unacked);
        unacked.clear();
        missed.values().forEach(each -> complete(each.push(), false));
    }

    /**
     * Reports the outcome of a push to its {@link PushRequest}. If the push asks for a pause before
     * the next push with its key, starts a timer for that pause.
     */
    private void complete(PushRequest push, boolean positive) {
        if (!push.pause().isZero()) {
            connection.after(push.pause(), () -> endPauses(List.of(push.key())));
        }
        reportOutcome(push, positive);
    }

    private void endPauses(List<?> keys) {
        for (Object key : keys) {
            pauses.end(key).ifPresent(held -> waiting.putIfAbsent(key, held));
        }
        push();
    }

    private void reportOutcome(PushRequest push, boolean positive) {
        try {
            if (positive) {
                push.acknowledged();
            } else {
                push.missing();
            }
        } catch (RuntimeException e) {
            LoggedReason.PUSH_FAILED.error(connection, e);
        }
    }

    private void watchAcks(long nanos) {
        if (!ackTimer) {
            ackTimer = true;
            connection.after(Duration.ofNanos(nanos), this::expire);
        }
    }

    /**
     * Fails the pushes whose acknowledgement is overdue. One timer for the oldest push is enough,
     * because all pushes have the same timeout.
     */
    private void expire() {
        ackTimer = false;
        long now = connection.nanoTime();
        while (!unacked.isEmpty()) {
            Map.Entry<String, Unacked> eldest = unacked.firstEntry();
            long left = eldest.getValue().dueAtNanos() - now;
            if (left > 0) {
                watchAcks(left);
                break;
            }
            unacked.pollFirstEntry();
            complete(eldest.getValue().push(), false);
        }
        push();
    }
}
