package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.remedy.RunsRemedy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes under writers, while their database fails over and its old primary returns. */
@Tag("all")
final class DatabaseFailoverFaultIT {
    private static final String REVISION = "SELECT revision FROM pharos_state WHERE id = 1";

    @TempDir private Path folder;

    private NodeCluster start(List<? extends DatabaseServer> servers) {
        return NodeCluster.start(folder.resolve("nodes"), 3, flags(servers));
    }

    private static String[] flags(List<? extends DatabaseServer> servers) {
        List<String> flags =
                new ArrayList<>(
                        List.of(
                                NacosDatabase.flags(
                                        servers.getFirst().url("nacos"), NacosDatabase.OPERATOR)));
        flags.add("--set=db.num=" + servers.size());
        for (int i = 1; i < servers.size(); i++) {
            flags.add("--set=db.url." + i + "=" + servers.get(i).url("nacos"));
        }
        return flags.toArray(String[]::new);
    }

    private static String doctor(NodeProcess node) {
        return Cli.run(
                        "doctor",
                        "--language",
                        "en",
                        "--data",
                        node.folder().resolve("data").toString())
                .text();
    }

    private static void awaitRefusal(NodeProcess node, String reason) {
        await().until(
                        () -> node.curl().tryPublish("g", "probe", "x").body(),
                        seen -> seen.contains(reason));
    }

    /** Runs the command that {@code doctor} prints, on the first node that accepts it. */
    private static void runRemedy(List<NodeProcess> nodes) {
        String printed =
                await().atMost(Duration.ofSeconds(90))
                        .until(
                                () -> doctor(nodes.getFirst()),
                                seen -> seen.contains("database-failover-held"));
        Matcher command = Pattern.compile("`pharos (database) (\\S+) (--data) ").matcher(printed);
        assertThat(command.find()).as(printed).isTrue();
        await().untilAsserted(
                        () ->
                                assertThat(nodes)
                                        .anySatisfy(
                                                node -> {
                                                    String data =
                                                            node.folder()
                                                                    .resolve("data")
                                                                    .toString();
                                                    Cli.Result result =
                                                            Cli.run(
                                                                    command.group(1),
                                                                    command.group(2),
                                                                    command.group(3),
                                                                    data);
                                                    assertThat(result.status())
                                                            .as(result.text())
                                                            .isZero();
                                                }));
    }

    /** Kills the primary at a moment at which the replica has everything. */
    private static void killAfterReplication(ReplicatedPair pair) throws Exception {
        try (var holder = pair.first().connect("nacos");
                var statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute(
                    pair.first()
                            .kind()
                            .choose(
                                    REVISION + " FOR UPDATE",
                                    "LOCK TABLE pharos_state IN EXCLUSIVE MODE"));
            pair.awaitCopied();
            pair.first().kill();
            holder.abort(Runnable::run);
        }
    }

    @ParameterizedTest
    @EnumSource
    void followsAPromotionAndNeverReturnsToTheOldPrimary(DatabaseKind kind) throws Exception {
        try (ReplicatedPair pair = ReplicatedPair.start(kind, folder);
                NodeCluster cluster = start(List.of(pair.first(), pair.second()));
                Writers writers = new Writers(cluster.nodes())) {
            List<NodeProcess> nodes = cluster.nodes();
            writers.awaitProgress();
            killAfterReplication(pair);
            nodes.forEach(node -> awaitRefusal(node, kind.choose("a replica", "standby")));
            pair.first().restart();
            writers.awaitProgress();
            assertThat(doctor(nodes.getFirst())).doesNotContain("database-failed-over");

            // The last node misses the failover, and starts while only the old primary runs.
            nodes.getLast().kill();
            killAfterReplication(pair);
            pair.second().promote();
            nodes.getFirst().curl().publishUntilAccepted("g", "a", "after");
            assertThat(doctor(nodes.getFirst())).contains("database-failed-over");
            pair.first().restart();
            var stale = pair.first().rows("nacos", REVISION);
            pair.second().freeze();
            nodes.getLast().restart();
            nodes.forEach(node -> awaitRefusal(node, "former primary"));
            pair.second().thaw();
            writers.awaitProgress();

            nodes.forEach(NodeProcess::stop);
            nodes.forEach(NodeProcess::restart);
            writers.awaitProgress();
            writers.assertAllAreIn(pair.second());
            assertThat(pair.first().rows("nacos", REVISION)).isEqualTo(stale);
            assertThat(doctor(nodes.getFirst())).doesNotContain("changes-lost", "store-differs");
        }
    }

    @ParameterizedTest
    @EnumSource
    @RunsRemedy(FindingKind.FAILOVER_HELD)
    void remedyKeepsTheWritesThatThePromotedReplicaLacks(DatabaseKind kind) {
        try (ReplicatedPair pair = ReplicatedPair.start(kind, folder);
                NodeCluster cluster = start(List.of(pair.first(), pair.second()));
                Writers writers = new Writers(cluster.nodes())) {
            writers.awaitProgress();
            await().ignoreExceptions()
                    .until(
                            () -> pair.second().rows("nacos", "SELECT 1 FROM config_info"),
                            seen -> !seen.isEmpty());
            pair.second().promote();
            writers.awaitProgress();
            pair.first().kill();

            runRemedy(cluster.nodes());

            writers.awaitProgress();
            pair.first().restart();
            cluster.nodes().getFirst().stop();
            cluster.nodes().getFirst().restart();
            writers.awaitProgress();
            writers.assertAllAreIn(pair.second());
            assertThat(doctor(cluster.nodes().getLast()))
                    .doesNotContain("changes-lost", "failover-held");
        }
    }

    @Test
    void aReplicaThatIsBehindBringsBackNoAccount() {
        try (ReplicatedPair pair = ReplicatedPair.start(DatabaseKind.MYSQL, folder);
                NodeCluster cluster = start(List.of(pair.first(), pair.second()))) {
            String data = "--data=" + cluster.nodes().getFirst().folder().resolve("data");
            String ann = "SELECT username FROM users WHERE username = 'ann'";
            await().until(
                            () -> Cli.run("user", "add", "boss", "--admin", data).status(),
                            seen -> seen == 0);
            assertThat(Cli.run("user", "add", "ann", data).status()).isZero();
            await().until(() -> pair.second().rows("nacos", ann), rows -> !rows.isEmpty());
            // A node that has not synced the new user yet would import it again after its removal.
            for (NodeProcess node : cluster.nodes()) {
                Path synced = node.folder().resolve("data/accounts");
                await().ignoreExceptions()
                        .until(
                                () ->
                                        Files.readString(synced, StandardCharsets.ISO_8859_1)
                                                .contains("ann"));
            }
            pair.second().promote();
            assertThat(Cli.run("user", "remove", "ann", data).status()).isZero();
            await().until(() -> pair.first().rows("nacos", ann), List::isEmpty);

            pair.first().kill();

            await().until(() -> pair.second().rows("nacos", ann), List::isEmpty);
            assertThat(Cli.run("user", "list", data).text()).contains("boss").doesNotContain("ann");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void accountChangesOfThePromotedServerCount(boolean isBehind) {
        try (ReplicatedPair pair = ReplicatedPair.start(DatabaseKind.MYSQL, folder);
                NodeProcess node =
                        NodeProcess.start(
                                folder.resolve("node"),
                                flags(List.of(pair.first(), pair.second())))) {
            String data = "--data=" + node.folder().resolve("data");
            String users = "SELECT username FROM users WHERE username IN ('ann', 'bob')";
            assertThat(Cli.run("user", "add", "boss", "--admin", data).status()).isZero();
            assertThat(Cli.run("user", "add", "ann", data).status()).isZero();
            await().until(() -> pair.second().rows("nacos", users), rows -> rows.size() == 1);
            pair.second().promote();
            if (isBehind) {
                assertThat(Cli.run("user", "add", "bob", data).status()).isZero();
                await().until(() -> pair.first().rows("nacos", users), rows -> rows.size() == 2);
                node.stop();
                node.restart();
            }

            pair.second().run("DELETE FROM nacos.users WHERE username = 'ann'");
            pair.first().kill();

            await().until(
                            () -> Cli.run("user", "list", data).text(),
                            seen -> !seen.contains("ann"));
            List<List<String>> kept = isBehind ? List.of(List.of("bob")) : List.of();
            await().until(() -> pair.second().rows("nacos", users), kept::equals);
        }
    }

    @Test
    void aNewEmptyServerRemovesNoAccount() {
        try (ReplicatedPair pair = ReplicatedPair.start(DatabaseKind.MYSQL, folder);
                NodeProcess node =
                        NodeProcess.start(
                                folder.resolve("node"),
                                flags(List.of(pair.first(), pair.second())))) {
            String data = "--data=" + node.folder().resolve("data");
            String users = "SELECT username FROM users WHERE username IN ('ann', 'boss')";
            node.curl().publishUntilAccepted("g", "a", "one");
            assertThat(Cli.run("user", "add", "boss", "--admin", data).status()).isZero();
            assertThat(Cli.run("user", "add", "ann", data).status()).isZero();
            await().until(() -> pair.second().rows("nacos", users), rows -> rows.size() == 2);
            pair.second().promote();
            pair.second().recreate("nacos");
            NacosDatabase.create(pair.second());

            pair.first().kill();
            runRemedy(List.of(node));

            await().until(() -> pair.second().rows("nacos", users), rows -> rows.size() == 2);
            assertThat(Cli.run("user", "list", data).text()).contains("ann", "boss");
        }
    }

    @Test
    void lastNodePublishesOnlyIfTheOtherNodesHaveStopped() {
        try (ReplicatedPair pair = ReplicatedPair.start(DatabaseKind.MYSQL, folder);
                NodeCluster cluster = start(List.of(pair.first()))) {
            NodeProcess last = cluster.nodes().getFirst();
            List<NodeProcess> others = cluster.nodes().subList(1, 3);
            last.curl().publishUntilAccepted("g", "a", "one");

            others.forEach(NodeProcess::freeze);
            awaitRefusal(last, "the majority of the nodes is silent");
            last.curl().awaitContent("g", "a", "one");

            others.forEach(NodeProcess::kill);
            last.curl().publishUntilAccepted("g", "a", "two");
        }
    }

    @Test
    void aRecoveredNodePublishesWithoutItsSilentMembers() {
        try (ReplicatedPair pair = ReplicatedPair.start(DatabaseKind.MYSQL, folder);
                NodeCluster cluster = start(List.of(pair.first()))) {
            NodeProcess last = cluster.nodes().getFirst();
            List<NodeProcess> others = cluster.nodes().subList(1, 3);
            last.curl().publishUntilAccepted("g", "a", "one");
            others.forEach(NodeProcess::freeze);
            awaitRefusal(last, "pharos cluster recover");

            String stopped =
                    "--stopped=" + others.getFirst().address() + "," + others.getLast().address();
            String data = "--data=" + last.folder().resolve("data");
            Cli.Result recovered = Cli.run("cluster", "recover", "--yes", stopped, data);

            assertThat(recovered.status()).as(recovered.text()).isZero();
            last.curl().publishUntilAccepted("g", "a", "two");
        }
    }

    @Test
    void nodeDoesNotFailOverWhileAnotherNodeMayUseThePrimary() {
        try (ReplicatedPair pair = ReplicatedPair.start(DatabaseKind.MYSQL, folder);
                NodeCluster cluster = start(List.of(pair.first(), pair.second()))) {
            List<NodeProcess> nodes = cluster.nodes();
            NodeProcess cutOff = nodes.getFirst();
            cutOff.curl().publishUntilAccepted("g", "a", "one");
            pair.awaitCopied();
            pair.second().promote();

            cutOff.stop();
            cutOff.restartWithOptions(
                    "--set=db.url.0=jdbc:mysql://127.0.0.1:" + FreePorts.forNode() + "/nacos");
            awaitRefusal(cutOff, "still writes to the primary");

            nodes.getLast().freeze();
            pair.first().kill();
            // The other two nodes fail over when the lease of the frozen node has ended.
            awaitRefusal(nodes.get(1), "too few nodes answer");
            cutOff.curl().publishUntilAccepted("g", "a", "two");

            pair.first().restart();
            var stale = pair.first().rows("nacos", REVISION);
            nodes.getLast().thaw();
            nodes.getLast().curl().publishUntilAccepted("g", "a", "three");
            cutOff.curl().awaitContent("g", "a", "three");
            assertThat(pair.first().rows("nacos", REVISION)).isEqualTo(stale);
        }
    }

    @Test
    void galeraMemberGetsTimeToCatchUp() throws Exception {
        try (GaleraCluster galera = GaleraCluster.start()) {
            List<MariaDb> members = galera.members();
            NacosDatabase.create(members.getFirst());
            NacosDatabase.createOperator(members.getFirst());
            try (NodeCluster cluster = start(members.subList(0, 2));
                    Writers writers = new Writers(cluster.nodes())) {
                List<NodeProcess> nodes = cluster.nodes();
                writers.awaitProgress();
                try (var backup = members.get(1).connect("");
                        var statement = backup.createStatement()) {
                    statement.execute("FLUSH TABLES WITH READ LOCK"); // The member stops applying.
                    writers.awaitProgress();
                    members.getFirst().kill();
                    nodes.forEach(node -> awaitRefusal(node, "takes no writes"));
                }
                writers.awaitProgress();
                assertThat(doctor(nodes.getFirst())).contains("database-failed-over");

                galera.rejoin(0);
                nodes.getFirst().stop();
                nodes.getFirst().restart();
                writers.awaitProgress();
                await("the restarted node joins the other nodes on their member")
                        .pollInSameThread()
                        .untilAsserted(
                                () -> {
                                    String commits =
                                            "SHOW GLOBAL STATUS LIKE 'wsrep_local_commits'";
                                    var before = galera.members().getFirst().rows("", commits);
                                    writers.awaitProgress();
                                    assertThat(galera.members().getFirst().rows("", commits))
                                            .isEqualTo(before);
                                });
                writers.assertAllAreIn(galera.members().getFirst());
                assertThat(doctor(nodes.getLast())).doesNotContain("changes-lost");
            }
        }
    }
}
