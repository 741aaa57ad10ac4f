package dev.pharos.server.service.lock;

import dev.pharos.core.lock.Claimant;
import dev.pharos.core.lock.Claimant.Session;
import dev.pharos.core.lock.LockName;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The lock state of one client connection. It divides the connection's requests into {@link
 * Session}s. The class is thread-safe.
 */
public final class LockClient {
    /** The time for which the Nacos 3.3 client waits for a response and retries its request. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** A response that takes this long may reach the client after its timeout. */
    private static final Duration SLOW = Duration.ofSeconds(10);

    private final NodeRuntime runtime;
    private final LongSupplier lastNumber;
    private final BiConsumer<LockName, String> notifier;
    private final long connection;
    private final Set<Request> pending = new HashSet<>();
    private Session session;
    private long sessionStartMillis;
    private long ownerlessRequests;
    private volatile boolean closed;

    private record Request(LockName name, String owner) {}

    LockClient(
            NodeRuntime runtime, LongSupplier lastNumber, BiConsumer<LockName, String> notifier) {
        this.runtime = runtime;
        this.lastNumber = lastNumber;
        this.notifier = notifier;
        this.connection = runtime.random().nextLong();
        this.session = new Session(connection, 0, lastNumber.getAsLong());
        this.sessionStartMillis = runtime.steadyMillis();
    }

    long connection() {
        return connection;
    }

    /**
     * Returns the claimant for a request. A request without an owner gets its own session, because
     * the client's threads cannot be distinguished.
     */
    synchronized Claimant claimant(String owner) {
        return new Claimant(
                owner,
                owner.isEmpty()
                        ? new Session(connection, ++ownerlessRequests, session.since())
                        : session);
    }

    /**
     * Returns whether the session is so old that the client can no longer be retrying a request
     * from an earlier session.
     */
    synchronized boolean isSettled() {
        return runtime.steadyMillis() - sessionStartMillis > TIMEOUT.toMillis();
    }

    /**
     * Sends a request that changes how many times an owner holds a lock. If the client might not
     * receive the outcome, a new session starts, because the client's count may then differ from
     * the server's count.
     */
    <T> CompletionStage<T> counted(
            LockName name, String owner, Function<Claimant, CompletionStage<T>> send) {
        if (owner.isEmpty()) {
            return send.apply(claimant(owner));
        }
        Request request = new Request(name, owner);
        long startMillis = runtime.steadyMillis();
        return send.apply(begin(request))
                .whenComplete(
                        (_, failure) -> {
                            long tookMillis = runtime.steadyMillis() - startMillis;
                            end(request, failure == null && tookMillis < SLOW.toMillis());
                        });
    }

    private synchronized Claimant begin(Request request) {
        // An owner is a single thread, so a second request means that it has abandoned the first.
        if (!pending.add(request)) {
            nextSession();
        }
        return claimant(request.owner());
    }

    private synchronized void end(Request request, boolean isOutcomeKnown) {
        pending.remove(request);
        if (!isOutcomeKnown) {
            nextSession();
        }
    }

    private void nextSession() {
        session = new Session(connection, session.epoch() + 1, lastNumber.getAsLong());
        sessionStartMillis = runtime.steadyMillis();
    }

    void notifyTurn(LockName name, String owner) {
        notifier.accept(name, owner);
    }

    void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }
}
