package dev.pharos.server.cluster.membership;

import com.alipay.sofa.jraft.Node;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.RaftRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Cluster status, derived from this node's view of the membership. */
record MembershipView(ClusterMembership membership) implements ClusterView {
    /**
     * How long a node must be unreachable before it is shown as down. The clients of that node are
     * then considered gone.
     */
    private static final Duration DOWN_AFTER = Duration.ofSeconds(10);

    /**
     * The assumed offset from the HTTP port to the gRPC port, if a node has not reported its gRPC
     * port.
     */
    private static final int GRPC_PORT_OFFSET = 1000;

    @Override
    public Cluster now() {
        MembershipStatus current = membership.currentStatus();
        ClusterObservation observation = current.observation();
        List<Node> nodes = new ArrayList<>();
        for (SeedStatus seed : observation.seeds()) {
            nodes.add(
                    observation.isSelf(seed)
                            ? own(observation, seed.seed().address())
                            : other(current, seed));
        }
        if (observation.ownEntry().isEmpty()) {
            nodes.add(own(observation, observation.self().address()));
        }
        nodes.sort(Comparator.comparing(Node::address));
        Optional<Fault> refusal =
                observation.hasLeader() ? Optional.empty() : Optional.of(current.noLeader());
        return new Cluster(
                observation.self().id(),
                false,
                current.content().cluster(),
                ofOneLeader(nodes),
                refusal);
    }

    @Override
    public Cluster recent() {
        return membership.steadyState().reuse(this::now);
    }

    /**
     * Only a leader reads the full status, to check whether another node reports a newer leader.
     */
    @Override
    public boolean isLeading() {
        return membership.status().filter(own -> own.role() == RaftRole.LEADER).isPresent()
                && recent().isLeading();
    }

    @Override
    public boolean isSteady() {
        return membership.isSteady();
    }

    @Override
    public Optional<Fault> refusal() {
        return membership.status().flatMap(RaftStatus::leader).isPresent()
                ? Optional.empty()
                : now().refusal();
    }

    @Override
    public Optional<Phrase> whyNoLeader() {
        MembershipStatus current = membership.currentStatus();
        if (current.observation().hasLeader()) {
            return Optional.empty();
        }
        MembershipStatus.Explanation reason = current.explainNoLeader();
        return Optional.of(
                Phrase.clauses(
                        List.of(
                                reason.causeAt(current.observation().ownAddress()),
                                reason.advice())));
    }

    /**
     * Returns the nodes with at most one of them shown as leader. An old leader may not know yet
     * that a new leader was elected. Its role is then shown as unknown.
     */
    static List<Node> ofOneLeader(List<Node> nodes) {
        long newest =
                nodes.stream()
                        .flatMap(node -> node.status().stream())
                        .filter(status -> status.leader().isPresent())
                        .mapToLong(RaftStatus::term)
                        .max()
                        .orElse(0);
        return nodes.stream().map(node -> withoutStaleRole(node, newest)).toList();
    }

    private static Node withoutStaleRole(Node node, long newestTerm) {
        return node.status()
                .filter(status -> status.role() == RaftRole.LEADER && status.term() < newestTerm)
                .map(status -> node.withStatus(status.withUnknownRole()))
                .orElse(node);
    }

    private static Node own(ClusterObservation observation, NodeAddress address) {
        Handshake self = observation.self();
        return new Node(
                address,
                Optional.of(self.id()),
                self.grpcPort(),
                self.peerPort(),
                PeerLiveness.UP,
                Duration.ZERO,
                observation.isUnlisted()
                        ? new Phrase("not in {source}")
                                .with("source", observation.seedList().source())
                        : observation.own().trouble().text(),
                observation.own().status());
    }

    private static Node other(MembershipStatus current, SeedStatus seed) {
        Duration since = Duration.ofMillis(Math.max(0, current.nowMillis() - seed.sinceMillis()));
        NodeAddress address = seed.seed().address();
        // The state file can still have the old address of a node that is shown elsewhere.
        Optional<NodeId> id =
                seed.id()
                        .or(
                                () ->
                                        seed.lastId(current.content().known())
                                                .filter(
                                                        last ->
                                                                !isShown(
                                                                        current.observation(),
                                                                        last)));
        Optional<RaftStatus> last = id.map(current.lastReports()::get).flatMap(NodeReport::status);
        return new Node(
                address,
                id,
                seed.handshake().map(Handshake::grpcPort).orElse(address.port() + GRPC_PORT_OFFSET),
                seed.handshake()
                        .map(Handshake::peerPort)
                        .orElseGet(() -> seed.seed().peerPort(current.portOffset())),
                liveness(seed, id.isPresent(), since),
                since,
                seed.report().map(report -> report.trouble().text()).orElse(seed.reason()),
                seed.report()
                        .flatMap(NodeReport::status)
                        .or(() -> last.map(RaftStatus::withUnknownRole)));
    }

    /** Returns whether a node is this node, or has an entry with a handshake. */
    private static boolean isShown(ClusterObservation observation, NodeId node) {
        return node.equals(observation.self().id()) || observation.findNode(node).isPresent();
    }

    private static PeerLiveness liveness(SeedStatus seed, boolean isKnown, Duration since) {
        if (seed.reached()) {
            return PeerLiveness.UP;
        }
        if (!isKnown || (seed.handshake().isEmpty() && !seed.isTried())) {
            return PeerLiveness.UNKNOWN;
        }
        return since.compareTo(DOWN_AFTER) < 0 ? PeerLiveness.SUSPECT : PeerLiveness.DOWN;
    }
}
