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
 * The lock state of one client connection. The connection's requests are grouped into {@link
 * Session}s, and a new session starts whenever the client may have missed a response. The class is
 * thread-safe.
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
     * Returns the identity under which a lock request is made. A session assumes that each owner is
     * one thread, which sends one request at a time. Requests without an owner may come from any
     * thread of the client, so each of them gets its own session.
     */
    synchronized Claimant claimant(String owner) {
        return new Claimant(
                owner,
                owner.isEmpty()
                        ? new Session(connection, ++ownerlessRequests, session.since())
                        : session);
    }

    /**
     * Returns whether the current session is older than the client's timeout. After that time, the
     * client has stopped retrying all requests from earlier sessions.
     */
    synchronized boolean isSettled() {
        return runtime.steadyMillis() - sessionStartMillis > TIMEOUT.toMillis();
    }

    /**
     * Sends a request that acquires or releases a reentrant lock. The client and the server each
     * keep a hold count for the owner. If the client may have missed the response, the two counts
     * may differ. This method then starts a new session, which tells the state machine not to rely
     * on its count.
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
        // The owner of a lock is a single thread. If it sends a second request while its first
        // request is pending, it has stopped waiting for the first response.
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
