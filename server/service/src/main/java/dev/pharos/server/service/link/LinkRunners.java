package dev.pharos.server.service.link;

import dev.pharos.core.link.Link;
import dev.pharos.core.link.LinkCommand;
import dev.pharos.core.link.LinkView;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.service.link.side.LinkSession;
import dev.pharos.server.service.link.side.Pace;
import dev.pharos.server.service.link.side.ThisSide;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.link.LinkControl;
import dev.pharos.server.spi.link.LinkStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the links on this node. Thread-safe.
 *
 * <p>The leader runs all links. A former leader keeps running a link until the new leader has
 * written all copies, so the other side loses nothing when the leadership moves. If the cluster has
 * no leader, the first reachable node runs the links, because service discovery works without a
 * leader.
 */
public final class LinkRunners implements LinkControl, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LinkRunners.class);
    private static final Duration STEP = Duration.ofMillis(250);

    /**
     * After more than this many timer ticks without a leader (about three seconds), the first
     * reachable node runs the links. Counting ticks ignores the time in which this node was paused.
     */
    private static final int LEADERLESS_TICKS = 12;

    private static final long ADOPTION_MILLIS = 3_000;
    private static final int LASTING_CHECKS = 3;

    private final ThisSide here;
    private final ClusterView view;
    private final Findings findings;
    private final Map<String, LinkRunner> runners = new ConcurrentHashMap<>();
    private final Set<String> recording = ConcurrentHashMap.newKeySet();
    private final RepeatingTimer timer = new RepeatingTimer();
    private @Nullable FindingWatch watch;
    private long leaderlessTicks;
    private long followingSinceMillis;
    private volatile boolean leads;

    public LinkRunners(ThisSide here, ClusterView view, Findings findings) {
        this.here = here;

        this.view = view;
        this.findings = findings;
    }

    public void start() {
        here.naming().setChangeListener(this::changedHere);
        here.log().machine().setListener((_, _) -> here.runtime().tasks().execute(this::wake));
        wake();
    }

    private void changedHere(ServiceName service) {
        runners.values().forEach(runner -> runner.instances().changedHere(service));
    }

    /**
     * Starts the timers when the first link exists, so that a cluster without links spends no time
     * on them.
     */
    private synchronized void wake() {
        List<Link> links = here.log().links();
        if (watch == null && !timer.isClosed() && !links.isEmpty()) {
            NodeRuntime runtime = here.runtime();
            if (!view.isLeading()) {
                runtime.tasks().execute(() -> warmUp(links.getFirst()));
            }
            timer.startNow(runtime, STEP, () -> step(1));

            watch = FindingWatch.start(runtime, findings, LASTING_CHECKS, this::currentFindings);
        }
    }

    private List<Findings.Finding> currentFindings() {
        return responsible().stream().flatMap(one -> LinkFindings.of(one).stream()).toList();
    }

    /**
     * Returns whether this node runs a link. Stopping the node would then remove copies from the
     * other side.
     */
    public boolean isRunning() {
        return !runners.isEmpty();
    }

    /**
     * Returns the status of each link by name, or nothing if another node is responsible for the
     * links.
     */
    public Map<String, LinkStatus> statuses() {
        Map<String, LinkStatus> all = new TreeMap<>();
        responsible().forEach(one -> all.put(one.link().name(), one.status(address(), false)));
        return all;
    }

    private List<LinkRunner> responsible() {
        return isRunning() && runningNode().equals(view.now().self())
                ? List.copyOf(runners.values())
                : List.of();
    }

    private String address() {
        return view.now().ownNode().address().toString();
    }

    /** Starts, updates and stops runners. {@code ticks} is 1 for the timer, and 0 for requests. */
    private synchronized void step(int ticks) {
        if (timer.isClosed() || (here.log().entries().isEmpty() && runners.isEmpty())) {
            return;
        }
        ClusterView.Cluster cluster = view.now();
        leads = cluster.isLeading();
        leaderlessTicks = leads || cluster.leader().isPresent() ? 0 : leaderlessTicks + ticks;
        if (leads || cluster.leader().isEmpty()) {
            followingSinceMillis = here.runtime().steadyMillis();
        }
        runners.values().removeIf(runner -> updateOrClose(runner, cluster));

        boolean standsIn =
                leaderlessTicks > LEADERLESS_TICKS
                        && firstReachable(cluster).equals(cluster.self());
        // While this node replays its log, its links and instances may be outdated.
        if ((leads || standsIn) && !here.log().machine().isUnreadable()) {
            here.log().links().stream()
                    .filter(link -> !runners.containsKey(link.name()))
                    .forEach(this::run);
        }
    }

    /** Returns whether the runner was closed. */
    private boolean updateOrClose(LinkRunner runner, ClusterView.Cluster cluster) {
        Link link = runner.link();
        var entry = here.log().find(link.name()).filter(one -> one.link().id().equals(link.id()));
        if (entry.isEmpty() || isReplaced(runner, entry.get(), cluster)) {
            runner.close();
            return true;
        }
        runner.update(entry.get().link());
        recordTakeOver(runner, entry.get(), cluster);
        return false;
    }

    /**
     * Connects to the other side once, and closes the connection again. The first connection of a
     * process loads many classes, which would otherwise delay a takeover by this node.
     */
    private void warmUp(Link link) {
        try {
            LinkSession.connect(here, link).close();
        } catch (IOException | RuntimeException _) {
            // The node that runs the link reports the problem.
        }
    }

    private void run(Link link) {
        LinkRunner runner = new LinkRunner(here, link, () -> leads);
        runners.put(link.name(), runner);
        runner.start();
    }

    /**
     * Returns whether the new leader has taken over, so that this runner can stop. A runner without
     * a connection only gives the leader time to adopt the copies in this cluster.
     */
    private boolean isReplaced(
            LinkRunner runner, LinkView.Entry entry, ClusterView.Cluster cluster) {
        boolean hasWaited = here.runtime().steadyMillis() - followingSinceMillis > ADOPTION_MILLIS;
        return !leads
                && cluster.leader().isPresent()
                && (entry.takeOverTerm() >= term(cluster) || (!runner.isConnected() && hasWaited));
    }

    private static long term(ClusterView.Cluster cluster) {
        return cluster.ownNode().status().map(ClusterView.RaftStatus::term).orElse(0L);
    }

    /**
     * Tells the former leader that this leader has written all copies. If that fails, the next step
     * tries again. The record also tells a later run that the link has run before.
     */
    private void recordTakeOver(
            LinkRunner runner, LinkView.Entry entry, ClusterView.Cluster cluster) {
        String name = entry.link().name();
        long term = cluster.standalone() ? 1 : term(cluster);
        if (leads && runner.isCaughtUp() && entry.takeOverTerm() < term && recording.add(name)) {
            var command = new LinkCommand.TakeOver(name, term);
            var _ = here.log().log().append(command).whenComplete((_, _) -> recording.remove(name));
        }
    }

    /** Returns the node that runs the links, or that is about to run them. */
    NodeId runningNode() {
        ClusterView.Cluster cluster = view.now();
        return cluster.isLeading()
                ? cluster.self()
                : cluster.leader()
                        .flatMap(ClusterView.Node::id)
                        .orElseGet(() -> isRunning() ? cluster.self() : firstReachable(cluster));
    }

    private static NodeId firstReachable(ClusterView.Cluster cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.liveness() == PeerLiveness.UP)
                .flatMap(node -> node.id().stream())
                .findFirst()
                .orElse(cluster.self());
    }

    @Override
    public CompletionStage<LinkStatus> status(String link, boolean withClients) {
        return withRunner(link, runner -> runner.status(address(), withClients));
    }

    @Override
    public CompletionStage<List<String>> overwrite(String link, List<String> configs) {
        return withRunner(
                link,
                runner ->
                        Stream.concat(
                                        runner.configs().approve(configs).stream(),
                                        runner.instances().approve(configs).stream())
                                .toList());
    }

    private <T> CompletionStage<T> withRunner(String link, Function<LinkRunner, T> action) {
        return CompletableFuture.supplyAsync(
                () -> action.apply(requireRunner(link)), here.runtime().tasks());
    }

    private LinkRunner requireRunner(String link) {
        step(0); // applies a change of the link that the caller has just made
        LinkRunner runner = runners.get(link);
        if (runner == null) {
            throw FaultException.unavailable(
                    new Phrase("the node {address} has not started the link yet")
                            .with("address", address()),
                    new Phrase("try again in a few seconds"));
        }
        return runner;
    }

    /** Waits until another node has taken over all links, or until the timeout has passed. */
    public void awaitHandover(Duration timeout) {
        long endMillis = here.runtime().steadyMillis() + timeout.toMillis();
        while (isRunning() && here.runtime().steadyMillis() < endMillis) {
            Pace.sleep(here.runtime(), STEP);
        }
        if (isRunning()) {
            LOG.warn(
                    "no other node has taken over the links within {} s, so their other sides lack"
                            + " some copies for a moment. To avoid this, run pharos drain before"
                            + " you stop a node",
                    timeout.toSeconds());
        }
    }

    @Override
    public synchronized void close() {
        timer.close();
        if (watch != null) {
            watch.close();
        }
        runners.values().forEach(LinkRunner::close);
        runners.clear();
    }
}
