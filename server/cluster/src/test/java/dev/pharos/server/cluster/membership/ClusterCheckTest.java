package dev.pharos.server.cluster.membership;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.membership.TestCluster.TestNode;
import dev.pharos.server.cluster.report.HttpProbe;
import dev.pharos.server.cluster.report.NodeTrouble;
import dev.pharos.server.cluster.seed.SeedListReader;
import dev.pharos.server.cluster.seed.SeedListWatcher;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants mistakes among nodes with real connections, and follows the remedies. */
final class ClusterCheckTest {
    private final TestCluster cluster;
    private final Map<TestNode, ClusterCheck> checks = new HashMap<>();

    ClusterCheckTest(@TempDir Path folder) {
        cluster = new TestCluster(folder);
    }

    @AfterEach
    void stop() {
        cluster.close();
        assertThat(cluster.broken()).isEmpty();
    }

    @Test
    void refusedEntryLastsUntilItsNodeStarts() throws IOException {
        TestNode one = start(0, "a", cluster.list(0, 1, 2));
        start(1, "b", cluster.list(0, 1, 2));

        assertThat(awaitFinding(one, "entry-refused").place()).startsWith("127.0.0.1:");
        await().until(
                        () -> awaitFinding(one, "not-founded").remedy(),
                        seen -> seen.endsWith("`pharos cluster form --without 127.0.0.1:3`"));
        start(2, "c", cluster.list(0, 1, 2));
        awaitNone(one);
    }

    @Test
    void aNodeThatAnswersOverHttpIsNeverLeftOut() throws IOException {
        cluster.answerOverHttp(1, Optional.of(new HttpProbe.Answer(true, Optional.empty())));
        TestNode one = start(0, "a", cluster.list(0, 1));
        assertThat(awaitFinding(one, "node-standalone").place()).isEqualTo("127.0.0.1:2");
        assertThat(awaitFinding(one, "not-founded").remedy()).doesNotContain("--without");
        assertThatThrownBy(() -> one.membership().formWithout("127.0.0.1:2"))
                .hasMessageContaining("restart it in cluster mode");

        cluster.answerOverHttp(1, Optional.of(new HttpProbe.Answer(false, Optional.empty())));
        assertThatThrownBy(() -> one.membership().formWithout("127.0.0.1:2"))
                .hasMessageContaining("open the TCP port");
        awaitFinding(one, "peer-port-closed");

        cluster.answerOverHttp(1, Optional.empty());
        one.membership().formWithout("127.0.0.1:2");
        await().until(one::cluster, Optional::isPresent);
    }

    @Test
    void tellsSilenceAnotherProgramAndAnotherVersionApart() throws IOException {
        byte[] welcomeOfVersion99 =
                ByteBuffer.allocate(18)
                        .putInt(14)
                        .put((byte) 2)
                        .put((byte) 0)
                        .putLong(0)
                        .putInt(99)
                        .array();
        try (ServerSocket silent = answering(new byte[0]);
                ServerSocket http =
                        answering("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(US_ASCII));
                ServerSocket newer = answering(welcomeOfVersion99)) {
            // A label of this length is refused without asking a name server.
            String unknown = "n".repeat(70) + ".invalid:8848";
            TestNode one =
                    start(
                            0,
                            "a",
                            String.join(
                                    "\n",
                                    cluster.entry(0),
                                    entry(11, silent),
                                    entry(12, http),
                                    entry(13, newer),
                                    unknown));

            assertThat(awaitFinding(one, "entry-not-a-node").place()).isEqualTo(entry(12, http));
            assertThat(awaitFinding(one, "version-cannot-join").cause())
                    .contains(entry(13, newer), "version 99");
            assertThat(awaitFinding(one, "entry-unresolved").place()).isEqualTo(unknown);
            await().until(
                            () -> findings(one),
                            seen -> seen.contains(FindingKind.ENTRY_SILENT.at(entry(11, silent))));
            assertThat(one.refusal())
                    .contains("install the same release")
                    .doesNotContain("start them");

            cluster.write(0, cluster.entry(0));
            awaitNone(one);
        }
    }

    @Test
    void namesBothSpellingsOfANodeThatIsListedTwice() throws IOException {
        String byName = cluster.entry(0).replace("127.0.0.1", "localhost");
        TestNode one = start(0, "a", cluster.entry(0) + "\n" + byName);

        assertThat(awaitFinding(one, "node-listed-twice").cause())
                .contains(cluster.entry(0), byName);
        cluster.write(0, cluster.entry(0));
        awaitNone(one);
    }

    @Test
    void findsMistakesInTheListOfARunningNode() throws IOException {
        TestNode one = startThree().getFirst();

        cluster.write(0, cluster.list(0, 1, 2) + "\n" + cluster.entry(1).replace(":2?", ":9?"));
        assertThat(awaitFinding(one, "node-listed-twice").cause())
                .contains(cluster.entry(1), ":9?");
        assertThat(awaitFinding(one, "lists-differ").remedy())
                .isEqualTo("give all nodes the same node list");

        cluster.write(0, cluster.list(1, 2));
        assertThat(awaitFinding(one, "node-not-listed").remedy()).contains("127.0.0.1:1");

        // This list is refused, so nothing connects to its second address.
        cluster.write(0, "localhost:8848\n192.0.2.1:8848");
        assertThat(awaitFinding(one, "localhost-listed").cause())
                .contains("192.0.2.1:8848 cannot reach");

        cluster.write(0, cluster.list(0, 1, 2));
        awaitNone(one);
    }

    @Test
    void wrongSecretIsFoundOnBothSidesAndInTheRefusal() throws IOException {
        List<TestNode> nodes = startThree();
        TestNode odd = nodes.getLast();
        odd.connections().setSecret("other");

        assertThat(awaitFinding(nodes.getFirst(), "wrong-secret").place())
                .isEqualTo(cluster.entry(2));
        awaitFinding(odd, "wrong-secret");
        await().untilAsserted(
                        () ->
                                assertThat(odd.refusal())
                                        .contains("1 of 3", "run `pharos cluster token`")
                                        .doesNotContain("repair the network"));

        nodes.forEach(node -> node.connections().setSecret("same"));
        awaitNone(odd);
    }

    @Test
    void nodeOfAnotherClusterIsToldToMoveItsFolder() throws IOException {
        List<TestNode> nodes = startThree();
        cluster.stop(nodes.getLast());
        ClusterStateFile state = nodes.getLast().stateFile();
        state.write(state.content().in(ClusterStateFile.Stage.MEMBER, "old"));
        TestNode odd = start(2, "c", cluster.list(0, 1, 2), true);

        for (TestNode node : List.of(nodes.getFirst(), odd)) {
            await().untilAsserted(
                            () ->
                                    assertThat(awaitFinding(node, "other-cluster").remedy())
                                            .contains(
                                                    "stop 127.0.0.1:3, move its data folder"
                                                            + " elsewhere"));
        }
        await().untilAsserted(
                        () ->
                                assertThat(odd.refusal())
                                        .contains("stop 127.0.0.1:3")
                                        .doesNotContain("repair the network"));

        cluster.stop(odd);
        cluster.wipe(2);
        start(2, "d", cluster.list(0, 1, 2));
        awaitNone(nodes.getFirst());
    }

    @Test
    void copiedFolderIsFoundByItsOriginalAndByOthers() throws IOException {
        TestNode one = start(0, "a", cluster.list(0, 1, 2));
        TestNode other = start(2, "c", cluster.list(0, 1, 2));
        TestNode copy = start(1, "a", cluster.list(0, 1, 2));

        awaitFinding(one, "folder-copied");
        assertThat(awaitFinding(other, "folder-copied").cause())
                .contains(cluster.entry(0), cluster.entry(1));

        cluster.stop(copy);
        start(1, "b", cluster.list(0, 1, 2));
        awaitNone(one);
    }

    @Test
    void evenNumberLastsUntilAThirdNodeHasJoined() throws IOException {
        TestNode one = start(0, "a", cluster.list(0, 1));
        start(1, "b", cluster.list(0, 1));
        assertThat(awaitFinding(one, "even-members").cause()).contains("has 2 members");

        cluster.write(0, cluster.list(0, 1, 2));
        cluster.write(1, cluster.list(0, 1, 2));
        start(2, "c", cluster.list(0, 1, 2));
        awaitNone(one);
    }

    @Test
    void troubleOfAnotherNodeIsAFinding() throws IOException {
        List<TestNode> nodes = startThree();
        nodes.getLast()
                .membership()
                .reportTrouble(
                        new NodeTrouble(
                                NodeTrouble.Kind.LOG, new Phrase("its disk is full", "磁盘已满")));

        assertThat(awaitFinding(nodes.getFirst(), "node-in-trouble").causeText().chinese())
                .contains("磁盘已满");
        assertThat(awaitFinding(nodes.getFirst(), "node-in-trouble"))
                .isEqualTo(
                        FindingKind.NODE_IN_TROUBLE
                                .at("127.0.0.1:3")
                                .with("trouble", new Phrase("its disk is full", "磁盘已满")));
        nodes.getLast()
                .membership()
                .reportTrouble(new NodeTrouble(NodeTrouble.Kind.DRAIN, Phrase.of("any words")));
        for (TestNode node : nodes) {
            assertThat(awaitFinding(node, "node-draining").place()).isEqualTo("127.0.0.1:3");
        }
        nodes.getLast().membership().reportTrouble(NodeTrouble.NONE);
        awaitNone(nodes.getFirst());
    }

    @Test
    void removedNodeHasThatAsItsOnlyFinding() throws IOException {
        TestNode removed = startThree().getLast();
        IntStream.range(0, 3).forEach(place -> cluster.write(place, cluster.list(0, 1)));

        awaitFinding(removed, "node-removed");
        assertThat(findings(removed)).hasSize(1);
    }

    @Test
    void restartedNodeDoesNotShowADeadMemberAsStarting() throws IOException {
        List<TestNode> nodes = startThree();

        cluster.stop(nodes.getFirst());
        cluster.stop(nodes.getLast());
        TestNode again = cluster.start(0, "a", cluster.list(0, 1, 2), true);

        await().untilAsserted(
                        () ->
                                assertThat(
                                                again.membership()
                                                        .view()
                                                        .now()
                                                        .nodes()
                                                        .getLast()
                                                        .liveness())
                                        .isIn(PeerLiveness.SUSPECT, PeerLiveness.DOWN));
    }

    private List<TestNode> startThree() throws IOException {
        String list = cluster.list(0, 1, 2);
        List<TestNode> nodes =
                List.of(start(0, "a", list), start(1, "b", list), start(2, "c", list));
        await().untilAsserted(
                        () ->
                                assertThat(nodes)
                                        .allMatch(
                                                node ->
                                                        node.stateFile().content().known().size()
                                                                        == 3
                                                                && node.stateFile()
                                                                                .content()
                                                                                .stage()
                                                                        == ClusterStateFile.Stage
                                                                                .MEMBER));
        nodes.forEach(this::awaitNone);
        return nodes;
    }

    private TestNode start(int place, String id, String list) throws IOException {
        return start(place, id, list, false);
    }

    private TestNode start(int place, String id, String list, boolean hasData) throws IOException {
        cluster.write(place, list);
        SeedListWatcher watcher =
                new SeedListWatcher(
                        cluster.runtime(),
                        new SeedListReader(
                                new SeedListReader.InFile(cluster.file(place)),
                                1,
                                0,
                                Optional.empty(),
                                _ -> List.of("127.0.0.9")));
        TestNode node = cluster.start(place, id, watcher, hasData);
        checks.put(node, new ClusterCheck(cluster.runtime(), node.membership(), watcher));
        return node;
    }

    private List<Finding> findings(TestNode node) {
        return Objects.requireNonNull(checks.get(node)).run();
    }

    private Finding awaitFinding(TestNode node, String code) {
        Predicate<Finding> wanted = finding -> finding.name().equals(code);
        return await(code)
                .until(() -> findings(node), all -> all.stream().anyMatch(wanted))
                .stream()
                .filter(wanted)
                .findFirst()
                .orElseThrow();
    }

    private void awaitNone(TestNode node) {
        await().untilAsserted(() -> assertThat(findings(node)).isEmpty());
    }

    private static String entry(int port, ServerSocket peerPort) {
        return "127.0.0.1:" + port + "?raft_port=" + peerPort.getLocalPort();
    }

    /** Returns a server that sends these bytes to each caller, and waits until that hangs up. */
    private static ServerSocket answering(byte[] answer) throws IOException {
        ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(
                () -> {
                    while (!server.isClosed()) {
                        try (Socket caller = server.accept()) {
                            caller.getOutputStream().write(answer);
                            caller.getInputStream().transferTo(OutputStream.nullOutputStream());
                        } catch (IOException _) { // the caller or the test has ended
                        }
                    }
                });
        return server;
    }
}
