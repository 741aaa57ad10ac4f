package dev.pharos.testkit.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.RaftRoles;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests how nodes, as processes, form a cluster again after they were stopped or lost their data.
 */
@Tag("all")
final class ClusterFormationFaultIT {
    private static final String SWITCHES = "/v1/ns/operator/switches";

    @Test
    void recoversAcknowledgedDataAfterAllNodesWereKilledAndOneWiped() throws Exception {
        try (NodeCluster cluster = NodeCluster.start(Path.of("target", "forming", "three"), 3)) {
            NodeProcess first = cluster.nodes().getFirst();
            cluster.follower().curl().publishUntilAccepted("g", "kept", "one");
            persist(cluster.follower());
            await().until(() -> beat(cluster.follower(), "7000").body(), seen -> seen.equals("ok"));
            cluster.nodes().forEach(node -> awaitBeat(node, "7000"));
            first.curl().awaitContent("g", "kept", "one");
            await().until(() -> instances(first), seen -> seen.contains("\"port\":3"));
            cluster.nodes().forEach(NodeProcess::kill);

            first.restart();
            assertThat(first.curl().tryRead("g", "kept").body())
                    .as("as before the kill")
                    .isEqualTo("one");
            assertThat(instances(first)).contains("\"port\":1", "\"port\":2", "\"port\":3");
            assertThat(first.curl().tryRead("g", "none").statusCode())
                    .as("the node has not caught up")
                    .isEqualTo(503);
            assertThat(first.curl().tryRead("g", "none").body())
                    .contains("1 of 3 members are reachable, and a majority needs 2");
            awaitBeat(first, "7000");
            assertThat(beat(first, "6000").body())
                    .contains("1 of 3 members are reachable, and a majority needs 2");
            assertThat(beat(first, "6000", "debug", "true").body()).isEqualTo("ok");
            awaitBeat(first, "6000");
            assertThat(backUp(first).text())
                    .contains("1 of 3 members are reachable", "stop this node");

            cluster.nodes().stream().skip(1).forEach(NodeProcess::restart);
            cluster.awaitLeader();
            cluster.nodes().forEach(node -> node.curl().awaitContent("g", "kept", "one"));
            cluster.nodes().stream().skip(1).forEach(node -> awaitBeat(node, "7000"));

            NodeProcess emptied = cluster.follower();
            wipe(emptied);
            try (AnswerMonitor answerMonitor = AnswerMonitor.of(emptied.address())) {
                emptied.restart();
                emptied.curl().awaitContent("g", "kept", "one");
                await().until(() -> answerMonitor.answers(), seen -> seen.contains("3 instances"));
                assertThat(answerMonitor.answers())
                        .as("refuses until it has caught up, then shows all")
                        .isSubsetOf(AnswerMonitor.UNKNOWN, "one", "3 instances");
            }
            await().until(
                            () -> roles(emptied).of(emptied.address()).role(),
                            seen -> seen.equals("FOLLOWER"));
            assertThat(roles(emptied).peers()).hasSize(3);
            emptied.curl().publishUntilAccepted("g", "kept", "two");
            cluster.nodes().forEach(node -> node.curl().awaitContent("g", "kept", "two"));
            restoreFromTheLastNode(cluster);
        }
    }

    /** Restores the cluster from one node after the other two were lost for good. */
    private static void restoreFromTheLastNode(NodeCluster cluster) throws IOException {
        NodeProcess last = cluster.follower();
        cluster.nodes().forEach(NodeProcess::kill);
        Cli.Result result = backUp(last);
        assertThat(result.status()).as(result.text()).isZero();
        assertThat(result.text()).contains("this backup has the state of one node of a cluster");
        Cli.Result restored = Cli.run("restore", backup(last), "--data", data(last), "--force");
        assertThat(restored.status()).as(restored.text()).isZero();
        for (NodeProcess lost : cluster.nodes()) {
            if (lost != last) {
                wipe(lost);
            }
        }

        cluster.nodes().forEach(NodeProcess::restart);
        cluster.nodes().forEach(node -> node.curl().awaitContent("g", "kept", "two"));
        cluster.follower().curl().publishUntilAccepted("g", "kept", "three");
        cluster.nodes().forEach(node -> node.curl().awaitContent("g", "kept", "three"));
        assertThat(instances(last)).contains("\"port\":1", "\"port\":2", "\"port\":3");
        await().until(() -> roles(last).peers().size(), seen -> seen == 3);
    }

    private static Cli.Result backUp(NodeProcess node) {
        return Cli.run("backup", backup(node), "--data", data(node));
    }

    private static String backup(NodeProcess node) {
        return node.folder().resolve("last.backup").toString();
    }

    private static String data(NodeProcess node) {
        return node.folder().resolve("data").toString();
    }

    @Test
    void extendsAStandaloneNodeToACluster() throws Exception {
        Path folder = Path.of("target", "forming", "grown");
        Path settings = standalone(folder);
        String[] options = {"--conf", settings.toString()};
        try (NodeProcess filled = NodeProcess.start(folder.resolve("filled"), options);
                NodeProcess empty = NodeProcess.start(folder.resolve("empty"), options)) {
            filled.curl().publishUntilAccepted("g", "grown", "one");
            filled.stop();
            wipe(empty);
            Files.writeString(
                    settings,
                    "nacos.standalone=false\nnacos.member.list="
                            + filled.address()
                            + ","
                            + empty.address());

            empty.restart();
            assertThat(empty.curl().tryPublish("g", "early", "x").statusCode()).isEqualTo(503);
            assertThat(empty.curl().tryPublish("g", "early", "x").body())
                    .contains("1 of 2 nodes are up, and it is waiting for " + filled.address());
            assertThat(empty.curl().tryRead("g", "grown").statusCode())
                    .as("the node has not caught up")
                    .isEqualTo(503);
            assertThat(empty.curl().tryRead("g", "grown").body())
                    .contains("1 of 2 nodes are up, and it is waiting for " + filled.address());
            filled.restart();

            empty.curl().awaitContent("g", "grown", "one");
            empty.curl().publishUntilAccepted("g", "grown", "two");
            filled.curl().awaitContent("g", "grown", "two");
        }
    }

    @Test
    void requiresTheGeneratedSecretFromTheOperator() throws Exception {
        Path folder = Path.of("target", "forming", "secret");
        Path settings = standalone(folder);
        String[] options = {"--conf", settings.toString()};
        try (NodeProcess first = NodeProcess.start(folder.resolve("first"), options);
                NodeProcess second = NodeProcess.start(folder.resolve("second"), options)) {
            first.curl().publishUntilAccepted("g", "kept", "one");
            first.stop();
            wipe(second);
            String list = first.address() + "," + second.address();
            String cluster = "nacos.standalone=false\nnacos.member.list=" + list + "\n";
            Files.writeString(settings, cluster + "pharos.cluster.secret=generate");

            first.restart();
            second.restart();
            await().untilAsserted(
                            () ->
                                    assertThat(second.curl().tryPublish("g", "kept", "x").body())
                                            .contains("asks for the secret of its cluster"));
            second.kill();

            // As a process, whose log lines would be in the output too.
            Cli.Result token =
                    Cli.runAsProcess(List.of(), "cluster", "token", "--data", data(first));
            assertThat(token.text()).matches("pharos\\.cluster\\.secret=[0-9a-f]{48}");
            Files.writeString(settings, cluster + token.text());
            second.restart();
            second.curl().awaitContent("g", "kept", "one");
            second.curl().publishUntilAccepted("g", "kept", "two");
            first.curl().awaitContent("g", "kept", "two");
        }
    }

    /** Registers three persistent instances of one service. */
    private static void persist(NodeProcess node) {
        try (Curl curl = new Curl(node.address())) {
            for (String port : List.of("1", "2", "3")) {
                String[] instance = {
                    "serviceName", "kept", "ip", "10.0.0.1", "port", port, "ephemeral", "false"
                };
                await().until(
                                () -> curl.send("POST", "/v1/ns/instance", instance).body(),
                                seen -> seen.equals("ok"));
            }
        }
    }

    /** Sets the interval of heartbeats, as an example of a naming setting. */
    private static HttpResponse<String> beat(NodeProcess node, String millis, String... more) {
        List<String> form = new ArrayList<>(List.of("entry", "clientBeatInterval"));
        form.addAll(List.of("value", millis));
        form.addAll(List.of(more));
        return node.curl().send("PUT", SWITCHES, form.toArray(String[]::new));
    }

    private static void awaitBeat(NodeProcess node, String millis) {
        try (Curl curl = new Curl(node.address())) {
            await().untilAsserted(
                            () ->
                                    assertThat(curl.ask("GET", SWITCHES))
                                            .contains("\"clientBeatInterval\":" + millis));
        }
    }

    private static String instances(NodeProcess node) {
        return node.curl().instances("kept");
    }

    private static RaftRoles roles(NodeProcess node) {
        try (Curl curl = new Curl(node.address())) {
            return RaftRoles.seenBy(curl);
        }
    }

    /** Writes a settings file for standalone nodes into a folder. */
    private static Path standalone(Path folder) throws IOException {
        Path settings = Files.createDirectories(folder).resolve("node.properties");
        return Files.writeString(settings.toAbsolutePath(), "nacos.standalone=true");
    }

    /** Kills the node and deletes its data. */
    private static void wipe(NodeProcess node) throws IOException {
        node.kill();
        delete(node.folder().resolve("data"));
    }

    private static void delete(Path folder) throws IOException {
        List<Path> all;
        try (Stream<Path> inside = Files.walk(folder)) {
            all = inside.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path path : all) {
            Files.delete(path);
        }
    }
}
