package dev.pharos.server.cluster.report;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerConnections;
import dev.pharos.server.cluster.transport.PeerProblem;
import dev.pharos.server.cluster.transport.PeerStatus;
import dev.pharos.server.cluster.transport.PeerTarget;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.SeedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges status reports between nodes, and keeps the latest report of each node. Thread-safe.
 */
public final class NodeReports implements PeerNetwork.MessageHandler {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");
    private static final byte[] NOTHING = {};
    private static final int KEPT_MAX = 256;

    private final NodeRuntime runtime;
    private final PeerConnections connections;
    private final int portOffset;
    private final Duration maxAge;
    private final Runnable changed;
    private final Map<NodeId, ReceivedReport> receivedReports = new ConcurrentHashMap<>();

    private volatile @Nullable SentReport lastSent;

    private record ReceivedReport(NodeReport report, long atMillis) {}

    private record SentReport(NodeReport report, List<PeerStatus> peers, long atMillis) {}

    /**
     * Creates an instance that has no reports yet.
     *
     * @param portOffset the offset from a node's HTTP port to its peer port
     * @param maxAge how long a report is valid
     * @param changed the callback that runs when a node's report differs from its previous report
     */
    public NodeReports(
            NodeRuntime runtime,
            PeerConnections connections,
            int portOffset,
            Duration maxAge,
            Runnable changed) {
        this.runtime = runtime;
        this.connections = connections;
        this.portOffset = portOffset;
        this.maxAge = maxAge;
        this.changed = changed;
    }

    public void start() {
        connections.handle(PeerNetwork.Topic.MEMBERSHIP, this);
    }

    @Override
    public CompletionStage<byte[]> answer(NodeId from, byte[] message) {
        try {
            Optional<ReceivedReport> last = Optional.ofNullable(receivedReports.get(from));
            Optional<NodeReport> decoded =
                    NodeReport.decode(message, last.map(one -> one.report.seeds()));
            if (decoded.isEmpty()) {
                connections.refuseRelease(from);
                return CompletableFuture.completedStage(NOTHING);
            }
            NodeReport report = decoded.get();
            if (receivedReports.size() >= KEPT_MAX) {
                long since = runtime.steadyMillis() - maxAge.toMillis();
                receivedReports.values().removeIf(one -> one.atMillis < since);
            }
            if (receivedReports.size() < KEPT_MAX || receivedReports.containsKey(from)) {
                ReceivedReport before =
                        receivedReports.put(
                                from, new ReceivedReport(report, runtime.steadyMillis()));
                if (before == null || !before.report.isSimilarTo(report)) {
                    // The sender may have just started, and may have missed our last report.
                    lastSent = null;
                    changed.run();
                }
            }
        } catch (RuntimeException e) {
            // An invalid report can cause any kind of RuntimeException while it is decoded.
            LOG.warn("ignored an invalid report of node={}: {}", from, e.getMessage());
        }
        return CompletableFuture.completedStage(NOTHING);
    }

    /** Sets the addresses at which to look for nodes. */
    public void setSeeds(Collection<SeedNode> seeds) {
        connections.setTargets(
                seeds.stream()
                        .map(seed -> new PeerTarget(seed.address(), seed.peerPort(portOffset)))
                        .toList());
    }

    /**
     * Sends this node's report to all reachable nodes. An unchanged report is repeated only often
     * enough to stay valid.
     */
    public void broadcast(NodeReport own) {
        var now = new SentReport(own.withoutTimers(), connections.status(), runtime.steadyMillis());
        SentReport last = lastSent;
        if (last != null
                && !isRepetitionDue()
                && now.report.equals(last.report)
                && now.peers.equals(last.peers)) {
            return;
        }
        lastSent = now;
        byte[] message = own.sentAt(runtime.millis()).encode();
        for (PeerStatus status : now.peers) {
            if (status.reached() && status.handshake().isPresent()) {
                connections.send(
                        status.handshake().get().id(), PeerNetwork.Topic.MEMBERSHIP, message);
            }
        }
    }

    /** Returns whether this node must send its report again, even if the report is unchanged. */
    public boolean isRepetitionDue() {
        SentReport last = lastSent;
        return last == null || runtime.steadyMillis() - last.atMillis >= maxAge.toMillis() / 4;
    }

    /** Returns the latest report of a node, if it is still valid. */
    public Optional<NodeReport> of(NodeId node) {
        long since = runtime.steadyMillis() - maxAge.toMillis();
        return Optional.ofNullable(receivedReports.get(node))
                .filter(one -> one.atMillis >= since)
                .map(ReceivedReport::report);
    }

    /** Returns the times that the clocks of the nodes with a valid report show now. */
    public List<Long> clocks() {
        long now = runtime.steadyMillis();
        List<Long> times = new ArrayList<>();
        for (ReceivedReport one : receivedReports.values()) {
            long age = now - one.atMillis;
            if (age <= maxAge.toMillis()) {
                one.report.sentAtMillis().ifPresent(sent -> times.add(sent + age));
            }
        }
        return times;
    }

    /** Returns the latest report of each node, including expired reports. */
    public Map<NodeId, NodeReport> lastReports() {
        Map<NodeId, NodeReport> all = new TreeMap<>();
        receivedReports.forEach((node, one) -> all.put(node, one.report));
        return all;
    }

    /** Returns the status of the node at each of these node list entries, in the same order. */
    public List<SeedStatus> statuses(Collection<SeedNode> seeds, Predicate<Handshake> isSelf) {
        List<PeerStatus> status = connections.status();
        return seeds.stream().map(seed -> statusOf(seed, status, isSelf)).toList();
    }

    private SeedStatus statusOf(SeedNode seed, List<PeerStatus> all, Predicate<Handshake> isSelf) {
        for (PeerStatus status : all) {
            if (status.target().entry().equals(seed.address())) {
                Optional<Handshake> node = status.handshake();
                PeerProblem problem =
                        node.filter(isSelf).isPresent() ? PeerProblem.NONE : status.problem();
                Optional<NodeReport> report =
                        node.filter(_ -> status.reached()).flatMap(one -> of(one.id()));
                return new SeedStatus(
                        seed, node, status.reached(), status.sinceMillis(), problem, report);
            }
        }
        long now = runtime.steadyMillis();
        return new SeedStatus(
                seed, Optional.empty(), false, now, PeerProblem.UNTRIED, Optional.empty());
    }
}
