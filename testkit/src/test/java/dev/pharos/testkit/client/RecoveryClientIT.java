package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.machine.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Destroys three nodes with their data, and recovers from the caches of official Java clients. */
final class RecoveryClientIT {
    private static final Path FOLDER = Path.of("target", "clients", "recovery");
    private static final String GROUP = "DEFAULT_GROUP";

    /** A client escapes each quote twice, so its response is longer than any other gRPC message. */
    private static final String LARGE = "\"".repeat(3 << 20);

    private static final Map<String, String> CONTENTS =
            Map.of(
                    "windows.properties", "a=1\r\nb=2\r\n",
                    "a:b.yaml", "url: http://a:1/b:\n\n",
                    "配置.txt", " 名字: \"é\" \\ \uD83D\uDE00\t:",
                    "null", "null",
                    "broken.json", "{");

    @Test
    void everyContentReturnsByteForByte() throws IOException {
        List<ClientProcess> clients = new ArrayList<>();
        try (NodeCluster cluster = NodeCluster.start(FOLDER, 3)) {
            List<NodeProcess> nodes = cluster.nodes();
            Curl curl = nodes.getFirst().curl();
            // The two releases spell the default namespace differently in the keys of their caches.
            Map<ConfigKey, String> expected = new TreeMap<>();
            List<Application> applications =
                    List.of(
                            new Application(ClientRelease.NACOS_2_5, "", "old-"),
                            new Application(ClientRelease.NACOS_3_1, "", "new-"),
                            new Application(ClientRelease.NACOS_2_5, "prod", ""));
            for (Application one : applications) {
                clients.add(one.start(nodes.get(clients.size())));
            }
            for (int i = 0; i < clients.size(); i++) {
                Application one = applications.get(i);
                Map<String, String> own = new HashMap<>(CONTENTS);
                if (i == 1) {
                    own.put("large", LARGE);
                }
                clients.get(i).call("open", "what", "config");
                for (Map.Entry<String, String> config : own.entrySet()) {
                    String dataId = one.prefix() + config.getKey();
                    assertThat(
                                    curl.publishAsForm(
                                            GROUP,
                                            dataId,
                                            config.getValue(),
                                            "tenant",
                                            one.namespace()))
                            .isTrue();
                    clients.get(i).call("listen", "dataId", dataId);
                    expected.put(
                            new ConfigKey(Namespace.of(one.namespace()), GROUP, dataId),
                            config.getValue());
                }
                for (Map.Entry<String, String> config : own.entrySet()) {
                    clients.get(i).expectContent(one.prefix() + config.getKey(), config.getValue());
                }
            }

            nodes.forEach(NodeProcess::kill);
            for (NodeProcess node : nodes) {
                Folders.emptied(node.folder().resolve("data"));
            }
            nodes.parallelStream().forEach(NodeProcess::restart);
            String data = "--data=" + cluster.follower().folder().resolve("data");

            await().pollInterval(Duration.ofSeconds(1))
                    .until(
                            () -> Cli.run("config", "recover", data).text(),
                            shown ->
                                    shown.contains(
                                            expected.size()
                                                    + " can return, 0 need a choice, 0 cannot"
                                                    + " return"));
            Cli.Result applied = Cli.run("config", "recover", "--apply", data);

            assertThat(applied.status()).as(applied.text()).isZero();
            assertThat(applied.text())
                    .contains("11 configurations in public", "5 configurations in prod");
            expected.forEach(
                    (key, content) ->
                            await(key.toString())
                                    .until(
                                            () ->
                                                    curl.tryRead(
                                                                    GROUP,
                                                                    key.dataId(),
                                                                    "tenant",
                                                                    key.namespace().id())
                                                            .body()
                                                            .equals(content)));
            assertThat(Cli.run("namespace", "list", data).text()).contains("prod");
            assertThat(Cli.run("config", "recover", data).text())
                    .contains("no configuration is held");
        } finally {
            clients.forEach(ClientProcess::close);
        }
    }

    private record Application(ClientRelease release, String namespace, String prefix) {
        ClientProcess start(NodeProcess node) {
            String name = "client-" + prefix + namespace;
            return ClientProcess.start(
                    release,
                    new ClientWorkspace(
                            name,
                            FOLDER.resolve(name),
                            Map.of("serverAddr", node.address(), "namespace", namespace)));
        }
    }
}
