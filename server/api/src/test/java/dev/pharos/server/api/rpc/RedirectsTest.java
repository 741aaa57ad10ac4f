package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.Readiness;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.Maintenance.MoveProgress;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.RaftRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RedirectsTest {
    private static final NodeId SELF = new NodeId("self");
    private static final NodeId OTHER = new NodeId("other");
    private static final NodeId LEADER = new NodeId("leader");
    private static final Duration MOMENT = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofSeconds(10);
    private static final Node THIS =
            node("10.0.0.1", SELF, PeerLiveness.UP, MOMENT, RaftRole.CANDIDATE, Optional.empty());

    private boolean isCutOff;
    private final ManualRuntime runtime = new ManualRuntime();
    private Optional<Fault> unreadyReason = Optional.empty();

    @Test
    void keepsClientsWhileNoOtherNodeCanAnswerThem() {
        assertThat(redirect(redirects(THIS), "client")).isEmpty();
        Node lost =
                node(
                        "10.0.0.2",
                        OTHER,
                        PeerLiveness.UP,
                        LONG,
                        RaftRole.CANDIDATE,
                        Optional.empty());
        assertThat(redirect(redirects(THIS, lost), "client")).isEmpty();
        Node dead =
                node(
                        "10.0.0.3",
                        LEADER,
                        PeerLiveness.DOWN,
                        LONG,
                        RaftRole.LEADER,
                        Optional.of(LEADER));
        assertThat(redirect(redirects(THIS, dead), "client")).isEmpty();
    }

    @Test
    void namesEachNodeThatCanAnswerInTurn() {
        Node follower =
                node(
                        "10.0.0.2",
                        OTHER,
                        PeerLiveness.UP,
                        LONG,
                        RaftRole.FOLLOWER,
                        Optional.of(LEADER));
        Redirects redirects = redirects(THIS, follower, leader("10.0.0.3"));
        assertThat(List.of(target(redirects), target(redirects), target(redirects)))
                .containsExactly("10.0.0.2", "10.0.0.3", "10.0.0.2");
    }

    @Test
    void namesNoneWhereNodesShareAnAddress() {
        assertThat(target(redirects(THIS, leader("10.0.0.1")))).isEqualTo("any");
    }

    @Test
    void keepsAClientThatComesBackAgainAndAgain() {
        Redirects redirects = redirects(THIS, leader("10.0.0.1"));
        for (int times = 0; times < 8; times++) {
            assertThat(redirect(redirects, "client")).isPresent();
        }
        RecordingClient back = connect(redirects, "client");
        assertThat(redirects.redirect(back)).isEmpty();
        assertThat(redirect(redirects, "another")).isPresent();
        runtime.pass(Duration.ofSeconds(31));
        assertThat(redirects.redirect(back)).isPresent();
    }

    @Test
    void movesAllClientsAtAPaceWhileTheNodeIsNotReady() {
        Node follower =
                node(
                        "10.0.0.2",
                        OTHER,
                        PeerLiveness.UP,
                        LONG,
                        RaftRole.FOLLOWER,
                        Optional.of(LEADER));
        Redirects redirects = redirects(THIS, follower, leader("10.0.0.3"));
        List<Boolean> readiness = new ArrayList<>();
        redirects.start(readiness::add);
        List<RecordingClient> all =
                Stream.generate(() -> connect(redirects, "one host")).limit(400).toList();
        all.getFirst().hasInstances = true;
        all.forEach(client -> client.onReset = () -> redirects.disconnected(client));
        steps(40);
        assertThat(all).allMatch(client -> client.targets.isEmpty());

        unreadyReason = Optional.of(new Fault.Unavailable(Phrase.of("sick"), Phrase.of("wait")));
        steps(28);
        assertThat(redirects.progress()).isEqualTo(new MoveProgress(false, 200));
        steps(20);
        assertThat(redirects.progress()).isEqualTo(new MoveProgress(true, 0));
        assertThat(all).filteredOn(one -> one.targets.equals(List.of("10.0.0.2"))).hasSize(200);
        assertThat(all).filteredOn(one -> one.targets.equals(List.of("10.0.0.3"))).hasSize(200);

        unreadyReason = Optional.empty();
        steps(1);
        assertThat(readiness).containsExactly(false, true);
    }

    @Test
    void stopsMovingAClientThatKnowsOnlyThisNode() {
        Redirects redirects = redirects(THIS, leader("10.0.0.2"));
        redirects.start(_ -> {});
        unreadyReason = Optional.of(new Fault.Unavailable(Phrase.of("sick"), Phrase.of("wait")));
        RecordingClient client = connect(redirects, "client");
        int moves = 0;
        for (int step = 0; step < 1_000; step++) {
            steps(1);
            if (!client.targets.isEmpty()) {
                RecordingClient before = client;
                client = connect(redirects, "client");
                redirects.disconnected(before);
                moves++;
            }
        }
        assertThat(moves).isEqualTo(8);
        assertThat(redirects.progress()).isEqualTo(new MoveProgress(true, 1));
    }

    @Test
    void letsClientsLookForABetterNodeWhileItIsCutOff() {
        Redirects redirects = redirects(THIS);
        redirects.start(_ -> {});
        List<RecordingClient> all =
                Stream.generate(() -> connect(redirects, "host")).limit(400).toList();
        all.forEach(client -> client.onReset = () -> redirects.disconnected(client));
        isCutOff = true;
        steps(50);
        assertThat(all).allMatch(client -> client.targets.equals(List.of("any")));
    }

    @Test
    void leavesAnUnusedConnectionOpenWhileItIsCutOff() {
        Redirects redirects = redirects(THIS);
        redirects.start(_ -> {});
        RecordingClient used = connect(redirects, "host");
        RecordingClient unused = connect(redirects, "host");
        unused.isUsed = false;
        isCutOff = true;
        steps(50);
        assertThat(used.reasons).isNotEmpty();
        assertThat(unused.reasons).isEmpty();
    }

    @Test
    void leavesAnUnusedConnectionOpenIfTheCutEndsDuringItsRedirect() {
        Redirects redirects = redirects(THIS, leader("10.0.0.3"));
        redirects.start(_ -> {});
        RecordingClient used = connect(redirects, "host");
        RecordingClient unused = connect(redirects, "host");
        unused.isUsed = false;
        isCutOff = true;
        steps(10);
        isCutOff = false;
        steps(50);
        assertThat(unused.targets).hasSize(1);
        assertThat(used.reasons).isNotEmpty();
        assertThat(unused.reasons).isEmpty();
    }

    @Test
    void leavesMostClientsAloneIfTheFirstFindNoBetterNode() {
        Redirects redirects = redirects(THIS);
        redirects.start(_ -> {});
        List<RecordingClient> all =
                Stream.generate(() -> connect(redirects, "host")).limit(400).toList();
        for (RecordingClient client : all) {
            client.onReset =
                    () -> {
                        connect(redirects, "host");
                        redirects.disconnected(client);
                    };
        }
        isCutOff = true;
        steps(400);
        assertThat(all).filteredOn(client -> !client.targets.isEmpty()).hasSize(30);
    }

    @Test
    void stopsRedirectingTheLivingClientsIfManyOthersAreDead() {
        Redirects redirects = redirects(THIS);
        redirects.start(_ -> {});
        AtomicInteger moves = new AtomicInteger();
        for (int i = 0; i < 200; i++) {
            RecordingClient dead = connect(redirects, "dead " + i);
            dead.onReset = () -> later(5, () -> redirects.disconnected(dead));
            connectReturning(redirects, "living " + i, 1, moves);
        }

        isCutOff = true;
        steps(400);

        assertThat(moves).hasValueBetween(200, 300);
    }

    @Test
    void recognizesAClientThatComesBackAfterTimeoutsAtSilentNodes() {
        Redirects redirects = redirects(THIS);
        redirects.start(_ -> {});
        AtomicInteger moves = new AtomicInteger();
        connectReturning(redirects, "client", 13, moves);

        isCutOff = true;
        steps(4 * 3600);

        assertThat(moves).hasValue(8);
    }

    /** Connects a client that comes back some seconds after each redirect. */
    private void connectReturning(
            Redirects redirects, String origin, int seconds, AtomicInteger moves) {
        RecordingClient client = connect(redirects, origin);
        Runnable comeBack =
                () -> {
                    connectReturning(redirects, origin, seconds, moves);
                    redirects.disconnected(client);
                };
        client.onReset =
                () -> {
                    if (client.targets.size() == 1) {
                        moves.incrementAndGet();
                        later(seconds, comeBack);
                    }
                };
    }

    private void later(int seconds, Runnable task) {
        runtime.after(Duration.ofSeconds(seconds), runtime.tasks(), task);
    }

    private void steps(int count) {
        for (int i = 0; i < count; i++) {
            runtime.pass(Duration.ofMillis(250));
        }
    }

    @Test
    void believesAFollowerWhenTheLeaderCannotHaveJustDied() {
        Node follower =
                node(
                        "10.0.0.2",
                        OTHER,
                        PeerLiveness.UP,
                        LONG,
                        RaftRole.FOLLOWER,
                        Optional.of(LEADER));
        Node dead =
                node(
                        "10.0.0.3",
                        LEADER,
                        PeerLiveness.SUSPECT,
                        MOMENT,
                        RaftRole.UNKNOWN,
                        Optional.of(LEADER));
        assertThat(redirect(redirects(THIS, follower, dead), "client")).isEmpty();
        Node cut =
                node(
                        "10.0.0.3",
                        LEADER,
                        PeerLiveness.SUSPECT,
                        LONG,
                        RaftRole.UNKNOWN,
                        Optional.of(LEADER));
        assertThat(target(redirects(THIS, follower, cut))).isEqualTo("10.0.0.2");
    }

    @Test
    void closesTheConnectionOfAClientThatIgnoresItsRedirect() {
        Redirects redirects = redirects(THIS, leader("10.0.0.2"));
        RecordingClient ignoring = connect(redirects, "ignoring");
        RecordingClient leaving = connect(redirects, "leaving");
        RecordingClient providing = connect(redirects, "providing");
        List<RecordingClient> all = List.of(ignoring, leaving, providing);
        all.forEach(client -> assertThat(redirects.redirect(client)).isPresent());
        redirects.disconnected(leaving);
        providing.hasInstances = true;
        runtime.pass(Duration.ofSeconds(4));
        assertThat(all).allMatch(client -> client.reasons.isEmpty());
        runtime.pass(Duration.ofSeconds(2));
        assertThat(all).filteredOn(one -> !one.reasons.isEmpty()).containsExactly(ignoring);
    }

    private static final class RecordingClient implements Redirects.Client {
        private final String origin;
        private final List<String> targets = new ArrayList<>();
        private Runnable onReset = () -> {};
        private boolean hasInstances;
        private boolean isUsed = true;

        private final List<String> reasons = new ArrayList<>();

        RecordingClient(String origin) {
            this.origin = origin;
        }

        @Override
        public String origin() {
            return origin;
        }

        @Override
        public boolean hasInstances() {
            return hasInstances;
        }

        @Override
        public boolean isUsed() {
            return isUsed;
        }

        @Override
        public void reset(Optional<NodeAddress> target) {
            targets.add(target.map(NodeAddress::host).orElse("any"));
            onReset.run();
        }

        @Override
        public void close(String reason) {
            reasons.add(reason);
        }
    }

    private Redirects redirects(Node... nodes) {
        ClusterView view =
                () -> new Cluster(SELF, false, Optional.of("c"), List.of(nodes), Optional.empty());
        return new Redirects(
                runtime,
                view,
                new Readiness() {
                    @Override
                    public Optional<Fault> unreadyReason() {
                        return unreadyReason;
                    }

                    @Override
                    public boolean isCutOff() {
                        return isCutOff;
                    }
                });
    }

    private static RecordingClient connect(Redirects redirects, String origin) {
        RecordingClient client = new RecordingClient(origin);
        redirects.connected(client);
        return client;
    }

    private static Optional<Redirects.Redirect> redirect(Redirects redirects, String origin) {
        return redirects.redirect(connect(redirects, origin));
    }

    private static String target(Redirects redirects) {
        RecordingClient client = connect(redirects, "client");
        return redirects.redirect(client).orElseThrow().isSent()
                ? client.targets.getFirst()
                : "any";
    }

    private static Node leader(String host) {
        return node(host, LEADER, PeerLiveness.UP, LONG, RaftRole.LEADER, Optional.of(LEADER));
    }

    private static Node node(
            String host,
            NodeId id,
            PeerLiveness liveness,
            Duration since,
            RaftRole role,
            Optional<NodeId> leader) {
        Duration none = Duration.ZERO;
        return new Node(
                new NodeAddress(host, 8848),
                Optional.of(id),
                9848,
                7848,
                liveness,
                since,
                Phrase.EMPTY,
                Optional.of(new RaftStatus(role, 1, Optional.empty(), leader, 1, none, none)));
    }
}
