package dev.pharos.server.cluster.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerProblem;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.SeedNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Which node an entry of the node list stands for. */
final class SeedResolverTest {
    private static final Handshake SELF = handshake("a", 1);
    private static final PeerProblem SILENT = new PeerProblem(PeerProblem.Kind.SILENT, "silent");

    private final Map<NodeId, NodeAddress> known = new HashMap<>();
    private final Map<NodeId, Handshake> callers = new HashMap<>();
    private final Map<NodeAddress, HttpProbe.Answer> http = new HashMap<>();
    private long nowMillis;

    @Test
    void aMemberKeepsOnlyTheEntryAtWhichItAnswers() {
        known.put(new NodeId("b"), address(2));
        List<SeedStatus> all = resolve(absent(2, "b"), reached(9, "b"));
        assertThat(all.getFirst().id()).isEmpty();
        assertThat(all.getFirst().signOfLife()).contains(new SignOfLife.Moved(address(9)));
        assertThat(all.getLast()).isEqualTo(reached(9, "b"));
    }

    @Test
    void aMemberThatIsDownKeepsOnlyItsLastEntry() {
        known.put(new NodeId("b"), address(9));
        List<SeedStatus> all = resolve(absent(2, "b"), absent(9, "b"));
        assertThat(all.getFirst().id()).isEmpty();
        assertThat(all.getLast()).isEqualTo(absent(9, "b"));
    }

    @Test
    void aMemberThatConnectsFromAnUnlistedAddressHasMoved() {
        callers.put(new NodeId("b"), handshake("b", 2));
        assertThat(resolve(absent(2, "b"))).containsExactly(absent(2, "b"));

        callers.put(new NodeId("b"), handshake("b", 9));
        assertThat(resolve(absent(2, "b")))
                .containsExactly(absent(2, "b").with(new SignOfLife.Moved(address(9))));
    }

    @Test
    void thisNodeKnowsThatItHasMoved() {
        known.put(SELF.id(), address(7));
        assertThat(resolve(absent(7, "a")).getFirst().signOfLife())
                .contains(new SignOfLife.Moved(address(1)));
        known.put(SELF.id(), address(1));
        assertThat(resolve(absent(1, "a")).getFirst().signOfLife()).isEmpty();
    }

    @Test
    void aNodeThatAnswersOverHttpIsRunning() {
        http.put(address(1), new HttpProbe.Answer(false, Optional.of(SELF.id())));
        http.put(address(2), new HttpProbe.Answer(false, Optional.empty()));
        http.put(address(3), new HttpProbe.Answer(true, Optional.empty()));
        List<SeedStatus> all =
                resolve(absent(1, "x"), absent(2, "b"), absent(3, "c"), absent(4, "d"));
        assertThat(all.get(0).handshake()).contains(SELF);
        assertThat(all.get(1).signOfLife()).contains(new SignOfLife.Running(7848));
        assertThat(all.get(2).signOfLife()).contains(new SignOfLife.Standalone());
        assertThat(all).map(SeedStatus::isRunning).containsExactly(true, true, true, false);
    }

    @Test
    void aNodeGetsTimeToConnectToThisNode() {
        nowMillis = 9_999;
        assertThat(resolve(reached(2, "b")).getFirst().signOfLife()).isEmpty();
        nowMillis = 10_000;
        assertThat(resolve(reached(2, "b")).getFirst().signOfLife())
                .contains(new SignOfLife.OneWay());
        callers.put(new NodeId("b"), handshake("b", 2));
        assertThat(resolve(reached(2, "b")).getFirst().signOfLife()).isEmpty();
    }

    private List<SeedStatus> resolve(SeedStatus... seeds) {
        return new SeedResolver(
                        SELF,
                        known,
                        callers,
                        node -> Optional.ofNullable(http.get(node)),
                        -1000,
                        nowMillis)
                .resolve(List.of(seeds));
    }

    private static SeedStatus absent(int number, String lastId) {
        return status(number, lastId, false, SILENT);
    }

    private static SeedStatus reached(int number, String id) {
        return status(number, id, true, PeerProblem.NONE);
    }

    private static SeedStatus status(int number, String id, boolean reached, PeerProblem problem) {
        return new SeedStatus(
                new SeedNode(address(number), OptionalInt.empty()),
                Optional.of(handshake(id, number)),
                reached,
                0,
                problem,
                Optional.empty());
    }

    private static Handshake handshake(String id, int number) {
        return new Handshake(new NodeId(id), number, Optional.empty(), address(number), 9848, 7848);
    }

    private static NodeAddress address(int number) {
        return new NodeAddress("10.0.0." + number, 8848);
    }
}
