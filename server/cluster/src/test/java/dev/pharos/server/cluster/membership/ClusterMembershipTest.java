package dev.pharos.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.membership.TestCluster.TestNode;
import dev.pharos.server.cluster.report.NodeTrouble;
import dev.pharos.server.cluster.seed.SeedListReader;
import dev.pharos.server.cluster.seed.SeedListWatcher;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ListPreview;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.spi.finding.FindingKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Formation of a cluster, and changes of its members. */
@Execution(ExecutionMode.CONCURRENT)
final class ClusterMembershipTest {

    @TempDir Path folder;

    private TestCluster testCluster;

    @BeforeEach
    void open() throws IOException {
        testCluster = new TestCluster(folder);
    }

    @AfterEach
    void close() {
        // Errors are read first, because tasks that still run during the close may find their
        // executors closed, as in a real node.
        List<Throwable> broken = List.copyOf(testCluster.broken());
        testCluster.close();
        assertThat(broken).isEmpty();
    }

    @Test
    void isSteadyOnlyWhileNothingChanges() throws IOException {
        List<TestNode> all = startThree();
        ClusterView view = all.getFirst().membership().view();
        await().until(view::isSteady);
        assertThat(view.recent()).isSameAs(view.recent());

        all.getLast()
                .membership()
                .reportTrouble(new NodeTrouble(NodeTrouble.Kind.LOG, Phrase.of("slow")));
        await().until(() -> !view.isSteady());
        await().until(() -> view.now().nodes().getLast().problem().english(), "slow"::equals);
        await().until(view::isSteady);
        assertThat(view.recent().nodes().getLast().problem().english()).isEqualTo("slow");

        all.getLast().membership().close(); // stays connected, but sends no more reports
        await().until(() -> !view.isSteady());
    }

    @Test
    void foundsOneClusterInAnyStartOrder() throws IOException {
        List<TestNode> all = startThree();

        assertThat(all).extracting(TestNode::cluster).doesNotContain(Optional.empty());
        assertThat(all.stream().map(TestNode::cluster).distinct()).hasSize(1);
        assertThat(all.stream().filter(testNode -> testNode.group().done().contains("found")))
                .singleElement()
                .satisfies(testNode -> assertThat(testNode.id()).isEqualTo(new NodeId("a")));
        assertThat(testCluster.begun())
                .as("nodes that have run the founding steps")
                .containsExactly(all.get(0).id());
        ClusterView.Cluster seen = all.getLast().membership().view().now();
        assertThat(seen.nodes())
                .extracting(ClusterView.Node::liveness)
                .containsOnly(PeerLiveness.UP);
        assertThat(seen.leader().orElseThrow().id()).contains(new NodeId("a"));
        assertThat(seen.refusal()).isEmpty();
    }

    @Test
    void keepsTheLastStatusOfALostNode() throws IOException {
        List<TestNode> all = startThree();
        await().until(() -> seen(all.get(0), 2).status(), observed -> observed.isPresent());

        testCluster.stop(all.get(2));
        await().until(
                        () -> seen(all.get(0), 2).liveness(),
                        observed -> observed == PeerLiveness.SUSPECT);

        ClusterView.RaftStatus last = seen(all.get(0), 2).status().orElseThrow();
        assertThat(last.role()).isEqualTo(RaftRole.UNKNOWN);
        assertThat(last.term()).isEqualTo(1);
    }

    /** Holds for an unreachable node too, because it must load the whole state when it returns. */
    @Test
    void usesTheLowestMemoryLimitOfTheOtherNodes() throws IOException {
        List<TestNode> all = startThree();

        await().until(
                        () -> all.get(0).membership().peerMemoryLimits(),
                        observed -> observed.equals(TestCluster.memory("b")));
        await().until(
                        () -> all.get(2).membership().peerMemoryLimits(),
                        observed -> observed.equals(TestCluster.memory("a")));

        testCluster.stop(all.get(1));
        await().during(Duration.ofSeconds(3)) // longer than a report is valid
                .until(
                        () -> all.get(0).membership().peerMemoryLimits(),
                        observed -> observed.equals(TestCluster.memory("b")));
    }

    private static ClusterView.Node seen(TestNode by, int place) {
        return by.membership().view().now().nodes().get(place);
    }

    @Test
    void foundsNoClusterWhileANodeIsMissing() throws IOException {
        String list = testCluster.list(0, 1, 2);
        TestNode one = testCluster.start(0, "a", list);
        TestNode two = testCluster.start(1, "b", list);

        awaitRefusal(one, "2 of 3 nodes are up, and it is waiting for " + testCluster.entry(2));
        awaitRefusal(two, "connection refused");
        assertThat(one.group().done()).isEmpty();
        assertThat(one.membership().view().now().refusal()).isPresent();
    }

    @Test
    void foundsWithoutANodeThatTheOperatorExcludes() throws IOException {
        String list = testCluster.list(0, 1, 2);
        TestNode one = testCluster.start(0, "a", list);
        TestNode two = testCluster.start(1, "b", list);
        awaitRefusal(one, "2 of 3");

        assertThatThrownBy(() -> two.membership().formWithout("127.0.0.1:9"))
                .hasMessageContaining(
                        "without: 127.0.0.1:9 (expected: addresses from the node list ");
        two.membership().formWithout(testCluster.entry(2));

        awaitVoters(List.of(one, two), "a", "b");
        TestNode late = testCluster.start(2, "c", list);
        awaitVoters(List.of(one, two, late), "a", "b", "c");
        assertThatThrownBy(() -> two.membership().formWithout(testCluster.entry(2)))
                .hasMessageContaining("is founded already");
    }

    @Test
    void letsTheNodeWithDataFound() throws IOException {
        String list = testCluster.list(0, 1, 2);
        TestNode empty = testCluster.start(0, "a", list);
        TestNode filled = testCluster.start(1, "b", list, true);
        TestNode late = testCluster.start(2, "c", list);

        awaitVoters(List.of(empty, filled, late), "b", "a", "c");
        assertThat(filled.group().done()).contains("found");
        assertThat(empty.group().done()).contains("join");
    }

    @Test
    void refusesToMergeNodesWithData() throws IOException {
        String list = testCluster.list(0, 1);
        TestNode one = testCluster.start(0, "a", list, true);
        await().until(() -> one.cluster(), observed -> observed.isPresent());

        assertThatThrownBy(() -> testCluster.start(1, "b", list, true))
                .hasMessageContaining("already has its own data")
                .hasMessageContaining(testCluster.entry(0) + " belongs to the cluster")
                .hasMessageContaining("move their data folders elsewhere");
    }

    @Test
    void refusesACopiedDataFolder() throws IOException {
        List<TestNode> all = startThree();
        testCluster.stop(all.get(2));

        assertThatThrownBy(() -> testCluster.start(2, "a", testCluster.list(0, 1, 2), true))
                .hasMessageContaining(
                        "the node at " + testCluster.entry(0) + " has the same node id (a)")
                .hasMessageContaining("move its data folder elsewhere");
    }

    @Test
    void refusesACopiedNodeIdWithoutData() throws IOException {
        String list = testCluster.list(0, 1, 2);
        TestNode one = testCluster.start(0, "a", list);
        testCluster.start(1, "b", list);
        TestNode copy = testCluster.start(2, "a", list);

        awaitRefusal(copy, "has the same node id (a)");
        assertThat(one.group().done()).isEmpty();
    }

    @Test
    void refusesToMergeClusters() throws IOException {
        TestNode one = testCluster.start(0, "a", testCluster.list(0), true);
        TestNode two = testCluster.start(1, "b", testCluster.list(1), true);
        await().until(() -> one.cluster(), observed -> observed.isPresent());
        await().until(() -> two.cluster(), observed -> observed.isPresent());

        TestNode newcomer = testCluster.start(2, "c", testCluster.list(0, 1, 2));
        testCluster.write(0, testCluster.list(0, 1, 2));
        testCluster.write(1, testCluster.list(0, 1, 2));

        awaitRefusal(newcomer, one.cluster().orElseThrow());
        awaitRefusal(newcomer, two.cluster().orElseThrow());
        await().untilAsserted(
                        () ->
                                assertThat(one.membership().view().now().nodes())
                                        .extracting(node -> node.problem().english())
                                        .anySatisfy(
                                                problem ->
                                                        assertThat(problem)
                                                                .contains(
                                                                        one.cluster().orElseThrow(),
                                                                        two.cluster()
                                                                                .orElseThrow())));
        assertThat(one.voters()).containsExactly(new NodeId("a"));
    }

    @Test
    void reportsDifferentLists() throws IOException {
        TestNode one = testCluster.start(0, "a", testCluster.list(0, 1));
        TestNode two = testCluster.start(1, "b", testCluster.list(0, 1, 2));

        awaitRefusal(one, "the nodes have different lists");
        awaitRefusal(one, testCluster.entry(2));
        awaitRefusal(two, "waiting for " + testCluster.entry(2));
        testCluster.write(1, testCluster.list(1, 0));
        awaitVoters(List.of(one, two), "a", "b");
    }

    @Test
    void reportsANodeMissingFromItsOwnList() throws IOException {
        TestNode one = testCluster.start(0, "a", testCluster.list(1));
        testCluster.start(1, "b", testCluster.list(1, 2));

        awaitRefusal(one, "this node is not listed in " + testCluster.file(0));
        awaitRefusal(one, "this node's address, 127.0.0.1:1");
    }

    @Test
    void showsAMemberMissingFromItsOwnList() throws IOException {
        TestNode one = testCluster.start(0, "a", testCluster.list(0));
        awaitVoters(List.of(one), "a");
        assertThat(one.membership().view().now().ownNode().problem().english()).isEmpty();
        testCluster.write(0, testCluster.list(1));
        await().untilAsserted(
                        () ->
                                assertThat(
                                                one.membership()
                                                        .view()
                                                        .now()
                                                        .ownNode()
                                                        .problem()
                                                        .english())
                                        .isEqualTo("not in " + testCluster.file(0)));
    }

    @Test
    void replacesAMemberThatLostItsData() throws IOException {
        List<TestNode> all = startThree();
        testCluster.stop(all.get(2));
        testCluster.wipe(2);

        TestNode again = testCluster.start(2, "d", testCluster.list(0, 1, 2));

        awaitVoters(List.of(all.get(0), all.get(1), again), "a", "b", "d");
        assertThat(all.get(0).group().done()).contains("replace c by d");
        assertThat(again.cluster()).isEqualTo(all.get(0).cluster());
    }

    @Test
    void addsListedNodesAndRemovesUnlistedOnes() throws IOException {
        List<TestNode> all = startThree();
        testCluster.write(1, testCluster.list(0, 1, 2, 3));
        TestNode fourth = testCluster.start(3, "d", testCluster.list(0, 1, 2, 3));
        awaitVoters(List.of(all.get(0), fourth), "a", "b", "c", "d");

        testCluster.stop(all.get(2));
        testCluster.write(0, testCluster.list(0, 1, 3));
        testCluster.write(1, testCluster.list(0, 1, 3));
        assertThat(all.get(0).voters()).contains(new NodeId("c"));
        testCluster.write(3, testCluster.list(0, 1, 3));

        awaitVoters(List.of(all.get(0), fourth), "a", "b", "d");
    }

    @Test
    void addsANodeWhoseListLacksTheLeader() throws IOException {
        List<TestNode> all = startThree();
        testCluster.write(1, testCluster.list(1, 2, 3));

        TestNode fourth = testCluster.start(3, "d", testCluster.list(1, 3));

        awaitVoters(List.of(all.get(0), fourth), "a", "b", "c", "d");
        await().until(() -> fourth.stateFile().content().known().size(), observed -> observed == 4);
    }

    @Test
    void removesAMemberOnlyAfterItsReplacementVotesAndTakesItBack() throws IOException {
        List<TestNode> all = startThree();
        ClusterMembership old = all.get(2).membership();
        IntStream.range(0, 3).forEach(place -> testCluster.write(place, testCluster.list(0, 1, 3)));
        await().untilAsserted(
                        () ->
                                assertThat(preview(all.get(0), Optional.empty()).get(2))
                                        .endsWith("a new node has become a voting member"));
        awaitObstacle(all.get(0), FindingKind.REPLACEMENT_AWAITED);
        await().during(Duration.ofSeconds(1))
                .until(() -> all.get(0).voters().size(), observed -> observed == 3);

        TestNode fourth = testCluster.start(3, "d", testCluster.list(0, 1, 3));
        awaitVoters(List.of(all.get(0), fourth), "a", "b", "d");
        assertThat(all.get(0).group().done()).endsWith("add d", "remove c");
        await().until(
                        () -> all.get(2).stateFile().content().stage(),
                        observed -> observed == ClusterStateFile.Stage.REMOVED);
        assertThat(old.view().now().refusal().orElseThrow().message()).contains("was removed");

        testCluster.stop(all.get(2));
        TestNode again = testCluster.start(2, "c", testCluster.list(0, 1, 2), true);
        assertThat(again.membership().removedReason().orElseThrow().message())
                .contains("node 127.0.0.1:3 was removed from the cluster", "add 127.0.0.1:3");

        testCluster.write(1, testCluster.list(0, 1, 2, 3));
        awaitVoters(List.of(again), "a", "b", "c", "d");
        await().until(() -> again.membership().removedReason(), observed -> observed.isEmpty());
    }

    @Test
    void keepsAMemberThatTheMajorityNeeds() throws IOException {
        List<TestNode> all = startThree();
        testCluster.stop(all.get(2));
        testCluster.write(0, testCluster.list(0, 2));
        testCluster.write(1, testCluster.list(0, 2));
        awaitObstacle(all.get(0), FindingKind.MAJORITY_AWAITED);

        await().untilAsserted(
                        () ->
                                assertThat(preview(all.get(0), Optional.empty()))
                                        .contains(
                                                "127.0.0.1:2 LEAVES 0 s after the last running"
                                                        + " member stops listing it",
                                                "only 1 of the 2 members would be running, which is"
                                                        + " not a majority; start the stopped"
                                                        + " members first"));
        await().during(Duration.ofSeconds(1))
                .until(() -> all.get(0).voters().size(), observed -> observed == 3);
    }

    @Test
    void addsNoNodeThatCannotReadTheLog() throws IOException {
        TestNode one = testCluster.start(0, "a", testCluster.list(0, 1), true);
        one.membership().requireLevel(() -> FeatureLevel.CURRENT.number() + 1);
        TestNode earlier = testCluster.start(1, "b", testCluster.list(0, 1));

        await().untilAsserted(
                        () ->
                                assertThat(preview(one, Optional.empty()))
                                        .anyMatch(
                                                line ->
                                                        line.startsWith(
                                                                "127.0.0.1:2 cannot join because it"
                                                                        + " runs an earlier")));
        awaitObstacle(one, FindingKind.RELEASE_TOO_EARLY);
        await().until(() -> earlier.group().done(), observed -> observed.contains("join"));
        await().during(Duration.ofSeconds(1))
                .until(() -> one.voters().size(), observed -> observed == 1);

        one.membership().requireLevel(FeatureLevel.CURRENT::number);
        awaitVoters(List.of(one, earlier), "a", "b");
    }

    @Test
    void previewsAListThatIsNotInUse() throws IOException {
        TestNode asked = startThree().get(1);

        assertThat(preview(asked, Optional.of(testCluster.list(1, 2, 3))))
                .containsExactly(
                        "127.0.0.1:1 LEAVES 0 s after the last running member stops listing it, but"
                                + " not before a new node has become a voting member; currently"
                                + " listed by 127.0.0.1:1, 127.0.0.1:2, 127.0.0.1:3",
                        "127.0.0.1:2 STAYS ",
                        "127.0.0.1:3 STAYS ",
                        "127.0.0.1:4 JOINS once it is running and at least one member lists it");
        ListPreview even = asked.membership().preview(Optional.of(testCluster.list(0, 1, 2, 3)));
        assertThat(even.mistakes()).isEmpty();
        assertThat(even.notes())
                .singleElement()
                .asString()
                .contains("no more failures than 3", "every acknowledged write is in both rooms");
        assertThat(preview(asked, Optional.of("typo.example,10.0.0.1,10.0.0.2")))
                .contains(
                        "the name typo.example resolves to no address",
                        "the list names none of the members; it may belong to another cluster");
        assertThat(preview(asked, Optional.of("127.0.0.1:1\n127.0.0.1:x")).getLast())
                .contains("the list line 2: ");
        assertThat(
                        preview(
                                        asked,
                                        Optional.of(
                                                testCluster.list(0, 1)
                                                        + "\n127.0.0.1:3?raft_port=9"))
                                .getLast())
                .startsWith("127.0.0.1:3 runs with the peer port");
        assertThat(asked.voters()).hasSize(3);
    }

    @Test
    void previewsAnEntryOfAnotherCluster() throws IOException {
        List<TestNode> all = startThree();
        awaitVoters(List.of(testCluster.start(3, "d", testCluster.list(3))), "d");
        testCluster.write(0, testCluster.list(0, 1, 2, 3));

        await().untilAsserted(
                        () ->
                                assertThat(preview(all.get(0), Optional.empty()))
                                        .anyMatch(
                                                line ->
                                                        line.startsWith("127.0.0.1:4 cannot join")
                                                                && line.contains(
                                                                        "belongs to the cluster")));
    }

    /** Without the leader, the replacement is not made. */
    @Test
    void previewsAWipedMemberInOneLine() throws IOException {
        List<TestNode> all = startThree();
        await().until(
                        () -> all.get(1).stateFile().content().known().size(),
                        observed -> observed == 3);
        testCluster.stop(all.get(0));
        testCluster.stop(all.get(2));
        testCluster.wipe(2);
        testCluster.start(2, "d", testCluster.list(0, 1, 2));

        String expected =
                "127.0.0.1:3 JOINS in place of the former member at 127.0.0.1:3,"
                        + " once it has caught up";
        await().untilAsserted(
                        () ->
                                assertThat(preview(all.get(1), Optional.empty()))
                                        .filteredOn(line -> line.startsWith("127.0.0.1:3"))
                                        .containsExactly(expected));
    }

    private static void awaitObstacle(TestNode node, FindingKind kind) {
        ClusterMembership membership = node.membership();
        await().untilAsserted(
                        () ->
                                assertThat(
                                                membership.obstacles(
                                                        membership.currentStatus().observation()))
                                        .anyMatch(finding -> finding.kind() == kind));
    }

    /** Returns a line for each node, and then the mistakes. */
    private static List<String> preview(TestNode asked, Optional<String> list) {
        ListPreview preview = asked.membership().preview(list);
        return Stream.concat(
                        preview.nodes().stream()
                                .map(
                                        one ->
                                                one.address()
                                                        + " "
                                                        + one.change()
                                                        + " "
                                                        + one.detail()),
                        preview.mistakes().stream().map(Phrase::english))
                .toList();
    }

    /** The disk may be full, which must not cost the cluster a member. */
    @Test
    void remainsAMemberIfItsStateFileCannotBeWritten() throws IOException {
        List<TestNode> all = startThree();
        // The node would delete an empty folder, as it deletes a leftover temporary file.
        Path inTheWay = folder.resolve("node0").resolve("cluster.new/in the way");
        Files.createDirectories(inTheWay);
        testCluster.write(0, testCluster.list(0, 1, 2, 3));
        TestNode fourth = testCluster.start(3, "d", testCluster.list(0, 1, 2, 3));
        awaitVoters(List.of(fourth), "a", "b", "c", "d");
        TestNode unable = all.get(0);
        assertThat(unable.stateFile().content().known()).doesNotContainKey(new NodeId("d"));
        assertThat(unable.membership().view().now().refusal()).isEmpty();

        Files.delete(inTheWay);

        await().until(
                        () -> unable.stateFile().content().known(),
                        observed -> observed.containsKey(new NodeId("d")));
        assertThat(unable.membership().view().now().refusal()).isEmpty();
    }

    @Test
    void restartsAMemberWithoutWaitingForOthers() throws IOException {
        List<TestNode> all = startThree();
        Optional<String> cluster = all.get(0).cluster();
        all.forEach(testCluster::stop);

        TestNode alone = testCluster.start(2, "c", testCluster.list(0, 1, 2), true);

        assertThat(alone.group().done()).containsExactly("join");
        assertThat(alone.cluster()).isEqualTo(cluster);
        awaitRefusal(alone, "1 of 3 members are reachable, and a majority needs 2");
        awaitRefusal(alone, testCluster.entry(0) + " has been unreachable for ");
    }

    @Test
    void refusesToStartAMemberWithoutItsLog() throws IOException {
        List<TestNode> all = startThree();
        testCluster.stop(all.get(2));

        assertThatThrownBy(() -> testCluster.start(2, "c", testCluster.list(0, 1, 2), false))
                .hasMessageContaining("its Raft log is missing");
    }

    @Test
    void foundsNoClusterWhileANameResolvesToTooFewNodes() throws IOException {
        TestNode one = testCluster.start(0, "a", named(0, 0), false);
        TestNode two = testCluster.start(1, "b", named(1, 2), false);

        awaitRefusal(one, "pharos.cluster.size is not set");
        awaitRefusal(two, "resolves to 1 addresses of 2");
        assertThat(one.group().done()).isEmpty();
        assertThat(two.group().done()).isEmpty();
    }

    @Test
    void foundsWhenANameResolvesToAllNodes() throws IOException {
        TestNode one = testCluster.start(0, "a", named(0, 1), false);

        awaitVoters(List.of(one), "a");
    }

    @Test
    void foundsAtThreeAddressesAndAddsLaterNodes() throws IOException {
        List<String> hosts = new CopyOnWriteArrayList<>(List.of(TestCluster.host(0)));
        TestNode one = testCluster.startApart(0, "a", named(hosts));
        TestNode two = testCluster.startApart(1, "b", named(hosts));
        awaitRefusal(one, "resolves to 1 addresses (expected: 3 or more");
        awaitRefusal(two, "wait until the DNS name also resolves to this node");
        hosts.add(TestCluster.host(1));
        awaitRefusal(two, "resolves to 2 addresses (expected: 3 or more");

        TestNode three = testCluster.startApart(2, "c", named(hosts));
        hosts.add(TestCluster.host(2));
        awaitRefusal(two, "a will found the cluster once the addresses have been stable for 10 s");
        awaitVoters(List.of(one, two, three), "a", "b", "c");
        TestNode first = testCluster.startApart(3, "0", named(hosts));
        hosts.add(TestCluster.host(3));

        awaitVoters(List.of(one, two, three, first), "a", "b", "c", "0");
        assertThat(testCluster.begun()).containsExactly(one.id());
    }

    /** On container platforms, a replacement also has a new address. */
    @Test
    void replacesLostMembersBehindANameButKeepsAbsentOnes() throws IOException {
        List<String> hosts =
                new CopyOnWriteArrayList<>(
                        List.of(TestCluster.host(0), TestCluster.host(1), TestCluster.host(2)));
        TestNode one = testCluster.startApart(0, "a", named(hosts));
        TestNode two = testCluster.startApart(1, "b", named(hosts));
        TestNode three = testCluster.startApart(2, "c", named(hosts));
        awaitVoters(List.of(one, two, three), "a", "b", "c");

        testCluster.stop(three);
        hosts.remove(TestCluster.host(2));
        await().until(() -> one.membership().currentStatus().observation().reaches(two.id()));
        await().until(
                        () ->
                                one.membership()
                                        .currentStatus()
                                        .observation()
                                        .own()
                                        .seeds()
                                        .seeds()
                                        .size(),
                        observed -> observed == 2);
        assertThat(one.voters()).contains(three.id());
        await().untilAsserted(
                        () ->
                                assertThat(preview(one, Optional.empty()))
                                        .hasSize(3)
                                        .endsWith("127.0.0.3:1 STAYS not reached"));
        TestNode other = testCluster.startApart(3, "d", named(hosts));
        hosts.add(TestCluster.host(3));

        awaitVoters(List.of(one, two, other), "a", "b", "d");
        assertThat(one.group().done()).contains("replace c by d");

        TestNode more = testCluster.startApart(4, "e", named(hosts));
        hosts.add(TestCluster.host(4));
        awaitVoters(List.of(one, two, other, more), "a", "b", "d", "e");
        testCluster.stop(other);
        hosts.remove(TestCluster.host(3));
        awaitVoters(List.of(one, two, more), "a", "b", "e");
    }

    private SeedListWatcher named(List<String> hosts) throws IOException {
        return new SeedListWatcher(
                testCluster.runtime(),
                new SeedListReader(
                        new SeedListReader.InKey(Phrase.of("test"), testCluster.name()),
                        1,
                        0,
                        Optional.empty(),
                        _ -> List.copyOf(hosts)));
    }

    /**
     * Returns the list of a name that resolves to one node, with {@code size} as the expected
     * number of nodes.
     */
    private SeedListWatcher named(int place, int size) throws IOException {
        String named = testCluster.entry(place).replace("127.0.0.1", "nodes.example");
        return new SeedListWatcher(
                testCluster.runtime(),
                new SeedListReader(
                        new SeedListReader.InKey(Phrase.of("test"), named),
                        1,
                        size,
                        Optional.empty(),
                        _ -> List.of("127.0.0.1")));
    }

    private List<TestNode> startThree() throws IOException {
        String list = testCluster.list(0, 1, 2);
        TestNode three = testCluster.start(2, "c", list);
        TestNode one = testCluster.start(0, "a", list);
        TestNode two = testCluster.start(1, "b", list);
        List<TestNode> all = List.of(one, two, three);
        awaitVoters(all, "a", "b", "c");
        for (TestNode testNode : all) {
            await().until(
                            () -> testNode.stateFile().content().stage(),
                            observed -> observed == ClusterStateFile.Stage.MEMBER);
            await().until(
                            () -> testNode.stateFile().content().known().size(),
                            observed -> observed == 3);
        }
        return all;
    }

    private static void awaitVoters(List<TestNode> testNodes, String... ids) {
        List<NodeId> expected = List.of(ids).stream().map(NodeId::new).toList();
        for (TestNode testNode : testNodes) {
            await().untilAsserted(
                            () ->
                                    assertThat(testNode.voters())
                                            .as(testNode.refusal())
                                            .containsExactlyInAnyOrderElementsOf(expected));
        }
    }

    private static void awaitRefusal(TestNode testNode, String part) {
        await().untilAsserted(() -> assertThat(testNode.refusal()).contains(part));
    }
}
