package dev.pharos.server.cluster.membership;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.NodeTrouble;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.seed.SeedList;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerProblem;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.cluster.SeedNodes;
import dev.pharos.server.spi.log.StateMemoryLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Simulation of nodes that decide as real ones do, connections that lose some reports, and a DNS
 * name.
 */
public final class DnsFormationSimulation {
    private static final int TICK_MILLIS = 500;
    private static final int READ_EVERY_MILLIS = 2_000;
    private static final int FRESH_MILLIS = 3_000;
    private static final int FILLED_BY_MILLIS = 60_000;
    private static final int END_MILLIS = 180_000;

    /** Time for which a DNS server repeats an old answer. */
    private static final int STALE_MAX_MILLIS = 30_000;

    private static final int APART_MAX_MILLIS = 8_000;

    private final Random random;
    private final Platform platform;
    private final List<Node> nodes;
    private final int apartMillis;
    private int nowMillis;

    /** Behaviour of the DNS name. */
    public enum Platform {
        /** Addresses are added and stay. */
        FILLS,
        /** Some addresses disappear again for a while. */
        FLAPS,
        /** For some seconds, each half of the nodes sees only the addresses of its own half. */
        HALVES
    }

    private record Heard(NodeReport report, int atMillis) {}

    /** One node, and when its address is under the name. */
    private static final class Node {
        final Handshake handshake;
        final int fromMillis;
        final int awayMillis;
        final int backMillis;
        final FormationDelay formationDelay;
        final Map<NodeId, Heard> received = new HashMap<>();
        SeedList seedList;
        int staleUntilMillis;
        Optional<String> cluster = Optional.empty();

        Node(int number, Random random, Platform platform) {
            NodeId id = new NodeId("n" + random.nextInt(1_000) + "-" + number);
            NodeAddress address = new NodeAddress("10.0.0." + number, 8848);
            handshake = new Handshake(id, number, Optional.empty(), address, 9848, 7848);
            fromMillis = platform == Platform.HALVES ? 0 : random.nextInt(FILLED_BY_MILLIS);
            boolean flaps = platform == Platform.FLAPS && random.nextBoolean();
            awayMillis = flaps ? fromMillis + random.nextInt(FILLED_BY_MILLIS) : END_MILLIS;
            backMillis = awayMillis + random.nextInt(STALE_MAX_MILLIS);
            formationDelay = new FormationDelay(id, FormationDelay.STANDARD);
            seedList = listing(List.of());
        }

        boolean isNamed(int atMillis) {
            return atMillis >= fromMillis && (atMillis < awayMillis || atMillis >= backMillis);
        }

        NodeReport report() {
            return new NodeReport(
                    cluster,
                    seedList.seeds(),
                    "test",
                    cluster.isEmpty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    StateMemoryLimits.NONE,
                    FeatureLevel.CURRENT.number(),
                    NodeTrouble.NONE,
                    Optional.empty(),
                    Optional.empty());
        }
    }

    public DnsFormationSimulation(int seed, Platform platform) {
        this.random = new Random(seed);
        this.platform = platform;
        int size = (platform == Platform.HALVES ? 6 : 3) + random.nextInt(4);
        this.apartMillis = platform == Platform.HALVES ? random.nextInt(APART_MAX_MILLIS) : 0;
        this.nodes =
                IntStream.rangeClosed(1, size)
                        .mapToObj(number -> new Node(number, random, platform))
                        .toList();
    }

    public int size() {
        return nodes.size();
    }

    /** Returns the cluster of each node that belongs to one. */
    public List<String> clusters() {
        return nodes.stream().flatMap(node -> node.cluster.stream()).toList();
    }

    public void run() {
        for (; nowMillis < END_MILLIS && clusters().size() < size(); nowMillis += TICK_MILLIS) {
            for (Node node : nodes) {
                if (nowMillis % READ_EVERY_MILLIS == 0) {
                    read(node);
                }
                sendReport(node);
                decide(node);
            }
        }
    }

    private void read(Node node) {
        if (nowMillis < node.staleUntilMillis) {
            return;
        }
        boolean isStale = platform != Platform.HALVES;
        node.staleUntilMillis = isStale ? nowMillis + random.nextInt(STALE_MAX_MILLIS) : nowMillis;
        node.seedList =
                listing(
                        nodes.stream()
                                .filter(other -> other.isNamed(nowMillis))
                                .filter(
                                        other ->
                                                nowMillis >= apartMillis
                                                        || areInSameHalf(node, other))
                                .map(other -> entry(other.handshake.address()))
                                .toList());
    }

    private static boolean areInSameHalf(Node one, Node other) {
        return one.handshake.boot() % 2 == other.handshake.boot() % 2;
    }

    private static SeedList listing(List<SeedNode> found) {
        SeedNode name = entry(new NodeAddress("nodes.example", 8848));
        SeedNodes seeds = new SeedNodes(found.isEmpty() ? List.of(name) : found);
        SeedList.DnsName stands = new SeedList.DnsName("nodes.example", found.size(), 0);
        return new SeedList(seeds, "test", Optional.of(stands), Optional.empty(), List.of());
    }

    private static SeedNode entry(NodeAddress address) {
        return new SeedNode(address, OptionalInt.empty());
    }

    private void sendReport(Node node) {
        for (Node other : nodes) {
            boolean isKnown = node.seedList.seeds().find(other.handshake.address()).isPresent();
            if (isKnown && random.nextInt(10) > 0) {
                other.received.put(node.handshake.id(), new Heard(node.report(), nowMillis));
            }
        }
    }

    private void decide(Node node) {
        if (node.cluster.isPresent()) {
            return;
        }
        List<SeedStatus> spots = new ArrayList<>();
        for (SeedNode seedNode : node.seedList.seeds().seeds()) {
            spots.add(look(node, seedNode));
        }
        ClusterObservation observation =
                new ClusterObservation(node.handshake, node.report(), node.seedList, spots);
        switch (node.formationDelay.after(ClusterFormation.decide(observation), nowMillis)) {
            case ClusterFormation.Found _ ->
                    node.cluster = Optional.of("of " + node.handshake.id());
            case ClusterFormation.Join join -> node.cluster = Optional.of(join.cluster());
            case ClusterFormation.Waiting _,
                    ClusterFormation.AwaitStability _,
                    ClusterFormation.Refuse _ -> {}
        }
    }

    private SeedStatus look(Node node, SeedNode seedNode) {
        Optional<Node> there =
                nodes.stream()
                        .filter(other -> other.handshake.address().equals(seedNode.address()))
                        .findFirst();
        boolean isOther = there.filter(other -> !other.equals(node)).isPresent();
        Optional<NodeReport> report =
                there.map(other -> node.received.get(other.handshake.id()))
                        .filter(
                                received ->
                                        isOther && nowMillis - received.atMillis <= FRESH_MILLIS)
                        .map(Heard::report);
        PeerProblem problem =
                there.isPresent()
                        ? PeerProblem.NONE
                        : new PeerProblem(
                                PeerProblem.Kind.FAILED, "its host name cannot be resolved");
        return new SeedStatus(
                seedNode, there.map(other -> other.handshake), isOther, nowMillis, problem, report);
    }

    @Override
    public String toString() {
        return platform
                + " "
                + nodes.stream()
                        .map(
                                node ->
                                        node.handshake.id()
                                                + " from "
                                                + node.fromMillis
                                                + " away "
                                                + node.awayMillis
                                                + ".."
                                                + node.backMillis
                                                + " in "
                                                + node.cluster)
                        .toList();
    }
}
