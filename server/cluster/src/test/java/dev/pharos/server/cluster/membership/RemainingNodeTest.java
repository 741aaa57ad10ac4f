package dev.pharos.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.membership.ConsensusGroup.LogEnd;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The choice of the log with which a cluster is recovered. */
final class RemainingNodeTest {
    private static final List<NodeId> VOTERS =
            Stream.of("a", "b", "c", "d").map(NodeId::new).toList();

    @Test
    void aLaterTermWinsOverALongerLog() {
        RemainingNode later = remainingNode("a", new LogEnd(3, 10), "c", "d");
        RemainingNode longer = remainingNode("b", new LogEnd(2, 15), "c", "d");
        assertThat(RemainingNode.newest(List.of(longer, later))).isEqualTo(later);
        assertThat(later.nextVoters()).isEqualTo(VOTERS.subList(0, 2));
    }

    @Test
    void refusesIfARemainingNodeReachesAMemberThatHasNotAnswered() {
        List<RemainingNode> all =
                List.of(
                        remainingNode("a", new LogEnd(1, 1), "c", "d"),
                        remainingNode("b", new LogEnd(1, 1), "d"));
        assertThatThrownBy(() -> RemainingNode.newest(all))
                .hasMessageContaining("do not all reach each other");
    }

    @Test
    void refusesIfARemainingNodeDoesNotReachAnotherOne() {
        List<RemainingNode> all =
                List.of(
                        remainingNode("a", new LogEnd(1, 1), "c", "d"),
                        remainingNode("b", new LogEnd(1, 1), "a", "c", "d"));
        assertThatThrownBy(() -> RemainingNode.newest(all))
                .hasMessageContaining("do not all reach each other");
    }

    private static RemainingNode remainingNode(String id, LogEnd end, String... lost) {
        NavigableMap<NodeId, String> names = new TreeMap<>();
        Stream.of(lost).forEach(one -> names.put(new NodeId(one), one));
        return new RemainingNode(new NodeId(id), end, VOTERS, names, 0, Optional.empty());
    }
}
