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
import dev.pharos.server.spi.cluster.PeerLiveness;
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
 * Redirects clients to other nodes: all of them, at a pace, while this node is not ready; and at
 * once a client without instances whose read it cannot answer, as it is catching up or has no
 * leader.
 *
 * <p>A {@code ConnectResetRequest} makes the client connect to the node that it names, or else to
 * the next one that the client knows. Meanwhile a refused request stays unanswered: the client
 * repeats it when it closes this connection. Clients identify the named server by its IP address
 * alone, so none is named where nodes share one. A refused request then gets an {@code
 * ErrorResponse} with the code 301 instead, which more SDKs obey. After any other {@code
 * ErrorResponse} a client stays, and repeats the request up to 20 times a second.
 *
 * <p>Some SDKs ignore a {@code ConnectResetRequest} (Python 3.2), or that and the code 301 (Rust
 * 0.8). Their connection is closed after a while, which makes them choose another server.
 *
 * <p>A client stays when no other reachable node could answer it, or when it keeps coming back:
 * then it knows no other server, or none that answers.
 *
 * <p>Thread: any.
 */
public final class Redirects implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Redirects.class);

    /** Error code: the connection is not registered. */
    private static final int RECONNECT = 301;

    /** Shorter than clients wait for a response. */
    private static final Duration LEAVING = Duration.ofSeconds(2);

    /** Long enough for a client to connect elsewhere and to close its connection itself. */
    private static final Duration IGNORED = Duration.ofSeconds(5);

    /** Time after a redirect in which a new connection of the same origin counts as a return. */
    private static final Duration RETURN = Duration.ofSeconds(10);

    /** A proxy, or a client that chooses at random, may lead back to this node a few times. */
    private static final int RETURNS_MAX = 8;

    /** Time after which a ready node tries again with a client that kept coming back. */
    private static final Duration RETURNS_EXPIRY = Duration.ofSeconds(30);

    private static final Duration STEP = Duration.ofMillis(250);

    /** Steps before the first client is moved, in which proxies see that the node is not ready. */
    private static final int NOTICE_STEPS = 8;

    /** Steps over which many clients are spread. */
    private static final int MOVE_STEPS = 40;

    private static final int STEP_CLIENTS_MIN = 5;
    private static final int REMEMBERED_MAX = 100_000;

    private final NodeRuntime runtime;
    private final ClusterView view;
    private final Readiness readiness;
    private final Map<Client, Stay> clients = new LinkedHashMap<>();

    /** Recent redirects by origin, each of which one new connection can continue. */
    private final Map<String, Deque<Redirect>> departures = new HashMap<>();

    private int remembered;
    private int unreadySteps;
    private int stepClients;
    private int turn;
    private final RepeatingTimer timer = new RepeatingTimer();

    /** A connected client. */
    interface Client {
        /** Returns a name that identifies the client over several connections. */
        String origin();

        /** Returns whether ephemeral instances end with its connection. */
        boolean hasInstances();

        /** Asks the client to reconnect; without a target it chooses one. */
        void reset(Optional<NodeAddress> target);

        /** Closes the connection, with a reason for the log. */
        void close(String reason);
    }

    /** State of one connection. Unit: nanoseconds of {@link NodeRuntime#nanos}. */
    private static final class Stay {
        private final long sinceNanos;
        private int returns;
        private Optional<Redirect> redirect = Optional.empty();

        Stay(long sinceNanos, int returns) {
            this.sinceNanos = sinceNanos;
            this.returns = returns;
        }
    }

    /**
     * One redirect of a client.
     *
     * @param isSent whether the client got a reset; otherwise the response has to redirect it
     * @param returns how often the client had come back before
     */
    record Redirect(boolean isSent, int returns, long atNanos) {}

    Redirects(NodeRuntime runtime, ClusterView view, Readiness readiness) {
        this.runtime = runtime;
        this.view = view;
        this.readiness = readiness;
    }

    /** Starts to watch the readiness; {@code onChange} is told whether the node is ready. */
    public void start(Consumer<Boolean> onChange) {
        timer.start(runtime, STEP, runtime.tasks(), () -> step(onChange));
    }

    @Override
    public void close() {
        timer.close();
    }

    /** Returns how far the move of all clients has come. */
    public synchronized MoveProgress progress() {
        boolean isDone =
                unreadySteps > NOTICE_STEPS
                        && clients.values().stream().allMatch(stay -> stay.returns >= RETURNS_MAX);
        return new MoveProgress(isDone, clients.size());
    }

    synchronized void connected(Client client) {
        Deque<Redirect> left = departures.get(client.origin());
        // The newest one: older ones are more likely of clients that have left for good.
        Redirect last = left == null ? null : left.pollLast();
        clients.put(client, new Stay(runtime.nanos(), last == null ? 0 : last.returns() + 1));
    }

    synchronized void disconnected(Client client) {
        clients.remove(client);
    }

    private void step(Consumer<Boolean> onChange) {
        boolean isReady = readiness.unreadyReason().isEmpty();
        // The view is read outside the lock, which event loops take too.
        List<Optional<NodeAddress>> targets = isReady ? List.of() : targets();
        if (step(isReady, targets)) {
            onChange.accept(isReady);
        }
    }

    /** Returns whether the readiness has changed. */
    private synchronized boolean step(boolean isReady, List<Optional<NodeAddress>> targets) {
        forgetDepartures();
        boolean wasReady = unreadySteps == 0;
        unreadySteps = isReady ? 0 : Math.min(unreadySteps, NOTICE_STEPS) + 1;
        if (wasReady && !isReady) {
            clients.values().forEach(stay -> stay.returns = 0);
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
        return wasReady != isReady;
    }

    private void forgetDepartures() {
        departures.values().forEach(all -> all.removeIf(one -> !isWithin(one.atNanos(), RETURN)));
        departures.values().removeIf(Deque::isEmpty);
        remembered = departures.values().stream().mapToInt(Deque::size).sum();
    }

    /** Wraps a handler of reads, so that clients are redirected when it cannot answer. */
    Answerer over(Answerer read) {
        return call -> {
            try {
                return read.answer(call).exceptionallyCompose(failure -> refuse(call, failure));
            } catch (FaultException failure) {
                return refuse(call, failure);
            }
        };
    }

    /** Answers a request that has failed, with a redirect if another node may do better. */
    CompletionStage<Payload> refuse(RpcCall call, Throwable failure) {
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
        if (!redirect.get().isSent()) {
            return CompletableFuture.failedStage(
                    new RequestRefusedException(
                            RECONNECT, call.client().message(staleReason.orElseThrow())));
        }
        CompletableFuture<Payload> late = new CompletableFuture<>();
        runtime.after(
                LEAVING, runtime.tasks(), () -> late.complete(RpcResponses.failed(call, failure)));
        return late;
    }

    /** Redirects a client whose request is refused, unless it should stay. */
    Optional<Redirect> redirect(Client client) {
        return redirect(client, targets());
    }

    /** All requests of a connection share one redirect: a client that got two would move twice. */
    private synchronized Optional<Redirect> redirect(
            Client client, List<Optional<NodeAddress>> targets) {
        Stay stay = clients.get(client);
        if (stay == null) {
            return Optional.empty();
        }
        if (stay.redirect.isPresent()) {
            return stay.redirect.filter(it -> isWithin(it.atNanos(), LEAVING));
        }
        boolean isReady = readiness.unreadyReason().isEmpty();
        if (isReady && !isWithin(stay.sinceNanos, RETURNS_EXPIRY)) {
            stay.returns = 0;
        }
        if (targets.isEmpty()
                || stay.returns >= RETURNS_MAX
                || (isReady && client.hasInstances())) {
            return Optional.empty();
        }
        Optional<NodeAddress> target = next(targets);
        // Only a reset makes the node keep the instances while their client moves.
        send(client, stay, target, target.isPresent() || client.hasInstances());
        return stay.redirect;
    }

    private void send(Client client, Stay stay, Optional<NodeAddress> target, boolean withReset) {
        Redirect redirect = new Redirect(withReset, stay.returns, runtime.nanos());
        stay.redirect = Optional.of(redirect);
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
            Stay stay = clients.get(client);
            if (stay == null) {
                return;
            }
            stay.redirect = Optional.empty();
        }
        boolean keepsInstances = redirect.isSent() && readiness.unreadyReason().isPresent();
        if ((keepsInstances || !client.hasInstances()) && !targets().isEmpty()) {
            client.close("it ignored a redirect to a node that can answer it");
        }
    }

    private Optional<NodeAddress> next(List<Optional<NodeAddress>> targets) {
        return targets.get(Math.floorMod(turn++, targets.size()));
    }

    /**
     * Returns the nodes that can take clients; an absent address lets the client choose. A removed
     * node hears nothing of the members, and any of them is better.
     */
    private List<Optional<NodeAddress>> targets() {
        if (readiness.removedReason().isPresent()) {
            return List.of(Optional.empty());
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
        return node.liveness() == PeerLiveness.UP
                && node.problem().isEmpty()
                && node.status()
                        .filter(
                                now ->
                                        now.role() == RaftRole.LEADER
                                                || now.role() == RaftRole.FOLLOWER)
                        .isPresent();
    }

    private static boolean hasOwnHost(Cluster cluster, NodeAddress address) {
        return cluster.nodes().stream()
                        .filter(node -> node.address().host().equals(address.host()))
                        .count()
                == 1;
    }

    private boolean isWithin(long sinceNanos, Duration time) {
        return runtime.nanos() - sinceNanos < time.toNanos();
    }
}
