package dev.pharos.server.api.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.HttpResponse.ChunkSource;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Principal;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Uses server-sent events to tell open web consoles which topics have changed. A topic is a kind of
 * data, such as services or configurations. A console then reloads the data of the changed topics.
 *
 * <p>If a console reads slowly, several changes of one topic are sent as one change. So the memory
 * that a stream uses is bounded.
 *
 * <p>Writes do not notify this class. Instead, it checks the topics at a fixed interval while any
 * stream is open. So open consoles do not slow down writes, and a console gets at most a few events
 * per second.
 *
 * <p>Thread-safe.
 */
public final class ChangeStreams implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(200);

    /**
     * A stream gets a keep-alive message after this many polling intervals without an event.
     * Without that message, the console would treat the silent connection as dead.
     */
    private static final int SILENT_INTERVALS_MAX = 25;

    private static final int STREAMS_MAX = 500;
    private static final byte[] NOTHING = {};
    private static final byte[] ALIVE = ":\n\n".getBytes(UTF_8);

    private final NodeRuntime runtime;
    private final Map<String, Supplier<?>> topics;
    private final Map<String, Object> seen = new HashMap<>();
    private final Set<Stream> streams = new HashSet<>();
    private boolean isScheduled;
    private boolean isClosed;

    /**
     * Creates an instance without open streams.
     *
     * @param topics a supplier for each topic name. The value of a supplier must change whenever
     *     the data of its topic changes
     */
    public ChangeStreams(NodeRuntime runtime, Map<String, Supplier<?>> topics) {
        this.runtime = runtime;
        this.topics = Map.copyOf(topics);
    }

    /**
     * Returns a response that streams server-sent events. Its headers tell proxies not to buffer or
     * cache the events.
     */
    static HttpResponse response(ChunkSource events) {
        return HttpResponse.of("text/event-stream", events)
                .withHeader("Cache-Control", "no-store")
                .withHeader("X-Accel-Buffering", "no");
    }

    /**
     * Opens a stream, which ends if the caller's API token is revoked. Fails with {@code Busy} if
     * too many streams are open.
     */
    ChunkSource stream(Principal caller) {
        Stream stream = new Stream(caller);
        synchronized (this) {
            if (streams.size() >= STREAMS_MAX) {
                throw new FaultException(
                        new Fault.Busy(new Phrase("the pool of event streams"), STREAMS_MAX));
            }
            if (streams.isEmpty()) {
                topics.forEach((name, state) -> seen.put(name, state.get()));
            }
            streams.add(stream);
            if (!isScheduled && !isClosed) {
                isScheduled = true;
                runtime.after(INTERVAL, runtime.tasks(), this::sendChanges);
            }
        }
        return stream;
    }

    /** Ends all streams, because open streams would delay the server's shutdown. */
    @Override
    public synchronized void close() {
        isClosed = true;
        streams.forEach(stream -> stream.send(NOTHING));
    }

    private synchronized void sendChanges() {
        if (streams.isEmpty() || isClosed) {
            isScheduled = false;
            return;
        }
        Set<String> changed = new TreeSet<>();
        topics.forEach(
                (name, state) -> {
                    Object now = state.get();
                    if (!now.equals(seen.put(name, now))) {
                        changed.add(name);
                    }
                });
        streams.forEach(stream -> stream.addChanges(changed));
        runtime.after(INTERVAL, runtime.tasks(), this::sendChanges);
    }

    /**
     * The event stream to one console. The fields are guarded by the lock of the enclosing {@link
     * ChangeStreams}.
     */
    private final class Stream implements ChunkSource {
        private final Principal caller;
        private final Set<String> unsent = new TreeSet<>();
        private @Nullable CompletableFuture<byte[]> wanted;
        private boolean hasBegun;
        private int silentIntervals;

        Stream(Principal caller) {
            this.caller = caller;
        }

        @Override
        public CompletionStage<byte[]> next() {
            synchronized (ChangeStreams.this) {
                if (isClosed) {
                    return completedStage(NOTHING);
                }
                if (!hasBegun) {
                    hasBegun = true;
                    return completedStage(ALIVE);
                }
                CompletableFuture<byte[]> next = new CompletableFuture<>();
                wanted = next;
                return next;
            }
        }

        @Override
        public void release() {
            synchronized (ChangeStreams.this) {
                streams.remove(this);
            }
        }

        private void addChanges(Set<String> changed) {
            unsent.addAll(changed);
            silentIntervals++;
            if (wanted == null) {
                return;
            }
            if (caller.isRevoked()) {
                send(NOTHING);
            } else if (!unsent.isEmpty()) {
                send(("data: " + String.join(" ", unsent) + "\n\n").getBytes(UTF_8));
                unsent.clear();
            } else if (silentIntervals >= SILENT_INTERVALS_MAX) {
                send(ALIVE);
            }
        }

        private void send(byte[] piece) {
            CompletableFuture<byte[]> next = wanted;
            if (next != null) {
                wanted = null;
                silentIntervals = 0;
                next.complete(piece);
            }
        }
    }
}
