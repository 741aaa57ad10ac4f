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
    /** How long the Nacos 3.3 client keeps trying one request, including all retries. */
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
     * Returns the {@link Claimant} for a lock request, which consists of the owner and a session.
     *
     * <p>Within a session, each owner must send one request at a time. Requests with an empty owner
     * may come from several threads at once, so each of them gets a new session.
     */
    synchronized Claimant claimant(String owner) {
        return new Claimant(
                owner,
                owner.isEmpty()
                        ? new Session(connection, ++ownerlessRequests, session.since())
                        : session);
    }

    /**
     * Returns whether the current session began more than {@link #TIMEOUT} ago. If so, the client
     * no longer retries any request from an earlier session.
     */
    synchronized boolean isSettled() {
        return runtime.steadyMillis() - sessionStartMillis > TIMEOUT.toMillis();
    }

    /**
     * Sends a request that acquires or releases a reentrant lock.
     *
     * <p>Both the client and the server count how many times the owner has acquired the lock. If a
     * response is lost or late, the two counts may differ. In that case this method starts a new
     * {@link Session}, which tells the server that its count may be wrong.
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
        // A lock owner is one thread, so it waits for one response at a time. A second request
        // therefore means that the owner has given up on the first response.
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
