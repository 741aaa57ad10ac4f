package dev.pharos.server.api.rpc;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RequestRefusedException;
import dev.pharos.server.api.rpc.RpcCall.Answerer;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Readiness;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.Maintenance.MoveProgress;
import dev.pharos.server.spi.cluster.RaftRole;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Redirects gRPC clients to other nodes. Thread-safe.
 *
 * <p>There are two reasons for a redirect. First, while this node is not ready or is cut off, it
 * gradually redirects all clients. Second, when a read fails because this node is catching up or
 * has no leader, the node immediately redirects the client that sent the read. As long as the node
 * is ready, a failed read does not redirect clients that have ephemeral instances.
 *
 * <p>The usual way to redirect is a {@code ConnectResetRequest}. The client connects to the node
 * that this message names, or to the next node in its own list if the message names no node. This
 * node delays its answer to the failed read, because a client repeats unanswered requests on its
 * new connection.
 *
 * <p>Clients look only at the IP address of the named node, not at its port. So this node cannot
 * name a node that shares its IP address with another node. In that case, it answers the failed
 * read with an {@code ErrorResponse} that has the code 301. That code makes a client reconnect, and
 * more SDKs obey it than obey a {@code ConnectResetRequest}. With any other code, the client would
 * stay and retry up to 20 times a second.
 *
 * <p>The Python SDK 3.2 ignores a {@code ConnectResetRequest}. The Rust SDK 0.8 ignores both that
 * message and the code 301. This node closes their connections after a while, so that they choose
 * another server.
 *
 * <p>A client is not redirected if this node knows that no other node could answer it. A client
 * that keeps reconnecting to this node is not redirected either, because it evidently knows no
 * other working server.
 *
 * <p>A node that is cut off cannot know whether other nodes work, so it lets the clients try. It
 * stops when nearly all of them come back.
 */
public final class Redirects implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Redirects.class);

    /**
     * Nacos' error code for "connection is not registered". A client that receives it reconnects.
     */
    private static final int RECONNECT = 301;

    /**
     * How long this node delays its error response to a client that is being redirected. The delay
     * is shorter than the clients' request timeout.
     */
    private static final Duration LEAVING = Duration.ofSeconds(2);

    /**
     * If a redirected client is still connected after this time, this node may disconnect it. The
     * client has either ignored the redirect, or is still looking for a node that answers.
     */
    private static final Duration IGNORED = Duration.ofSeconds(5);

    /**
     * How long this node remembers a redirect. If the client reconnects to this node within this
     * time, the redirect has failed and counts towards {@link #RETURNS_MAX}.
     */
    private static final Duration RETURN = Duration.ofSeconds(10);

    /**
     * Replaces {@link #RETURN} while this node is cut off. A client then waits for a timeout at
     * each silent node before it comes back.
     */
    private static final Duration SLOW_RETURN = Duration.ofSeconds(45);

    /**
     * How often a redirected client may reconnect to this node before the node stops redirecting
     * it. Several attempts are needed, because a proxy or the client's random choice may select
     * this node again.
     */
    private static final int RETURNS_MAX = 8;

    /**
     * After a client has been connected for this long, its count of failed redirects is reset to 0,
     * so that it can be redirected again. The count is reset only while this node is ready.
     */
    private static final Duration RETURNS_EXPIRY = Duration.ofSeconds(30);

    private static final Duration STEP = Duration.ofMillis(250);

    /**
     * The number of timer ticks between this node becoming unready and the first redirect. The
     * delay lets proxies detect that the node is not ready.
     */
    private static final int NOTICE_STEPS = 8;

    /** When there are many clients, their redirects are spread over this many timer ticks. */
    private static final int MOVE_STEPS = 40;

    private static final int STEP_CLIENTS_MIN = 5;
    private static final int REMEMBERED_MAX = 100_000;

    /**
     * After this time, a node that is cut off tries again, because other nodes may have recovered.
     */
    private static final Duration FUTILE_EXPIRY = Duration.ofMinutes(2);

    private final NodeRuntime runtime;
    private final ClusterView view;
    private final Readiness readiness;
    private final Map<Client, ClientState> clients = new LinkedHashMap<>();

    /**
     * The recent redirects, keyed by {@link Client#origin}. They are used to recognize a redirected
     * client that reconnects to this node.
     */
    private final Map<String, Deque<Redirect>> departures = new HashMap<>();

    private int remembered;
    private int unreadySteps;
    private int stepClients;
    private int turn;

    /** The outcomes of the redirects since {@link #countedSinceNanos}. */
    private RedirectOutcomes outcomes = new RedirectOutcomes();

    private long countedSinceNanos;
    private final RepeatingTimer timer = new RepeatingTimer();

    /** A connected client. */
    interface Client {
        /** Returns a name for the client that stays the same when it reconnects. */
        String origin();

        /** Returns whether the client may have ephemeral instances. */
        boolean hasInstances();

        /**
         * Returns whether the client has sent any request on this connection, apart from health
         * checks.
         */
        boolean isUsed();

        /**
         * Asks the client to reconnect. If the target is empty, the client chooses a node itself.
         */
        void reset(Optional<NodeAddress> target);

        /** Closes the connection, with a reason for the log. */
        void close(String reason);
    }

    /** The redirect state of one connection. Times are values of {@link NodeRuntime#nanos}. */
    private static final class ClientState {
        private final long sinceNanos;
        private int returns;
        private boolean wasRedirected;
        private Optional<Redirect> redirect = Optional.empty();

        ClientState(long sinceNanos, int returns) {
            this.sinceNanos = sinceNanos;
            this.returns = returns;
        }
    }

    /**
     * One redirect of a client.
     *
     * @param isSent true if a {@code ConnectResetRequest} was sent. If false, the caller must
     *     redirect the client by answering with the error code 301.
     * @param returns how many redirects of this client have already failed, because the client came
     *     back to this node
     */
    record Redirect(boolean isSent, int returns, long atNanos) {}

    Redirects(NodeRuntime runtime, ClusterView view, Readiness readiness) {
        this.runtime = runtime;
        this.view = view;
        this.readiness = readiness;
    }

    /**
     * Starts to watch whether the node is ready and is not cut off. Whenever that changes, {@code
     * onChange} receives the new value.
     */
    public void start(Consumer<Boolean> onChange) {
        timer.start(runtime, STEP, runtime.tasks(), () -> step(onChange));
    }

    @Override
    public void close() {
        timer.close();
    }

    /**
     * Returns whether this node has finished redirecting its clients to other nodes, and how many
     * clients are still connected.
     */
    public synchronized MoveProgress progress() {
        boolean isDone =
                unreadySteps > NOTICE_STEPS
                        && clients.values().stream()
                                .allMatch(state -> state.returns >= RETURNS_MAX);
        return new MoveProgress(isDone, clients.size());
    }

    synchronized void connected(Client client) {
        Deque<Redirect> left = departures.get(client.origin());
        // Check whether this client was redirected recently and has come back. If several clients
        // with the same origin were redirected, assume that it is the most recent one.
        Redirect last = left == null ? null : left.pollLast();
        if (last != null) {
            outcomes.returned(last.returns());
        }
        clients.put(
                client, new ClientState(runtime.nanos(), last == null ? 0 : last.returns() + 1));
    }

    synchronized void disconnected(Client client) {
        ClientState state = clients.remove(client);
        if (state != null && state.wasRedirected) {
            outcomes.departed(state.returns);
        }
    }

    private boolean keepsClients() {
        return readiness.unreadyReason().isEmpty() && !readiness.isCutOff();
    }

    private synchronized boolean areRedirectsFutile() {
        return outcomes.areFutile();
    }

    private void step(Consumer<Boolean> onChange) {
        boolean isKeeping = keepsClients();
        // Reads the state of the cluster outside the lock of this object. Event loops need that
        // lock too, and must not wait while the state is read.
        List<Optional<NodeAddress>> targets = isKeeping ? List.of() : targets();
        forgetDepartures(!isKeeping && readiness.isCutOff() ? SLOW_RETURN : RETURN);
        if (step(isKeeping, targets)) {
            onChange.accept(isKeeping);
        }
    }

    /**
     * Redirects the next few clients unless the node keeps its clients. Returns whether that state
     * has changed.
     */
    private synchronized boolean step(boolean isKeeping, List<Optional<NodeAddress>> targets) {
        boolean wasKeeping = unreadySteps == 0;
        unreadySteps = isKeeping ? 0 : Math.min(unreadySteps, NOTICE_STEPS) + 1;
        if (wasKeeping || !isWithin(countedSinceNanos, FUTILE_EXPIRY)) {
            outcomes = new RedirectOutcomes();
            countedSinceNanos = runtime.nanos();
        }
        if (wasKeeping && !isKeeping) {
            clients.values().forEach(state -> state.returns = 0);

            stepClients = Math.max(STEP_CLIENTS_MIN, Math.ceilDiv(clients.size(), MOVE_STEPS));
            LOG.info("moving clients={} to other nodes", clients.size());
        }
        if (unreadySteps > NOTICE_STEPS && !targets.isEmpty()) {
            clients.entrySet().stream()
                    .filter(one -> one.getValue().redirect.isEmpty())
                    .filter(one -> one.getValue().returns < RETURNS_MAX)
                    .limit(stepClients)
                    .toList()
                    .forEach(one -> send(one.getKey(), one.getValue(), next(targets), true));
        }
        return wasKeeping != isKeeping;
    }

    private synchronized void forgetDepartures(Duration age) {
        if (remembered == 0) {
            return;
        }
        departures.values().forEach(all -> all.removeIf(one -> !isWithin(one.atNanos(), age)));
        departures.values().removeIf(Deque::isEmpty);
        remembered = departures.values().stream().mapToInt(Deque::size).sum();
    }

    /** Wraps a handler for reads, so that the client is redirected if this node cannot answer. */
    Answerer over(Answerer read) {
        return call -> {
            try {
                return read.answer(call).exceptionallyCompose(failure -> refuse(call, failure));
            } catch (FaultException failure) {
                return refuse(call, failure);
            }
        };
    }

    /**
     * Answers a failed request. Redirects the client if another node may be able to answer the
     * request.
     */
    CompletionStage<Payload> refuse(RpcCall call, Throwable failure) {
        Fault fault = StageFailures.fault(failure).orElse(null);
        boolean isStale = fault instanceof Fault.NoLeader || fault instanceof Fault.Unavailable;
        Optional<Redirect> redirect = isStale ? redirect(call.client()) : Optional.empty();
        if (fault == null || redirect.isEmpty()) {
            return CompletableFuture.completedStage(RpcResponses.failed(call, failure));
        }
        if (!redirect.get().isSent()) {
            return CompletableFuture.failedStage(
                    new RequestRefusedException(RECONNECT, call.client().message(fault)));
        }
        CompletableFuture<Payload> late = new CompletableFuture<>();
        runtime.after(
                LEAVING, runtime.tasks(), () -> late.complete(RpcResponses.failed(call, failure)));
        return late;
    }

    /**
     * Redirects a client whose request was refused. The result is empty if the client should stay.
     */
    Optional<Redirect> redirect(Client client) {
        return redirect(client, targets());
    }

    /**
     * Starts a redirect, or returns the client's current redirect if there is one. A second
     * redirect would make the client reconnect twice.
     */
    private synchronized Optional<Redirect> redirect(
            Client client, List<Optional<NodeAddress>> targets) {
        ClientState state = clients.get(client);
        if (state == null) {
            return Optional.empty();
        }
        if (state.redirect.isPresent()) {
            return state.redirect.filter(it -> isWithin(it.atNanos(), LEAVING));
        }
        boolean isReady = readiness.unreadyReason().isEmpty();
        if (isReady && !isWithin(state.sinceNanos, RETURNS_EXPIRY)) {
            state.returns = 0;
        }
        if (targets.isEmpty()
                || state.returns >= RETURNS_MAX
                || (isReady && client.hasInstances())) {
            return Optional.empty();
        }
        Optional<NodeAddress> target = next(targets);
        // Always use a ConnectResetRequest for a client with ephemeral instances, so that this node
        // keeps the instances while the client reconnects. With the error code 301, they would be
        // removed as soon as the connection ends.
        send(client, state, target, target.isPresent() || client.hasInstances());
        return state.redirect;
    }

    private void send(
            Client client, ClientState state, Optional<NodeAddress> target, boolean withReset) {
        Redirect redirect = new Redirect(withReset, state.returns, runtime.nanos());
        state.redirect = Optional.of(redirect);
        state.wasRedirected = true;
        if (remembered++ < REMEMBERED_MAX) {
            departures.computeIfAbsent(client.origin(), _ -> new ArrayDeque<>()).add(redirect);
        }
        if (withReset) {
            client.reset(target);
        }
        runtime.after(IGNORED, runtime.tasks(), () -> closeIfIgnored(client, redirect));
    }

    private void closeIfIgnored(Client client, Redirect redirect) {
        synchronized (this) {
            ClientState state = clients.get(client);
            if (state == null) {
                return;
            }
            state.redirect = Optional.empty();
        }
        // Closes an unused connection only if this node is not ready and is not cut off. The Python
        // SDK may have abandoned the connection. If such a connection ends with an error, the SDK
        // also drops its working connection, and loses its instances.
        if (!client.isUsed() && (readiness.isCutOff() || keepsClients())) {
            return;
        }
        boolean keepsInstances = redirect.isSent() && !keepsClients();
        if ((keepsInstances || !client.hasInstances()) && !targets().isEmpty()) {
            client.close("the client ignored a redirect to another node");
        }
    }

    private Optional<NodeAddress> next(List<Optional<NodeAddress>> targets) {
        return targets.get(Math.floorMod(turn++, targets.size()));
    }

    /**
     * Returns the nodes to which clients can be redirected. An empty element means that the client
     * must choose a node itself.
     *
     * <p>If this node was removed from the cluster, it always lets the client choose, because it no
     * longer knows which nodes are working.
     */
    private List<Optional<NodeAddress>> targets() {
        if (readiness.removedReason().isPresent()) {
            return List.of(Optional.empty());
        }
        if (readiness.isCutOff()) {
            return areRedirectsFutile() ? List.of() : List.of(Optional.empty());
        }
        Cluster cluster = view.now();
        if (cluster.findAnswering().isEmpty()) {
            return List.of();
        }
        return cluster.nodes().stream()
                .filter(node -> !node.equals(cluster.ownNode()) && canServe(node))
                .map(node -> Optional.of(node.address()).filter(at -> hasOwnHost(cluster, at)))
                .toList();
    }

    private static boolean canServe(Node node) {
        return node.isFit(RaftRole.LEADER) || node.isFit(RaftRole.FOLLOWER);
    }

    private static boolean hasOwnHost(Cluster cluster, NodeAddress address) {
        return cluster.nodes().stream().filter(node -> node.address().hasHostOf(address)).count()
                == 1;
    }

    private boolean isWithin(long sinceNanos, Duration time) {
        return runtime.nanos() - sinceNanos < time.toNanos();
    }
}
