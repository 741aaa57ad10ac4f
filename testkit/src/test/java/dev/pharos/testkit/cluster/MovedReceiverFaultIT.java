package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.client.ConfigClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that every node knows what has become of the clients of a gray release. */
@Tag("all")
final class MovedReceiverFaultIT {
    @Test
    void aCanaryDisappearsOnlyWhenItHasLeftAllNodes() throws IOException {
        try (NodeCluster cluster = NodeCluster.start(Path.of("target", "moved-receiver"), 3)) {
            NodeProcess first = cluster.awaitLeader();
            List<NodeProcess> others =
                    cluster.nodes().stream().filter(one -> !one.equals(first)).toList();
            await().untilAsserted(() -> first.curl().publish("g", "a", "good"));
            Path bad = Files.writeString(first.folder().resolve("bad"), "bad");
            String md5;
            try (ConfigClient canary = connect(first).load()) {
                gray(first, bad.toString(), "--address=127.0.2.1");
                md5 = canary.load().md5();
            }
            await().untilAsserted(
                            () ->
                                    assertThat(gray(others.getLast()))
                                            .contains("127.0.2.1 received this content"));

            try (ConfigClient _ = connect(others.getFirst()).listen(md5)) {
                await().untilAsserted(
                                () -> assertThat(gray(others.getLast())).doesNotContain("warning"));
            }
            await().untilAsserted(
                            () -> assertThat(gray(first)).contains("1 of 1 clients disappeared"));
        }
    }

    private static ConfigClient connect(NodeProcess node) {
        return new ConfigClient(
                URI.create("http://" + node.address()).getPort(), "127.0.2.1", "", "g", "a");
    }

    private static String gray(NodeProcess node, String... more) {
        Stream<String> words =
                Stream.of(
                        "config",
                        "gray",
                        "a",
                        "--group=g",
                        "--data=" + node.folder().resolve("data"));
        return Cli.run(Stream.concat(words, Stream.of(more)).toArray(String[]::new)).text();
    }
}
