package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.RealTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Tests that running applications keep their configurations when all nodes come back empty. */
final class HoldClientIT {
    private static final Path FOLDER = Path.of("target", "clients", "holds").toAbsolutePath();
    private static final String GROUP = "DEFAULT_GROUP";
    private static final String CONTENT = "limit=1";

    /** Some clients wait for a minute after repeated failures. */
    private static final Duration RECONNECT = Duration.ofMinutes(2);

    private static final Duration OBSERVED = Duration.ofSeconds(6);

    /** The Python SDK with gRPC repeats its listen request every 5 s. */
    private static final int REQUESTS_PER_CLIENT_MAX = 10;

    private final Map<ClientRelease, ClientProcess> clients = new EnumMap<>(ClientRelease.class);

    @AfterEach
    void stopClients() {
        clients.values().forEach(ClientProcess::kill);
    }

    @Test
    void javaApplicationsKeepTheirConfigurations() throws IOException {
        try (NodeProcess node = NodeProcess.start(FOLDER.resolve("java"))) {
            outliveALoss(List.of(node), List.of(ClientRelease.NACOS_1_4, ClientRelease.NACOS_2_5));
        }
    }

    @Test
    void aJavaApplicationWithoutAListenerKeepsItsSnapshot() {
        ClientRelease sdk = ClientRelease.NACOS_2_5;
        try (NodeProcess node = NodeProcess.start(FOLDER.resolve("first"))) {
            node.curl().publishUntilAccepted(GROUP, sdk.name(), CONTENT);
            ClientWorkspace home = ClientWorkspace.at(node.address(), node.folder(), sdk.name());
            clients.put(sdk, ClientProcess.start(sdk, home).open());
            await().until(() -> read(sdk), CONTENT::equals);
            node.kill();
            Folders.emptied(node.folder().resolve("data"));
            node.restart();

            await().atMost(RECONNECT)
                    .until(
                            () -> {
                                assertThat(read(sdk)).isEqualTo(CONTENT);
                                return held(node).contains(sdk.name());
                            });
        }
    }

    @Test
    @EnabledIfSystemProperty(
            named = "tests.clients",
            matches = "true",
            disabledReason = "only with --clients")
    void applicationsOfAllLanguagesKeepTheirConfigurationsOnThreeNodes() throws IOException {
        try (NodeCluster cluster = NodeCluster.start(FOLDER.resolve("all"), 3)) {
            outliveALoss(
                    cluster.nodes(),
                    List.of(
                            ClientRelease.NACOS_1_4,
                            ClientRelease.NACOS_2_5,
                            ClientRelease.NACOS_3_1,
                            ClientRelease.GO_1_1,
                            ClientRelease.GO_2_3,
                            ClientRelease.PYTHON_2_0,
                            ClientRelease.PYTHON_3_2,
                            ClientRelease.NPM));
            // A reconnect during a listen request would end the listeners of this client.
            assertThat(cluster.nodes().getFirst().folder().resolve("PYTHON_3_2/client.log"))
                    .content()
                    .doesNotContainPattern("unregistered.*ConfigBatchListenRequest");
        }
    }

    private void outliveALoss(List<NodeProcess> nodes, List<ClientRelease> sdks)
            throws IOException {
        sdks.forEach(sdk -> assumeTrue(sdk.missing().isEmpty(), () -> sdk.missing().orElseThrow()));
        NodeProcess first = nodes.getFirst();
        for (ClientRelease sdk : sdks) {
            first.curl().publishUntilAccepted(GROUP, sdk.name(), CONTENT);
            ClientProcess client =
                    ClientProcess.start(
                                    sdk,
                                    ClientWorkspace.at(first.address(), first.folder(), sdk.name()))
                            .open();
            clients.put(sdk, client);
            client.call("listen", "dataId", sdk.name());
            await().until(() -> read(sdk), CONTENT::equals);
            // The application has the content only after its listener has got it.
            first.curl().publish(GROUP, sdk.name(), CONTENT + "0");
            client.expectContent(sdk.name(), CONTENT + "0");
        }

        nodes.forEach(NodeProcess::kill);
        nodes.forEach(node -> Folders.emptied(node.folder().resolve("data")));
        nodes.parallelStream().forEach(NodeProcess::restart);
        for (ClientRelease sdk : sdks) {
            for (NodeProcess node : nodes) {
                await(sdk.title())
                        .atMost(RECONNECT)
                        .until(() -> held(node), seen -> seen.contains('"' + sdk.name() + '"'));
                assertThat(node.curl().tryRead(GROUP, sdk.name()).statusCode())
                        .as("a read of another application")
                        .isEqualTo(404);
            }
        }
        assertThat(first.curl().tryRead(GROUP, "optional").statusCode()).isEqualTo(404);

        double before = requests(first);
        for (ClientRelease sdk : sdks) {
            // Python 3.2 wraps its snapshot in a tuple.
            assertThat(read(sdk)).as("the snapshot of " + sdk.title()).contains(CONTENT + "0");
        }
        RealTime.pass(OBSERVED);
        assertThat(requests(first) - before)
                .as("requests")
                .isBetween(1.0, 1.0 * sdks.size() * REQUESTS_PER_CLIENT_MAX);

        for (ClientRelease sdk : sdks) {
            nodes.getLast().curl().publishUntilAccepted(GROUP, sdk.name(), "published again");
            assertThat(clients.get(sdk).nextContent(sdk.name()))
                    .as(sdk.title())
                    .contains("published again");
        }
    }

    private static String held(NodeProcess node) {
        return node.curl().send("GET", "/v3/admin/ops/config/recovery").body();
    }

    private String read(ClientRelease sdk) {
        return clients.get(sdk)
                .attempt("get", "dataId", sdk.name())
                .find("content")
                .orElse("nothing");
    }

    private static double requests(NodeProcess node) {
        return node.curl()
                .ask("GET", "/actuator/prometheus")
                .lines()
                .filter(
                        line ->
                                line.matches(
                                        "(http|grpc)_server_requests_seconds_count.*(?i:config).*"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
