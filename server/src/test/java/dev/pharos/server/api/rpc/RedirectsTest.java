package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.push.ManualRuntime;
import dev.pharos.server.spi.ClusterView;
import dev.pharos.server.spi.ClusterView.Cluster;
import dev.pharos.server.spi.ClusterView.Node;
import dev.pharos.server.spi.ClusterView.RaftStatus;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.PeerLiveness;
import dev.pharos.server.spi.RaftRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RedirectsTest {
    private static final NodeId SELF = new NodeId("self");
    private static final NodeId OTHER = new NodeId("other");
    private static final NodeId LEADER = new NodeId("leader");
    private static final Duration MOMENT = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofSeconds(10);
    private static final Node THIS =
            node("10.0.0.1", SELF, PeerLiveness.UP, MOMENT, RaftRole.CANDIDATE, Optional.empty());

    private final ManualRuntime runtime = new ManualRuntime();

    @Test
    void keepsClientsWhileNoOtherNodeCanAnswerThem() {
        assertThat(redirects(THIS).redirect("client")).isEmpty();
        Node lost =
                node(
                        "10.0.0.2",
                        OTHER,
                        PeerLiveness.UP,
                        LONG,
                        RaftRole.CANDIDATE,
                        Optional.empty());
        assertThat(redirects(THIS, lost).redirect("client")).isEmpty();
        Node dead =
                node(
                        "10.0.0.3",
                        LEADER,
                        PeerLiveness.DOWN,
                        LONG,
                        RaftRole.LEADER,
                        Optional.of(LEADER));
        assertThat(redirects(THIS, dead).redirect("client")).isEmpty();
    }

    @Test
    void namesTheLeader() {
        Node follower =
                node(
                        "10.0.0.2",
                        OTHER,
                        PeerLiveness.UP,
                        LONG,
                        RaftRole.FOLLOWER,
                        Optional.of(LEADER));
        assertThat(target(redirects(THIS, follower, leader("10.0.0.3")))).isEqualTo("10.0.0.3");
    }

    @Test
    void namesNoneWhereNodesShareAnAddress() {
        assertThat(target(redirects(THIS, leader("10.0.0.1")))).isEqualTo("any");
    }

    @Test
    void keepsAClientThatComesBackAgainAndAgain() {
        Redirects redirects = redirects(THIS, leader("10.0.0.1"));
        for (int times = 0; times < 5; times++) {
            assertThat(redirects.redirect("client")).isPresent();
        }
        assertThat(redirects.redirect("client")).isEmpty();
        assertThat(redirects.redirect("another")).isPresent();
        runtime.pass(Duration.ofSeconds(31));
        assertThat(redirects.redirect("client")).isPresent();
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
        assertThat(redirects(THIS, follower, dead).redirect("client")).isEmpty();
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
        RecordingClient ignoring = new RecordingClient("ignoring");
        RecordingClient leaving = new RecordingClient("leaving");
        RecordingClient providing = new RecordingClient("providing");
        List<RecordingClient> all = List.of(ignoring, leaving, providing);
        all.forEach(client -> assertThat(redirects.redirect(client)).isPresent());
        leaving.closed = true;
        providing.hasInstances = true;
        runtime.pass(Duration.ofSeconds(4));
        assertThat(all).allMatch(client -> client.reasons.isEmpty());
        runtime.pass(Duration.ofSeconds(2));
        assertThat(all).filteredOn(one -> !one.reasons.isEmpty()).containsExactly(ignoring);
    }

    private static final class RecordingClient implements Redirects.Client {
        private final String origin;
        private Optional<Redirects.Redirect> redirect = Optional.empty();
        private boolean hasInstances;
        private boolean closed;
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
        public Optional<Redirects.Redirect> redirect() {
            return redirect;
        }

        @Override
        public void startRedirect(Redirects.Redirect where) {
            redirect = Optional.of(where);
        }

        @Override
        public boolean isClosed() {
            return closed;
        }

        @Override
        public void close(String reason) {
            reasons.add(reason);
        }
    }

    private Redirects redirects(Node... nodes) {
        ClusterView view =
                () -> new Cluster(SELF, false, Optional.of("c"), List.of(nodes), Optional.empty());
        return new Redirects(runtime, view);
    }

    private static String target(Redirects redirects) {
        return redirects
                .redirect("client")
                .orElseThrow()
                .target()
                .map(NodeAddress::host)
                .orElse("any");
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
                "",
                Optional.of(new RaftStatus(role, 1, Optional.empty(), leader, 1, none, none)));
    }
}
