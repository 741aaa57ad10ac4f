package dev.pharos.testkit.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.OperatorLogin;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every node of a real cluster gives the same diagnosis, with the cause first. */
final class DiagnosisFaultIT {
    private static final Path HOME = Path.of("target", "diagnosis").toAbsolutePath();

    @Test
    void everyNodeNamesTheSameCauseFirst() {
        try (NodeCluster cluster = NodeCluster.start(HOME.resolve("cluster"), 3)) {
            NodeProcess last = cluster.nodes().getFirst();
            try (NodeProcess other = NodeProcess.start(HOME.resolve("other"))) {
                String[] add =
                        Stream.concat(
                                        Stream.of(
                                                "link",
                                                "add",
                                                "old",
                                                "--to",
                                                other.address(),
                                                "--apply"),
                                        OperatorLogin.optionsFor(other.address()).stream())
                                .toArray(String[]::new);
                await().until(() -> run(last, add).status(), seen -> seen == 0);
            }
            await().untilAsserted(
                            () -> {
                                List<Cli.Result> answers =
                                        cluster.nodes().stream()
                                                .map(node -> run(node, "doctor"))
                                                .toList();
                                assertThat(answers).containsOnly(answers.getFirst());
                                assertThat(answers.getFirst().text())
                                        .startsWith("link-unreachable (old): ");
                                assertThat(answers.getFirst().status()).isOne();
                            });

            cluster.nodes().subList(1, 3).forEach(NodeProcess::kill);
            String lostQuorum =
"""
no-majority \\(cluster\\): 2 of 3 members are unreachable, so .* cannot be changed
  remedy:  start the missing nodes, or repair the network between them
  details: .* has been unreachable for .*
  details: .*pharos cluster recover.*
  since: .*
  seen by: .*
  related: entry-refused .*
  related: entry-refused .*\
""";
            await().untilAsserted(
                            () ->
                                    assertThat(run(last, "doctor").text())
                                            .containsPattern("^" + lostQuorum));

            Cli.Result status = run(last, "status");
            assertThat(status.text())
                    .containsPattern("degraded +no")
                    .containsOnlyOnce("2 of 3 members")
                    .doesNotContain("another node");
            assertThat(status.status()).as("a container must not be restarted for this").isZero();
            assertThat(run(last, "status", "--json").text()).contains("\"degraded\":true");
        }
    }

    private static Cli.Result run(NodeProcess node, String... words) {
        String data = "--data=" + node.folder().resolve("data");
        return Cli.run(Stream.concat(Stream.of(words), Stream.of(data)).toArray(String[]::new));
    }
}
