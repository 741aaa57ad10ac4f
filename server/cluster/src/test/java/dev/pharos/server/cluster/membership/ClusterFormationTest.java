package dev.pharos.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.report.ClusterLineage;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.NodeTrouble;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.seed.SeedList;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerProblem;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.cluster.SeedNodes;
import dev.pharos.server.spi.log.StateMemoryLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Decisions of a single node. {@link ClusterMembershipTest} shows that several nodes come to the
 * same one.
 */
final class ClusterFormationTest {
    private static final String SEEN = "no leader: as node 10.0.0.1:8848 sees it, ";
    private static final SeedNodes LIST = SeedNodes.parse("10.0.0.1 10.0.0.2", "test", 8848);

    @Test
    void letsTheEmptyNodeWithTheLowestIdFound() {
        assertThat(ClusterFormation.decide(clusterObservation("a", empty(), other("b", empty()))))
                .isEqualTo(new ClusterFormation.Found());
        assertThat(
                        ClusterFormation.decide(
                                        clusterObservation("b", empty(), other("a", empty())))
                                .toString())
                .contains("a is founding the cluster");
    }

    @Test
    void leavesFoundingToANodeWithData() {
        assertThat(
                        ClusterFormation.decide(
                                        clusterObservation("a", empty(), other("b", filled())))
                                .toString())
                .contains("the node at 10.0.0.2:8848 has data, so it is founding the cluster");
    }

    @Test
    void foundsWithDataIfTheOthersAreEmpty() {
        assertThat(ClusterFormation.decide(clusterObservation("b", filled(), other("a", empty()))))
                .isEqualTo(new ClusterFormation.Found());
    }

    @Test
    void joinsARecoveredClusterAlthoughALostMemberIsBack() {
        String recovered = ClusterLineage.next("c1", new Random(1));
        assertThat(
                        ClusterFormation.decide(
                                clusterObservation(
                                        "a", empty(), member(2, "c1"), member(3, recovered))))
                .isEqualTo(new ClusterFormation.Join(recovered));
        assertThat(
                        ClusterFormation.decide(
                                clusterObservation(
                                        "a", empty(), member(2, "c2"), member(3, recovered))))
                .isInstanceOf(ClusterFormation.Refuse.class);
    }

    @Test
    void doesNotJoinAnUnreachableNode() {
        SeedStatus unproved =
                new SeedStatus(
                        entry(2),
                        Optional.of(greeting("b", 2, Optional.of("c1"))),
                        false,
                        0,
                        new PeerProblem(PeerProblem.Kind.FAILED, "it does not know the secret"),
                        Optional.empty());

        assertThat(ClusterFormation.decide(clusterObservation("a", empty(), unproved)).toString())
                .contains("waiting for 10.0.0.2:8848 (it does not know the secret)");
    }

    @Test
    void joinsAClusterOnceAllEntriesHaveBeenTried() {
        NodeReport member =
                new NodeReport(
                        Optional.of("c1"),
                        LIST,
                        "test",
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        StateMemoryLimits.NONE,
                        FeatureLevel.CURRENT.number(),
                        NodeTrouble.NONE,
                        Optional.empty(),
                        Optional.empty());

        assertThat(ClusterFormation.decide(clusterObservation("a", empty(), other("b", member))))
                .isEqualTo(new ClusterFormation.Join("c1"));
        assertThat(
                        ClusterFormation.decide(
                                        clusterObservation(
                                                "a", empty(), other("b", member), notContacted()))
                                .toString())
                .contains("contacting the listed nodes");
    }

    @Test
    void namesTheClusterThatIsBeingJoined() {
        ClusterObservation observation = clusterObservation("a", empty(), other("b", empty()));

        assertThat(refusal(observation, new ClusterFormation.Join("c1")))
                .isEqualTo(SEEN + "this node is joining the cluster c1; try again in a moment");
        assertThat(refusal(observation, new ClusterFormation.Found()))
                .isEqualTo(SEEN + "this node is founding the cluster; try again in a moment");
    }

    @Test
    void tellsThatAJoiningNodeWaitsToBeAdded() {
        ClusterStateFile.Content joining =
                ClusterStateFile.Content.BLANK.in(ClusterStateFile.Stage.JOINING, "c1");
        for (RaftRole role : List.of(RaftRole.LEADER, RaftRole.CANDIDATE)) {
            ClusterObservation waiting = clusterObservation("b", empty(), other("a", member(role)));
            Fault now = status(waiting, new ClusterFormation.Join("c1"), joining).noLeader();

            assertThat(now.message()).contains("is waiting to be added to the cluster c1");
        }
    }

    @Test
    void doesNotTellAMemberThatStartsToWaitForBeingAdded() {
        ClusterStateFile.Content content =
                ClusterStateFile.Content.BLANK.in(ClusterStateFile.Stage.MEMBER, "c1");
        ClusterObservation starting =
                clusterObservation("b", filled(), other("a", member(RaftRole.CANDIDATE)));

        Fault reason = status(starting, new ClusterFormation.Join("c1"), content).noLeader();

        assertThat(reason.message()).startsWith(SEEN + "this node is starting");
    }

    @Test
    void namesALeaderThatOnlyThisNodeCannotReach() {
        List<NodeId> voters = List.of(new NodeId("a"), new NodeId("b"), new NodeId("c"));
        SeedStatus follower = other("a", following("c", voters));
        SeedStatus leader =
                new SeedStatus(
                        entry(3),
                        Optional.of(greeting("c", 3, Optional.of("c1"))),
                        false,
                        -11_000,
                        new PeerProblem(PeerProblem.Kind.FAILED, "it does not answer"),
                        Optional.empty());
        ClusterStateFile.Content content =
                ClusterStateFile.Content.BLANK.in(ClusterStateFile.Stage.MEMBER, "c1");

        ClusterObservation observation =
                clusterObservation("b", following("c", voters), follower, leader);

        assertThat(
                        status(observation, new ClusterFormation.Join("c1"), content)
                                .noLeader()
                                .message())
                .startsWith(
                        SEEN
                                + "this node cannot reach the leader, although other nodes can:"
                                + " 10.0.0.3:8848 has been unreachable for 11 s (it does not"
                                + " answer); 2 of 3 members are reachable, and a majority needs 2;"
                                + " use another node");
    }

    @Test
    void namesAMemberThatHasNotBegunAsStarting() {
        NodeReport own = following("a", List.of(new NodeId("a"), new NodeId("b")));
        ClusterStateFile.Content content =
                ClusterStateFile.Content.BLANK.in(ClusterStateFile.Stage.MEMBER, "c1");
        Function<NodeReport, String> reason =
                other ->
                        status(
                                        clusterObservation("b", own, other("a", other)),
                                        new ClusterFormation.Join("c1"),
                                        content)
                                .noLeader()
                                .message();

        assertThat(reason.apply(filled()))
                .startsWith(SEEN + "this node is waiting for 10.0.0.2:8848 to start or respond")
                .contains("2 of 2");
        assertThat(reason.apply(member(RaftRole.CANDIDATE)))
                .startsWith(SEEN + "an election is in progress");
    }

    private static NodeReport following(String leader, List<NodeId> voters) {
        RaftStatus status =
                new RaftStatus(
                        RaftRole.FOLLOWER,
                        1,
                        Optional.empty(),
                        Optional.of(new NodeId(leader)),
                        0,
                        Duration.ZERO,
                        Duration.ZERO);
        return new NodeReport(
                Optional.of("c1"),
                LIST,
                "test",
                false,
                Optional.empty(),
                Optional.of(status),
                voters,
                StateMemoryLimits.NONE,
                FeatureLevel.CURRENT.number(),
                NodeTrouble.NONE,
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void distinguishesNodesWithoutDataFromUnreachableOnes() {
        assertThat(firstIsEmptied("a", "b"))
                .startsWith(
                        SEEN
                                + "10.0.0.2:8848 has restarted with an empty data folder;"
                                + " 1 of 2 members are reachable, and a majority needs 2; if the"
                                + " data folders of these nodes still exist, put them back");
        assertThat(firstIsEmptied("a", "b", "c"))
                .as("with the third node there is a majority")
                .endsWith(
                        "1 of 3 members are reachable, and a majority needs 2; start the missing"
                                + " nodes, or repair the network between them");
    }

    /** Returns the reason that the second of these members gives when it reaches no other one. */
    private static String firstIsEmptied(String... voters) {
        NodeReport own =
                new NodeReport(
                        Optional.of("c1"),
                        LIST,
                        "test",
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Stream.of(voters).map(NodeId::new).toList(),
                        StateMemoryLimits.NONE,
                        FeatureLevel.CURRENT.number(),
                        NodeTrouble.NONE,
                        Optional.empty(),
                        Optional.empty());
        ClusterStateFile.Content content =
                ClusterStateFile.Content.BLANK
                        .in(ClusterStateFile.Stage.MEMBER, "c1")
                        .with(new TreeMap<>(Map.of(new NodeId("a"), entry(2).address())));
        ClusterObservation observation = clusterObservation("b", own, other("new", empty()));
        return status(observation, new ClusterFormation.Join("c1"), content).noLeader().message();
    }

    private static NodeReport member(RaftRole role) {
        return member(role, LIST);
    }

    private static NodeReport member(RaftRole role, SeedNodes seeds) {
        RaftStatus status =
                new RaftStatus(
                        role,
                        1,
                        Optional.empty(),
                        Optional.empty(),
                        0,
                        Duration.ZERO,
                        Duration.ZERO);
        return new NodeReport(
                Optional.of("c1"),
                seeds,
                "test",
                false,
                Optional.empty(),
                Optional.of(status),
                List.of(new NodeId("a")),
                StateMemoryLimits.NONE,
                FeatureLevel.CURRENT.number(),
                NodeTrouble.NONE,
                Optional.empty(),
                Optional.empty());
    }

    private static String refusal(ClusterObservation observation, ClusterFormation formation) {
        return leaderless(observation, formation).message();
    }

    private static Fault leaderless(ClusterObservation observation, ClusterFormation formation) {
        return status(observation, formation, ClusterStateFile.Content.BLANK).noLeader();
    }

    private static MembershipStatus status(
            ClusterObservation observation,
            ClusterFormation formation,
            ClusterStateFile.Content content) {
        return new MembershipStatus(observation, Map.of(), formation, content, -1000, 0);
    }

    private static ClusterObservation clusterObservation(
            String id, NodeReport own, SeedStatus... others) {
        Handshake self = greeting(id, 1, Optional.empty());
        List<SeedStatus> seeds = new ArrayList<>(Arrays.asList(others));
        seeds.add(
                new SeedStatus(
                        entry(1), Optional.of(self), false, 0, PeerProblem.NONE, Optional.empty()));
        SeedList seedList =
                new SeedList(LIST, "test", Optional.empty(), Optional.empty(), List.of());
        return new ClusterObservation(self, own, seedList, seeds);
    }

    private static SeedStatus other(String id, NodeReport report) {
        Handshake handshake = greeting(id, 2, Optional.empty());
        return new SeedStatus(
                entry(2), Optional.of(handshake), true, 0, PeerProblem.NONE, Optional.of(report));
    }

    private static SeedStatus member(int number, String cluster) {
        Handshake handshake = greeting("m" + number, number, Optional.of(cluster));
        return new SeedStatus(
                entry(number),
                Optional.of(handshake),
                true,
                0,
                PeerProblem.NONE,
                Optional.of(filled()));
    }

    private static SeedStatus notContacted() {
        return new SeedStatus(
                entry(3), Optional.empty(), false, 0, PeerProblem.UNTRIED, Optional.empty());
    }

    private static SeedNode entry(int number) {
        return new SeedNode(new NodeAddress("10.0.0." + number, 8848), OptionalInt.empty());
    }

    private static Handshake greeting(String id, int number, Optional<String> cluster) {
        return new Handshake(
                new NodeId(id),
                number,
                cluster,
                new NodeAddress("10.0.0." + number, 8848),
                9848,
                7848);
    }

    private static NodeReport empty() {
        return report(true);
    }

    private static NodeReport filled() {
        return report(false);
    }

    private static NodeReport report(boolean empty) {
        return new NodeReport(
                Optional.empty(),
                LIST,
                "test",
                empty,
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
