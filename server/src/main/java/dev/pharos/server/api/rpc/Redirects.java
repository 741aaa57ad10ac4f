package dev.pharos.server.api.rpc;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RequestRefusedException;
import dev.pharos.server.api.rpc.RpcCall.Answerer;
import dev.pharos.server.spi.ClusterView;
import dev.pharos.server.spi.ClusterView.Cluster;
import dev.pharos.server.spi.ClusterView.Node;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Redirects clients to another node when this one cannot answer their reads, because it is catching
 * up or has no leader.
 *
 * <p>A {@code ConnectResetRequest} that names a node makes the client connect there. Meanwhile the
 * refused request stays unanswered: the client repeats it when it closes this connection. Clients
 * identify the named server by its IP address alone. So where nodes share one, they get an {@code
 * ErrorResponse} with the code 301 instead, after which they choose a server at random. After any
 * other {@code ErrorResponse} a client stays, and repeats the request up to 20 times a second.
 *
 * <p>Some SDKs ignore a {@code ConnectResetRequest} (Python 3.2), or that and the code 301 (Rust
 * 0.8). Their connection is closed after a while, which makes them choose another server.
 *
 * <p>A client is not redirected, but refused in the response type of its request, when
 *
 * <ul>
 *   <li>no other reachable node could answer it;
 *   <li>it has instances here, which would disappear until it registers them again;
 *   <li>it keeps coming back: then it knows no other server, or none that answers.
 * </ul>
 *
 * <p>Thread: any.
 */
final class Redirects {
    /** Error code: the connection is not registered. */
    private static final int RECONNECT = 301;

    /** Shorter than clients wait for a response. */
    private static final Duration LEAVING = Duration.ofSeconds(2);

    /** Long enough for a client to connect elsewhere and to close its connection itself. */
    private static final Duration IGNORED = Duration.ofSeconds(5);

    /** A client that chooses at random may return to this node a few times. */
    private static final int SENT_MAX = 5;

    private static final Duration SENT_EXPIRY = Duration.ofSeconds(30);
    private static final int REMEMBERED_MAX = 10_000;

    private final NodeRuntime runtime;
    private final ClusterView view;
    private final Map<String, Sent> sent = new ConcurrentHashMap<>();

    /** A connected client. */
    interface Client {
        /** Returns a name that identifies the client over several connections. */
        String origin();

        /** Returns whether ephemeral instances end with its connection. */
        boolean hasInstances();

        Optional<Redirect> redirect();

        /** Redirects the client; without a target, the response to its request does that. */
        void startRedirect(Redirect redirect);

        boolean isClosed();

        /** Closes the connection, with a reason for the log. */
        void close(String reason);
    }

    /**
     * Number of redirects of a client since a time. Unit: nanoseconds of {@link NodeRuntime#nanos}.
     */
    private record Sent(int times, long sinceNanos) {}

    /**
     * Destination of a client.
     *
     * @param target absent when the client chooses
     */
    record Redirect(Optional<NodeAddress> target, long atNanos) {}

    Redirects(NodeRuntime runtime, ClusterView view) {
        this.runtime = runtime;
        this.view = view;
    }

    /** Wraps a handler of reads, so that clients are redirected when it cannot answer. */
    Answerer over(Answerer read) {
        return call -> {
            try {
                return read.answer(call).exceptionallyCompose(failure -> refused(call, failure));
            } catch (FaultException failure) {
                return refused(call, failure);
            }
        };
    }

    private CompletionStage<Payload> refused(RpcCall call, Throwable failure) {
        Optional<Fault> staleReason =
                StageFailures.fault(failure)
                        .filter(
                                fault ->
                                        fault instanceof Fault.NoLeader
                                                || fault instanceof Fault.Unavailable);
        Optional<Redirect> redirect = staleReason.flatMap(_ -> redirect(call.client()));
        if (redirect.isEmpty()) {
            return CompletableFuture.completedStage(RpcResponses.failed(call, failure));
        }
        if (redirect.get().target().isEmpty()) {
            return CompletableFuture.failedStage(
                    new RequestRefusedException(RECONNECT, staleReason.orElseThrow().message()));
        }
        CompletableFuture<Payload> late = new CompletableFuture<>();
        runtime.after(
                LEAVING, runtime.tasks(), () -> late.complete(RpcResponses.failed(call, failure)));
        return late;
    }

    /** All requests of a connection share one redirect: a client that got two would move twice. */
    Optional<Redirect> redirect(Client client) {
        Optional<Redirect> before = client.redirect();
        if (before.isPresent()) {
            return before.filter(it -> runtime.nanos() - it.atNanos() < LEAVING.toNanos());
        }
        Optional<Redirect> made =
                client.hasInstances() ? Optional.empty() : redirect(client.origin());
        if (made.isPresent()) {
            client.startRedirect(made.get());
            runtime.after(IGNORED, runtime.tasks(), () -> closeIfIgnored(client));
        }
        return made;
    }

    private void closeIfIgnored(Client client) {
        if (!client.isClosed()
                && !client.hasInstances()
                && view.now().findAnswering().isPresent()) {
            client.close("it ignored a redirect to a node that can answer it");
        }
    }

    /** Returns the redirect for a client of this origin that has no instances here. */
    Optional<Redirect> redirect(String origin) {
        Cluster cluster = view.now();
        Optional<Node> other = cluster.findAnswering();
        if (other.isEmpty() || !mayLeave(origin)) {
            return Optional.empty();
        }
        NodeAddress address = other.get().address();
        long sharing =
                cluster.nodes().stream()
                        .filter(node -> node.address().host().equals(address.host()))
                        .count();
        Optional<NodeAddress> target = sharing == 1 ? Optional.of(address) : Optional.empty();
        return Optional.of(new Redirect(target, runtime.nanos()));
    }

    private boolean mayLeave(String origin) {
        long now = runtime.nanos();
        if (sent.size() >= REMEMBERED_MAX) {
            sent.values().removeIf(it -> now - it.sinceNanos() >= SENT_EXPIRY.toNanos());
        }
        if (sent.size() >= REMEMBERED_MAX) {
            return false;
        }
        Sent all =
                sent.merge(
                        origin,
                        new Sent(1, now),
                        (before, first) ->
                                now - before.sinceNanos() < SENT_EXPIRY.toNanos()
                                        ? new Sent(before.times() + 1, before.sinceNanos())
                                        : first);
        return all.times() <= SENT_MAX;
    }
}
