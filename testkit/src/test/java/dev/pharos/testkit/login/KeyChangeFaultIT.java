package dev.pharos.testkit.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.settings.SettingKeys;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes the signing key one node at a time. After each restart, all nodes accept all tokens. */
final class KeyChangeFaultIT {
    private static final String GENERATED = SettingKeys.GENERATED_KEY;
    private static final String FIRST = key("first");
    private static final String SECOND = key("second");

    @TempDir private Path folder;
    private final List<String> tokens = new ArrayList<>();
    private String password = "";

    @Test
    void changesFromAConfiguredKeyToTheGeneratedKey() {
        change(FIRST, GENERATED);
    }

    @Test
    @Tag("all")
    void changesFromTheGeneratedKeyToAConfiguredKey() {
        change(GENERATED, FIRST);
    }

    @Test
    @Tag("all")
    void changesFromOneConfiguredKeyToAnother() {
        change(FIRST, SECOND);
    }

    private void change(String old, String next) {
        try (NodeCluster cluster = NodeCluster.start(folder, 3, options(old, ""))) {
            String data = cluster.awaitLeader().folder().resolve("data").toString();
            String added = Cli.run("user", "add", "ann", "--data", data).text().strip();
            password = added.substring(added.lastIndexOf(' ') + 1);
            String retired = logIn(cluster.awaitLeader());
            tokens.add(retired);
            awaitStatus(cluster, retired, 200);

            restartEach(cluster, options(old, next));
            restartEach(cluster, options(next, old));

            String ended = logIn(cluster.follower());
            new Sessions(cluster.follower().address()).logOut(ended);
            awaitStatus(cluster, ended, 403);

            tokens.clear(); // The operator waits until the tokens of the old key have expired.
            restartEach(cluster, options(next, ""));
            for (NodeProcess node : cluster.nodes()) {
                assertThat(new Sessions(node.address()).status(retired)).isEqualTo(403);
                assertThat(new Sessions(node.address()).status(ended)).isEqualTo(403);
            }
        }
    }

    private void restartEach(NodeCluster cluster, String... options) {
        for (NodeProcess node : cluster.nodes()) {
            node.stop();
            node.restartWithOptions(options);
            for (NodeProcess each : cluster.nodes()) {
                await().untilAsserted(() -> each.curl().assertInClusterOf(3));
            }
            tokens.add(logIn(node));
            for (NodeProcess each : cluster.nodes()) {
                assertThat(tokens.stream().map(new Sessions(each.address())::status))
                        .containsOnly(200);
            }
        }
    }

    private static void awaitStatus(NodeCluster cluster, String token, int status) {
        for (NodeProcess node : cluster.nodes()) {
            await().until(() -> new Sessions(node.address()).status(token), now -> now == status);
        }
    }

    private String logIn(NodeProcess node) {
        return new Sessions(node.address()).logIn("ann", password);
    }

    private static String[] options(String signing, String second) {
        return new String[] {
            "--set="
                    + SettingKeys.TOKEN_KEY.name()
                    + "="
                    + (signing.equals(GENERATED) ? "" : signing),
            "--set=" + SettingKeys.SECOND_TOKEN_KEY.name() + "=" + second
        };
    }

    private static String key(String word) {
        return Base64.getEncoder().encodeToString(word.repeat(8).getBytes(UTF_8));
    }
}
