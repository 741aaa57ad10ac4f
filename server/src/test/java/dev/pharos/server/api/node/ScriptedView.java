package dev.pharos.server.api.node;

import com.alipay.sofa.jraft.Node;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.RaftRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A view of the cluster whose nodes a test defines. */
public final class ScriptedView implements ClusterView {
    private final Cluster cluster;

    private ScriptedView(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns one node at port 8848, which is its own leader. */
    public static ScriptedView alone() {
        Node self =
                node("a", 8848, PeerLiveness.UP, Optional.of(raftStatus(RaftRole.LEADER, 1, "a")));
        return new ScriptedView(
                new Cluster(
                        new NodeId("a"), true, Optional.empty(), List.of(self), Optional.empty()));
    }

    /**
     * Returns three nodes at ports 8850, 8851 and 8852: the second is the leader, the third has
     * never answered.
     */
    public static ScriptedView three() {
        return red(
                List.of(
                        node(
                                "a",
                                8850,
                                PeerLiveness.UP,
                                Optional.of(raftStatus(RaftRole.FOLLOWER, 7, "b"))),
                        node(
                                "b",
                                8851,
                                PeerLiveness.UP,
                                Optional.of(raftStatus(RaftRole.LEADER, 7, "b"))),
                        new Node(
                                new NodeAddress("127.0.0.1", 8852),
                                Optional.empty(),
                                9852,
                                7852,
                                PeerLiveness.UNKNOWN,
                                Duration.ofSeconds(12),
                                Phrase.of("connection refused"),
                                Optional.empty())),
                Optional.empty());
    }

    /**
     * Returns the nodes of {@link #three}, but the third has answered once, in the previous term.
     */
    public static ScriptedView lost() {
        List<Node> nodes = new ArrayList<>(three().cluster.nodes().subList(0, 2));
        RaftStatus last = raftStatus(RaftRole.FOLLOWER, 6, "a").withUnknownRole();
        nodes.add(node("c", 8852, PeerLiveness.SUSPECT, Optional.of(last)));
        return red(nodes, Optional.empty());
    }

    /** Returns the first of three nodes, which has lost the others and is a candidate. */
    public static ScriptedView candidate() {
        Node self =
                node(
                        "a",
                        8850,
                        PeerLiveness.UP,
                        Optional.of(raftStatus(RaftRole.CANDIDATE, 7, "")));
        Fault none =
                new Fault.NoLeader(
                        Phrase.of("1 of 3 members reached, 2 needed"), Phrase.of("start another"));
        return red(List.of(self), Optional.of(none));
    }

    /**
     * Returns three nodes: the first was removed and still runs, the second is a learner, and the
     * third is the leader, with an IPv6 address.
     */
    public static ScriptedView outside() {
        Node leader =
                node("c", 8852, PeerLiveness.UP, Optional.of(raftStatus(RaftRole.LEADER, 7, "c")));
        return red(
                List.of(
                        node(
                                "a",
                                8850,
                                PeerLiveness.UP,
                                Optional.of(raftStatus(RaftRole.NONE, 7, ""))),
                        node(
                                "b",
                                8851,
                                PeerLiveness.UP,
                                Optional.of(raftStatus(RaftRole.LEARNER, 7, "c"))),
                        new Node(
                                new NodeAddress("fe80::1", 8852),
                                leader.id(),
                                leader.grpcPort(),
                                leader.peerPort(),
                                PeerLiveness.UP,
                                Duration.ZERO,
                                Phrase.EMPTY,
                                leader.status())),
                Optional.empty());
    }

    /** Returns the view of the first node of a cluster. */
    private static ScriptedView red(List<Node> nodes, Optional<Fault> refusal) {
        return new ScriptedView(
                new Cluster(new NodeId("a"), false, Optional.of("red"), nodes, refusal));
    }

    private static Node node(
            String id, int port, PeerLiveness liveness, Optional<RaftStatus> status) {
        return new Node(
                new NodeAddress("127.0.0.1", port),
                Optional.of(new NodeId(id)),
                port + 1000,
                port - 1000,
                liveness,
                Duration.ZERO,
                Phrase.EMPTY,
                status);
    }

    private static RaftStatus raftStatus(RaftRole role, long term, String leader) {
        Optional<NodeId> led =
                leader.isEmpty() ? Optional.empty() : Optional.of(new NodeId(leader));
        return new RaftStatus(
                role, term, led, led, 42, Duration.ofMillis(500), Duration.ofMillis(100));
    }

    @Override
    public Cluster now() {
        return cluster;
    }
}
