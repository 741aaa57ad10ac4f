package dev.pharos.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.membership.StandaloneCluster;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.RaftRole;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Contract test of {@code spi.ClusterView}, at a node in each {@link Kind} of situation. */
@ParameterizedClass
@EnumSource(ClusterViewContract.Kind.class)
final class ClusterViewContract {
    private static final int READERS = 4;
    private static final int LOOKS = 200;

    enum Kind {
        /** A standalone node. */
        ALONE,
        /** Two of three nodes, before the cluster is formed. */
        FORMING,
        LEADER,
        FOLLOWER,
        /** The last one running of three. */
        LEFT;

        private boolean isLed() {
            return this != FORMING && this != LEFT;
        }
    }

    private final Kind kind;
    private ThreeMembers members;
    private ClusterView view;
    private int place;

    ClusterViewContract(Kind kind) {
        this.kind = kind;
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        members = new ThreeMembers(folder);
        view = kind == Kind.ALONE ? alone() : inCluster();
    }

    @AfterEach
    void close() {
        members.close();
    }

    private static ClusterView alone() {
        Optional<NodeId> self = Optional.of(new NodeId("a"));
        RaftStatus leads =
                new RaftStatus(RaftRole.LEADER, 1, self, self, 0, Duration.ZERO, Duration.ZERO);
        return new StandaloneCluster(
                new NodeAddress("127.0.0.1", 8848), 9848, () -> Optional.of(leads));
    }

    private ClusterView inCluster() throws IOException {
        List<ClusterView> views = new ArrayList<>();
        for (int place = 0; place < (kind == Kind.FORMING ? 2 : 3); place++) {
            views.add(members.start(place));
        }
        if (kind == Kind.FORMING) {
            await().until(() -> lives(views.getFirst()), seen -> seen == 2);
            return views.getFirst();
        }
        await().untilAsserted(() -> assertThat(views).allMatch(each -> isWhole(each.now())));
        if (kind != Kind.LEFT) {
            while (!views.get(place).now().isLeading()) {
                place++;
            }
            place = kind == Kind.LEADER ? place : (place + 1) % 3;
            return views.get(place);
        }
        members.stop(2);
        members.stop(1);
        await().until(() -> lives(views.getFirst()), seen -> seen == 1);
        await().until(() -> views.getFirst().now().leader(), seen -> seen.isEmpty());
        return views.getFirst();
    }

    private static long lives(ClusterView view) {
        return view.now().nodes().stream()
                .filter(node -> node.liveness() == PeerLiveness.UP)
                .count();
    }

    /** Returns whether all nodes are members with a vote and follow a leader. */
    private static boolean isWhole(Cluster cluster) {
        return cluster.leader().isPresent()
                && cluster.nodes().stream()
                        .allMatch(
                                node ->
                                        node.status().flatMap(RaftStatus::leader).isPresent()
                                                && node.status().orElseThrow().role()
                                                        != RaftRole.LEARNER);
    }

    @Test
    void containsTheNodeItself() {
        Cluster cluster = view.now();
        assertThat(cluster.nodes()).hasSize(kind == Kind.ALONE ? 1 : 3);
        assertThat(cluster.ownNode().id()).contains(cluster.self());
        assertThat(cluster.ownNode().liveness()).isEqualTo(PeerLiveness.UP);
        assertThat(cluster.ownNode().problem().english()).isEmpty();
        assertThat(cluster.standalone()).isEqualTo(kind == Kind.ALONE);
    }

    @Test
    void listsEachNodeOnceSortedByAddress() {
        assertThat(view.now().nodes()).extracting(Node::address).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void givesAReasonForUnreachableNodes() {
        for (Node node : view.now().nodes()) {
            assertThat(node.problem().isEmpty())
                    .as("%s: %s", node.address(), node.problem())
                    .isEqualTo(node.liveness() == PeerLiveness.UP);
            assertThat(node.since()).isGreaterThanOrEqualTo(Duration.ZERO);
        }
    }

    @Test
    void showsALeaderOrTheReasonWhyThereIsNone() {
        Cluster cluster = view.now();
        assertThat(cluster.leader().isPresent()).isEqualTo(kind.isLed());
        assertThat(cluster.refusal().isEmpty()).isEqualTo(kind.isLed());
        cluster.refusal()
                .ifPresent(
                        why -> assertThat(why.message()).contains(members.address(2).toString()));
        cluster.leader()
                .ifPresent(
                        leader -> {
                            RaftStatus status = leader.status().orElseThrow();
                            assertThat(status.role()).isEqualTo(RaftRole.LEADER);
                            assertThat(status.leader()).isEqualTo(leader.id());
                        });
    }

    @Test
    void showsAtMostOneLeader() {
        Cluster cluster = view.now();
        assertThat(leaders(cluster)).hasSize(kind.isLed() ? 1 : 0);
        assertThat(cluster.isLeading()).isEqualTo(kind == Kind.ALONE || kind == Kind.LEADER);
    }

    /** Also while a node leaves and another one takes its place. */
    @Test
    void isConsistentAtAnyMoment() throws IOException {
        List<CompletableFuture<Void>> readers = new ArrayList<>();
        for (int i = 0; i < READERS; i++) {
            readers.add(CompletableFuture.runAsync(this::look));
        }
        if (kind == Kind.LEADER || kind == Kind.FOLLOWER) {
            members.stop((place + 1) % 3);
            var _ = members.start((place + 1) % 3);
        }
        readers.forEach(CompletableFuture::join);
        look();
    }

    private void look() {
        for (int i = 0; i < LOOKS; i++) {
            Cluster cluster = view.now();
            assertThat(cluster.ownNode().id()).contains(cluster.self());
            List<Long> leading = leaders(cluster).stream().map(RaftStatus::term).toList();
            assertThat(leading).hasSizeLessThanOrEqualTo(1);
            assertThat(leading).allMatch(term -> term >= newest(cluster));
        }
    }

    private static List<RaftStatus> leaders(Cluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> node.status().stream())
                .filter(status -> status.role() == RaftRole.LEADER)
                .toList();
    }

    /** Returns the newest term in which a node follows a leader. */
    private static long newest(Cluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> node.status().stream())
                .filter(status -> status.leader().isPresent())
                .mapToLong(RaftStatus::term)
                .max()
                .orElse(0);
    }
}
