package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The command {@code cluster recover}, after one of two rooms with two nodes each is lost. */
final class RecoveryTest {
    @Test
    void keepsTheNewestLogAndTurnsTheLostMembersAway() throws IOException {
        try (NodeCluster cluster = NodeCluster.start(Path.of("target", "recovery"), 4)) {
            NodeProcess newest = cluster.nodes().get(0);
            NodeProcess behind = cluster.nodes().get(1);
            List<NodeProcess> lost = cluster.nodes().subList(2, 4);
            newest.curl().publishUntilAccepted("g", "app", "old");
            assertRefused(
                    run(newest, "cluster", "recover", "--yes"), "reaches a leader or a majority");
            String backup = newest.folder().resolve("old.backup").toString();
            assertThat(run(newest, "backup", backup).status()).isZero();

            behind.kill();
            assertRefused(run(behind, "restore", backup, "--force"), "these members are running");
            newest.curl().publishUntilAccepted("g", "app", "new");
            lost.forEach(NodeProcess::kill);
            // A leader that has not stepped down yet would bring the restarted node up to date.
            await().until(() -> RaftRoles.seenBy(newest.curl()).leader(), Optional::isEmpty);
            behind.restart();
            await().untilAsserted(
                            () ->
                                    assertRefused(
                                            run(behind, "cluster", "recover"),
                                            "the newest data is on " + newest.address(),
                                            "no acknowledged write",
                                            "pharos cluster recover --yes"));
            assertThat(behind.curl().tryPublish("g", "app", "refused").statusCode()).isEqualTo(503);

            Cli.Result recovered = run(behind, "cluster", "recover", "--yes");
            assertThat(recovered.status()).as(recovered.text()).isZero();
            behind.curl().awaitContent("g", "app", "new");
            behind.curl().publishUntilAccepted("g", "later", "1");

            lost.forEach(NodeProcess::restart);
            for (NodeProcess node : lost) {
                assertThat(node.curl().tryRead("g", "app").body())
                        .contains("was recovered without");
                assertThat(node.curl().tryPublish("g", "app", "split").statusCode()).isEqualTo(503);
                await().until(
                                () -> run(newest, "doctor").text(),
                                text -> text.contains("left-behind (" + node.address()));
            }
            lost.forEach(RecoveryTest::restartEmpty);
            lost.forEach(node -> node.curl().awaitContent("g", "later", "1"));
            await().untilAsserted(() -> newest.curl().assertInClusterOf(4));

            cluster.nodes().forEach(NodeProcess::kill);
            cluster.nodes().forEach(NodeProcess::restart);
            behind.curl().publishUntilAccepted("g", "later", "2");
            cluster.nodes().forEach(node -> node.curl().awaitContent("g", "app", "new"));
        }
    }

    /** A frozen member is as silent as a member behind a broken network. */
    @Test
    void givesUpASilentMemberOnlyIfTheOperatorStatesThatItHasStopped() throws IOException {
        try (NodeCluster cluster = NodeCluster.start(Path.of("target", "recovery-silent"), 3)) {
            NodeProcess remaining = cluster.nodes().get(0);
            NodeProcess killed = cluster.nodes().get(1);
            NodeProcess silent = cluster.nodes().get(2);
            remaining.curl().publishUntilAccepted("g", "app", "kept");
            remaining.curl().awaitContent("g", "app", "kept");
            killed.kill();
            silent.freeze();
            String named = "may be running: " + silent.address() + ";";
            await().untilAsserted(
                            () ->
                                    assertThat(run(remaining, "cluster", "recover").text())
                                            .contains(named, "--stopped")
                                            .doesNotContain("`pharos"));

            assertRefused(run(remaining, "cluster", "recover", "--yes"), named);
            assertRefused(
                    run(remaining, "cluster", "recover", "--yes", "--stopped", killed.address()),
                    named);
            assertThat(remaining.curl().tryPublish("g", "other", "split").statusCode())
                    .isEqualTo(503);

            Cli.Result recovered =
                    run(remaining, "cluster", "recover", "--yes", "--stopped", silent.address());
            assertThat(recovered.status()).as(recovered.text()).isZero();
            remaining.curl().publishUntilAccepted("g", "later", "1");
            remaining.curl().awaitContent("g", "app", "kept");
        }
    }

    private static void assertRefused(Cli.Result result, String... reasons) {
        assertThat(result.text()).contains(reasons);
        assertThat(result.status()).isNotZero();
    }

    private static Cli.Result run(NodeProcess node, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--data", node.folder().resolve("data").toString()));
        return Cli.run(all.toArray(String[]::new));
    }

    /** The remaining nodes keep the connections that they opened before they had a cluster. */
    @Test
    void keepsBothRemainingMembersAndAddsTheEmptiedNodes() throws IOException {
        try (NodeCluster cluster = NodeCluster.start(Path.of("target", "recovery-emptied"), 4)) {
            NodeProcess first = cluster.nodes().getFirst();
            List<NodeProcess> emptied = cluster.nodes().subList(2, 4);
            first.curl().publishUntilAccepted("g", "app", "kept");
            emptied.forEach(NodeProcess::kill);
            emptied.forEach(RecoveryTest::restartEmpty);
            await().until(
                            () -> run(first, "doctor").text(),
                            text -> text.contains("majority-wiped"));

            Cli.Result recovered = run(first, "cluster", "recover", "--yes");
            assertThat(recovered.status()).as(recovered.text()).isZero();
            for (NodeProcess node : cluster.nodes()) {
                node.curl().publishUntilAccepted("g", "later", node.address());
                node.curl().awaitContent("g", "app", "kept");
            }
        }
    }

    private static void restartEmpty(NodeProcess node) {
        node.kill();
        try {
            Files.move(node.folder().resolve("data"), node.folder().resolve("old-data"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        node.restart();
    }
}
