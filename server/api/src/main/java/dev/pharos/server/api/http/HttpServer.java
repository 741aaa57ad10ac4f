package dev.pharos.server.api.http;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.api.net.LargeWrites;
import dev.pharos.server.api.net.TcpListener;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.tls.TlsPort;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An HTTP/1.1 server that passes each call to the matching route of a {@link Router}. */
public final class HttpServer implements AutoCloseable {
    private static final long CHECK_MIN_MILLIS = 10;
    private static final long CHECK_MAX_MILLIS = 1000;

    /**
     * How long the connections that are idle stay open after {@link #setKeepsAlive} has turned
     * keep-alive off. They are not closed immediately, because a client may have just sent a
     * request, which would then fail.
     */
    private static final Duration LAST_REQUEST = Duration.ofSeconds(1);

    private final EventLoops loops;
    final HttpConnection.HttpContext parts;
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(
                    Thread.ofVirtual().name("pharos-http-", 0).factory());
    private volatile @Nullable TcpListener listener;
    private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

    /**
     * Creates a server that does not listen yet.
     *
     * @param loops the event loops, which this server does not shut down
     */
    public HttpServer(
            EventLoops loops,
            HttpLimits limits,
            Router router,
            AllowedOrigins origins,
            AccessListener accesses) {
        this.loops = loops;

        this.parts =
                new HttpConnection.HttpContext(
                        limits,
                        new RequestExecutor(router, origins, limits.counts(), threads),
                        accesses,
                        ConcurrentHashMap.newKeySet(),
                        HttpConnection.Memory.of(limits.sizes()),
                        new AtomicBoolean(),
                        new AtomicBoolean(true),
                        new LargeWrites());
    }

    /**
     * Starts to listen, and returns the port. Call this only once.
     *
     * @param key the name of the setting for the port, which appears in the error message if the
     *     port is in use
     * @param tls the TLS support of the port, or empty to serve only plain HTTP
     */
    public int start(InetSocketAddress address, Object key, Optional<TlsPort> tls)
            throws IOException {
        TcpListener bound = TcpListener.bind(loops, address, key, channel -> accept(channel, tls));
        listener = bound;

        return bound.port();
    }

    /** Returns the number of long polls that are waiting. */
    public int parked() {
        return parts.executor().parked();
    }

    /**
     * Sets whether connections stay open after a response.
     *
     * <p>Turning keep-alive off also ends waiting long polls and idle connections. Clients and
     * proxies then reconnect, and may choose another node. New requests are still served.
     */
    public void setKeepsAlive(boolean isOn) {
        parts.keepsAlive().set(isOn && !parts.draining().get());
        if (!isOn) {
            parts.connections().forEach(one -> one.onLoop(it -> it.release(LAST_REQUEST)));
        }
    }

    /**
     * Stops accepting connections, and waits for the calls in progress to finish. Closes the
     * remaining connections after the timeout. This method blocks, so do not call it on an event
     * loop.
     */
    public void drain(Duration timeout) {
        TcpListener bound = listener;
        if (bound != null) {
            bound.close();
        }
        parts.draining().set(true);
        parts.keepsAlive().set(false);
        parts.connections().forEach(connection -> connection.onLoop(HttpConnection::drain));
        awaitClosed(timeout);
        parts.connections().forEach(HttpConnection::close);
        awaitClosed(Duration.ofSeconds(1));

        threads.shutdownNow();
    }

    /** Closes the server like {@link #drain}, but does not wait for the calls in progress. */
    @Override
    public void close() {
        drain(Duration.ZERO);
    }

    /**
     * Ends connections that hold about this many bytes, idle connections first. Returns the bytes
     * that they hold.
     */
    public long evict(long bytes) {
        Deque<HttpConnection> candidates = new ArrayDeque<>();
        for (HttpConnection connection : parts.connections()) {
            if (connection.isIdleOrEvicted()) {
                candidates.addFirst(connection);
            } else {
                candidates.addLast(connection);
            }
        }
        long freed = 0;
        while (freed < bytes && !candidates.isEmpty()) {
            freed += candidates.removeFirst().evict();
        }
        return freed;
    }

    public BufferBudget connectionBudget() {
        return parts.memory().connections();
    }

    /** Returns the memory limits for requests and responses. */
    public List<BufferBudget> messageBudgets() {
        HttpConnection.Memory memory = parts.memory();
        return List.of(memory.requests(), memory.responses(), memory.shared().budget());
    }

    /** Schedules the next check of the timeouts. A port without connections needs no checks. */
    private void scheduleCheck(EventLoop loop) {
        if (isCheckScheduled.compareAndSet(false, true)) {
            var _ = loop.schedule(() -> expireOverdue(loop), checkMillis(), MILLISECONDS);
        }
    }

    private void expireOverdue(EventLoop loop) {
        isCheckScheduled.set(false);
        if (!parts.connections().isEmpty()) {
            scheduleCheck(loop);
        }
        long now = loops.group().ticker().nanoTime();
        for (HttpConnection connection : parts.connections()) {
            if (connection.isOverdue(now)) {
                connection.onLoop(HttpConnection::expire);
            }
        }
    }

    private void awaitClosed(Duration timeout) {
        long until = System.nanoTime() + timeout.toNanos();
        while (!parts.connections().isEmpty() && System.nanoTime() - until < 0) {
            LockSupport.parkNanos(MILLISECONDS.toNanos(CHECK_MIN_MILLIS));
        }
    }

    private long checkMillis() {
        HttpLimits.Timeouts timeouts = parts.limits().timeouts();
        return Stream.of(timeouts.idle(), timeouts.request(), timeouts.write(), timeouts.linger())
                .mapToLong(Duration::toMillis)
                .map(millis -> Math.clamp(millis / 4, CHECK_MIN_MILLIS, CHECK_MAX_MILLIS))
                .min()
                .orElse(CHECK_MAX_MILLIS);
    }

    private void accept(Channel channel, Optional<TlsPort> tls) {
        if (tls.isPresent()) {
            // Avoids ifPresent with a lambda, because the lambda would load the TLS classes even
            // when TLS is off.
            tls.get().accept(channel);
        }
        HttpConnection.open(parts, channel);
        scheduleCheck(channel.eventLoop());
    }
}
