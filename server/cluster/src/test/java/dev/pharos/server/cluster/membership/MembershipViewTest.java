package dev.pharos.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.RaftRole;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Choice between contradicting reports about the leader. */
final class MembershipViewTest {
    @Test
    void showsOnlyTheLeaderOfTheNewestTerm() {
        assertThat(roles(node("a", RaftRole.LEADER, 7, "a"), node("b", RaftRole.LEADER, 8, "b")))
                .containsExactly(RaftRole.UNKNOWN, RaftRole.LEADER);
    }

    @Test
    void believesFollowersOfANewerLeader() {
        assertThat(
                        roles(
                                node("a", RaftRole.LEADER, 7, "a"),
                                node("b", RaftRole.FOLLOWER, 7, "a"),
                                node("c", RaftRole.FOLLOWER, 8, "b")))
                .containsExactly(RaftRole.UNKNOWN, RaftRole.FOLLOWER, RaftRole.FOLLOWER);
    }

    @Test
    void keepsTheLeaderDespiteACandidateOfANewerTerm() {
        assertThat(roles(node("a", RaftRole.LEADER, 7, "a"), node("b", RaftRole.CANDIDATE, 9, "")))
                .containsExactly(RaftRole.LEADER, RaftRole.CANDIDATE);
    }

    private static List<RaftRole> roles(Node... nodes) {
        return MembershipView.ofOneLeader(List.of(nodes)).stream()
                .map(node -> node.status().orElseThrow().role())
                .toList();
    }

    private static Node node(String id, RaftRole role, long term, String leader) {
        Optional<NodeId> led = Optional.of(leader).filter(l -> !l.isEmpty()).map(NodeId::new);
        RaftStatus status =
                new RaftStatus(role, term, led, led, 42, Duration.ofMillis(500), Duration.ZERO);
        return new Node(
                new NodeAddress("127.0.0.1", 8850),
                Optional.of(new NodeId(id)),
                9850,
                7850,
                PeerLiveness.UP,
                Duration.ZERO,
                Phrase.EMPTY,
                Optional.of(status));
    }
}
