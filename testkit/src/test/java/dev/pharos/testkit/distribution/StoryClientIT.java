package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.client.ClientProcess;
import dev.pharos.testkit.client.ClientRelease;
import dev.pharos.testkit.client.ClientWorkspace;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.distribution.ThreeUnpackedNodes.Lead;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.Tools;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Three nodes on MariaDB lose two leaders, while an application uses the official Java client. The
 * nodes run in the locale zh_CN.UTF-8, in which the C library translates its error texts.
 */
final class StoryClientIT {
    private static final Path FOLDER = Path.of("target", "story-client");
    private static final Map<String, String> CHINESE = Map.of("LANG", "zh_CN.UTF-8");

    @Test
    void servesEverythingAcknowledgedAfterTwoLeadersWereKilled() throws Exception {
        try (MariaDb database = MariaDb.start(Folders.emptied(FOLDER).resolve("database"));
                ThreeUnpackedNodes nodes =
                        ThreeUnpackedNodes.at(
                                "127.0.0.1", "127.0.0.1", ThreeUnpackedNodes.unpack(FOLDER))) {
            NacosDatabase.create(database);
            for (UnpackedNode node : nodes.unpackedNodes()) {
                Files.writeString(
                        node.home().folder().resolve("conf/application.properties"),
                        NacosDatabase.properties(database),
                        StandardOpenOption.APPEND);
            }
            assertThat(nodes.start(CHINESE))
                    .allSatisfy(printed -> assertThat(printed).doesNotContain("WARN"));
            List<String> addresses =
                    nodes.unpackedNodes().stream().map(UnpackedNode::address).toList();
            var workspace = ClientWorkspace.at(String.join(",", addresses), FOLDER, "application");
            try (ClientProcess client = ClientProcess.start(ClientRelease.NACOS_2_5, workspace)) {
                loseTwoLeaders(nodes, client.open());
            }
        }
    }

    private static void loseTwoLeaders(ThreeUnpackedNodes nodes, ClientProcess client)
            throws Exception {
        client.call("listen", "dataId", "app");
        client.call("subscribe", "service", "orders");
        client.call("register", "service", "orders", "ip", "127.0.0.2", "port", "8080");
        client.expectInstances("orders", instances -> instances.size() == 1);
        Lead first = ThreeUnpackedNodes.leaderOf(nodes.unpackedNodes());
        assertThat(first.unpackedNode().persist("127.0.0.3")).isEqualTo("ok");

        first.unpackedNode().kill();
        List<UnpackedNode> two = nodes.others(first.unpackedNode());
        Lead second = ThreeUnpackedNodes.leaderOf(two);
        assertThat(second.term()).isGreaterThan(first.term());
        client.publish("app", "after the first kill");
        client.expectContent("app", "after the first kill");

        second.unpackedNode().kill();
        UnpackedNode last = two.get(1 - two.indexOf(second.unpackedNode()));
        await().until(() -> last.self().role(), "CANDIDATE"::equals);
        for (UnpackedNode killed : nodes.others(last)) {
            String reason = killed.address() + " has been unreachable";
            await().until(
                            () ->
                                    last.curl()
                                            .send("POST", "/v1/ns/service", "serviceName", "new")
                                            .body(),
                            refusal -> refusal.contains(reason));
        }

        checkThatRefusalsAreRecognized(last);
        checkThatATakenPortIsRecognized(first.unpackedNode());

        first.unpackedNode().start(CHINESE);
        Lead third = ThreeUnpackedNodes.leaderOf(List.of(last, first.unpackedNode()));
        assertThat(third.term()).isGreaterThan(second.term());
        var curl = third.unpackedNode().curl();
        curl.awaitContent("DEFAULT_GROUP", "app", "after the first kill");
        await().untilAsserted(() -> assertThat(curl.instances("kept")).contains("127.0.0.3"));
        await().untilAsserted(() -> assertThat(curl.instances("orders")).contains("127.0.0.2"));
        client.publish("app", "after the restart");
        client.expectContent("app", "after the restart");
    }

    private static void checkThatRefusalsAreRecognized(UnpackedNode node) throws Exception {
        await().untilAsserted(
                        () ->
                                assertThat(node.home().script(CHINESE, "pharos", "doctor").text())
                                        .contains("entry-refused"));
        // The C library maps its catalogue into the process when it first translates a text.
        Path maps =
                Path.of(
                        "/proc",
                        String.valueOf(UnpackedDistribution.pid(node.home().folder())),
                        "maps");
        Tools.found(
                Files.exists(maps) && Files.readString(maps).contains("zh_CN/LC_MESSAGES/libc.mo"),
                "the node's C library does not speak Chinese; install libc-l10n and the"
                        + " locale zh_CN.UTF-8");
    }

    private static void checkThatATakenPortIsRecognized(UnpackedNode stopped) throws Exception {
        try (ServerSocket _ = new ServerSocket(stopped.grpcPort())) {
            assertThat(stopped.home().script(CHINESE, "startup.sh").text()).contains("port-taken");
        }
    }
}
