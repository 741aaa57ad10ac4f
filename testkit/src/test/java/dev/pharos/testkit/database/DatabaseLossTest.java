package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.remedy.PrintedRemedy;
import dev.pharos.testkit.remedy.RunsRemedy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Two nodes on a database that is loaded from a dump, emptied or made anew. */
@ParameterizedClass
@MethodSource(DatabaseKind.OF_THIS_RUN)
final class DatabaseLossTest {

    @TempDir private Path folder;
    private DatabaseServer server;
    private NodeProcess first;
    private NodeProcess second;

    private final DatabaseKind kind;

    DatabaseLossTest(DatabaseKind kind) {
        this.kind = kind;
    }

    @BeforeEach
    void start() {
        server = kind.start(folder.resolve("db"));
        NacosDatabase.create(server);
        first = NodeProcess.start(folder.resolve("first node"), NacosDatabase.flags(server));
        second = NodeProcess.start(folder.resolve("second"), NacosDatabase.flags(server));
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
        server.close();
    }

    @Test
    @RunsRemedy(FindingKind.CHANGES_LOST)
    void followsADumpThatIsLoadedAndSetsAsideWhatItLacks() {
        assumeTrue(kind == DatabaseKind.MYSQL, "the test follows the steps of mysqldump");
        first.curl().publishUntilAccepted("g", "a", "old");
        TableDump dump = TableDump.take(server, "dump");
        first.curl().publishUntilAccepted("g", "a", "new");
        first.curl().publishUntilAccepted("g", "b", "new");
        awaitContent(second, "b", "new");

        dump.load(
                step -> {
                    if (step.startsWith("CREATE TABLE config_info ")) {
                        assertThat(first.curl().tryPublish("g", "a", "collides").statusCode())
                                .isEqualTo(503);
                    } else if (step.startsWith("DROP TABLE IF EXISTS pharos_state")) {
                        await().until(
                                        () -> health(first),
                                        seen -> seen.contains("database-replaced"));
                    } else if (step.startsWith("CREATE TABLE pharos_state")) {
                        assertThat(first.curl().tryPublish("g", "c", "c").statusCode())
                                .isEqualTo(503);
                        assertThat(
                                        first.curl()
                                                .send("POST", "/v1/ns/service", "serviceName", "s")
                                                .body())
                                .isEqualTo("ok");
                        assertThat(
                                        first.curl()
                                                .send(
                                                        "GET",
                                                        "/v1/ns/service",
                                                        "serviceName",
                                                        "s",
                                                        "consistency",
                                                        "strong")
                                                .statusCode())
                                .isEqualTo(200);
                    }
                });

        for (NodeProcess node : List.of(first, second)) {
            awaitContent(node, "a", "old");
            await().untilAsserted(
                            () -> {
                                assertThat(health(node)).contains("changes-lost");
                                assertThat(health(node)).doesNotContain("database-replaced");
                            });
            assertThat(node.curl().tryRead("g", "b").statusCode()).isEqualTo(404);
            assertThat(SetAside.contents(node))
                    .containsExactly(entry("g/a", "new"), entry("g/b", "new"));
        }
        second.curl().publishUntilAccepted("g", "a", "newer");
        awaitContent(first, "a", "newer");
        // Each node has its own pause after it has seen incomplete tables.
        first.curl().publishUntilAccepted("g", "d", "d");

        importAsPrinted(FindingKind.CHANGES_LOST, 1).run("user list");
        awaitContent(second, "b", "new");
        assertThat(second.curl().tryRead("g", "a").body()).isEqualTo("newer");
    }

    @Test
    @Tag("all")
    void theFolderOfAnEarlierLossUndoesNoLaterChange() {
        assumeTrue(kind == DatabaseKind.MYSQL, "the test follows the steps of mysqldump");
        first.curl().publishUntilAccepted("g", "a", "1");
        TableDump earlier = TableDump.take(server, "earlier");
        first.curl().publishUntilAccepted("g", "a", "2");
        earlier.load(_ -> {});
        await().until(() -> health(first), seen -> seen.contains("changes-lost"));
        first.curl().publishUntilAccepted("g", "a", "3");
        TableDump later = TableDump.take(server, "later");
        first.curl().publishUntilAccepted("g", "b", "lost");
        later.load(_ -> {});
        await().until(() -> health(first).split("changes-lost", -1).length > 2);
        first.curl().publishUntilAccepted("g", "c", "1");

        importAsPrinted(FindingKind.CHANGES_LOST, 1);

        awaitContent(second, "b", "lost");
        assertThat(first.curl().tryRead("g", "a").body()).isEqualTo("3");
    }

    @Test
    @Tag("all")
    void theAdviceLeavesOutTheFolderOfAnEarlierChangeBySql() {
        assumeTrue(kind == DatabaseKind.MYSQL, "the test follows the steps of mysqldump");
        first.curl().publishUntilAccepted("g", "a", "outdated");
        server.run("nacos", "UPDATE config_info SET content = 'by hand', md5 = MD5('by hand')");
        first.curl().publishUntilAccepted("g", "a", "good");
        TableDump dump = TableDump.take(server, "dump");
        first.curl().publishUntilAccepted("g", "b", "lost");

        dump.load(_ -> {});
        await().until(() -> health(first), seen -> seen.contains("changes-lost"));
        first.curl().publishUntilAccepted("g", "later", "1");
        assertThat(SetAside.contents(first)).contains(entry("g/a", "outdated"));
        importAsPrinted(FindingKind.CHANGES_LOST, 0);

        awaitContent(second, "b", "lost");
        assertThat(second.curl().tryRead("g", "a").body()).isEqualTo("good");
    }

    @Test
    @Tag("all")
    @RunsRemedy(FindingKind.REMOVALS_LOST)
    void advisesNoImportIfOnlyADeletionIsLost() {
        assumeTrue(kind == DatabaseKind.MYSQL, "the test follows the steps of mysqldump");
        first.curl().publishUntilAccepted("g", "a", "deleted");
        TableDump dump = TableDump.take(server, "dump");
        first.curl().ask("DELETE", "/v1/cs/configs", "group", "g", "dataId", "a");
        first.stop();

        dump.load(_ -> {});
        first.restart();

        PrintedRemedy.await(FindingKind.REMOVALS_LOST, first).run("user list");
        awaitContent(first, "a", "deleted");
    }

    @Test
    void aStoppedNodeReportsALossAlthoughItsRevisionIsUsedAgain() {
        assumeTrue(kind == DatabaseKind.MYSQL, "the test follows the steps of mysqldump");
        first.curl().publishUntilAccepted("g", "a", "old");
        TableDump dump = TableDump.take(server, "dump");
        second.stop();
        first.curl().publishUntilAccepted("g", "a", "lost");
        first.stop();
        dump.load(_ -> {});
        second.restart();
        second.curl().publishUntilAccepted("g", "b", "1");
        second.curl().publishUntilAccepted("g", "b", "2");

        first.restart();

        awaitContent(first, "a", "old");
        importAsPrinted(FindingKind.CHANGES_LOST, 0);
        awaitContent(second, "a", "lost");
    }

    @Test
    void writeBackNamesWhatItKeepsWithoutACommonHistory() {
        first.curl().publishUntilAccepted("g", "a", "served");
        first.curl().publishUntilAccepted("g", "b", "deleted");
        first.curl().ask("DELETE", "/v1/cs/configs", "group", "g", "dataId", "b");
        NacosDatabase.create(server);
        server.run(
                "nacos",
                "INSERT INTO config_info (data_id, group_id, content)"
                        + " VALUES ('b', 'g', 'deleted')");
        await().until(() -> health(first), seen -> seen.contains("database-replaced"));

        Cli.Result result =
                Cli.run(
                        "database",
                        "write-back",
                        "--data",
                        first.folder().resolve("data").toString());

        assertThat(result.status()).as(result.text()).isOne();
        assertThat(result.text()).contains("the configuration public/g/b").doesNotContain("/g/a");
        awaitContent(second, "a", "served");
        awaitContent(second, "b", "deleted");
    }

    @Test
    void aNodeWithAnOutdatedCopyAdvisesNoImportAfterAWriteBack() {
        first.curl().publishUntilAccepted("g", "a", "outdated");
        awaitContent(second, "a", "outdated");
        second.stop();
        first.curl().publishUntilAccepted("g", "a", "good");
        NacosDatabase.create(server);
        await().until(() -> health(first), seen -> seen.contains("database-replaced"));
        runAsPrinted(first, "write-back");

        second.restart();

        awaitContent(second, "a", "good");
        assertThat(health(second)).doesNotContain("changes-lost");
    }

    @Test
    @Tag("all")
    void theAdviceLeavesOutTheFolderOfAFormerDatabase() {
        assumeTrue(kind == DatabaseKind.MYSQL, "the test follows the steps of mysqldump");
        for (int i = 0; i < 10; i++) {
            first.curl().publishUntilAccepted("g", "a", "outdated " + i);
        }
        NacosDatabase.create(server);
        await().until(() -> health(first), seen -> seen.contains("database-replaced"));
        runAsPrinted(first, "accept-loss");
        first.curl().publishUntilAccepted("g", "a", "good");
        TableDump dump = TableDump.take(server, "dump");
        first.curl().publishUntilAccepted("g", "b", "lost");

        dump.load(_ -> {});

        String remedy = PrintedRemedy.await(FindingKind.CHANGES_LOST, first).text();
        assertThat(remedy).containsOnlyOnce("set-aside");
    }

    @Test
    @RunsRemedy({FindingKind.DATABASE_REPLACED, FindingKind.VERSIONS_DROPPED})
    void keepsItsCopyWhenTheDatabaseIsMadeAnewUntilAnOperatorDecides() {
        first.curl()
                .publishUntilAccepted(
                        "g",
                        "a",
                        "only copy",
                        "type",
                        "yaml",
                        "desc",
                        "described",
                        "config_tags",
                        "shop");
        first.curl().publishUntilAccepted("g", "a", "gray", "tag", "blue");
        first.curl()
                .send(
                        "POST",
                        "/v1/console/namespaces",
                        "customNamespaceId",
                        "dev",
                        "namespaceName",
                        "Dev");
        first.curl().publishUntilAccepted("g", "b", "last");
        assertThat(
                        Cli.run(
                                        "user",
                                        "add",
                                        "ann",
                                        "--data",
                                        first.folder().resolve("data").toString())
                                .status())
                .isZero();
        String ann = "SELECT 1 FROM users WHERE username = 'ann'";
        await().until(() -> server.rows("nacos", ann), seen -> !seen.isEmpty());
        awaitContent(second, "b", "last");
        String columns =
                "SELECT data_id, content, type, c_desc, gmt_create, gmt_modified FROM config_info"
                        + " ORDER BY 1";
        List<List<String>> before = server.rows("nacos", columns);
        second.stop();

        NacosDatabase.create(server);
        // As the schema of a Nacos before 2.4 does; the accounts are no less lost for that.
        server.run(
                "nacos",
                "INSERT INTO users VALUES ('root', 'x', TRUE); INSERT INTO roles VALUES ('root',"
                        + " 'ROLE_ADMIN')");
        second.restart();
        for (NodeProcess node : List.of(first, second)) {
            await().until(() -> health(node), seen -> seen.contains("database-replaced"));
            assertThat(node.curl().tryRead("g", "a").body()).isEqualTo("only copy");
            await().until(
                            () -> node.curl().tryPublish("g", "c", "c").body(),
                            seen -> seen.contains("pharos database write-back"));
        }
        assertThat(server.tables("nacos")).noneMatch(table -> table.startsWith("pharos"));

        runAsPrinted(first, "write-back");
        assertThat(server.rows("nacos", columns)).isEqualTo(before);
        assertThat(
                        server.rows(
                                "nacos",
                                "SELECT tag_name FROM config_tags_relation UNION SELECT content"
                                        + " FROM config_info_gray UNION SELECT tenant_id FROM"
                                        + " tenant_info"))
                .containsExactlyInAnyOrder(List.of("shop"), List.of("gray"), List.of("dev"));
        await().until(() -> server.rows("nacos", ann), seen -> !seen.isEmpty());
        second.curl().publishUntilAccepted("g", "b", "goes on");
        awaitContent(first, "b", "goes on");
        assertThat(health(first) + health(second)).doesNotContain("database-replaced");

        // A node without data creates our tables; that makes the database no less another one.
        NacosDatabase.create(server);
        try (NodeProcess fresh =
                NodeProcess.start(folder.resolve("fresh"), NacosDatabase.flags(server))) {
            fresh.curl().publishUntilAccepted("g", "c", "fresh");
            await().until(() -> health(second), seen -> seen.contains("database-replaced"));
            assertThat(second.curl().tryRead("g", "b").body()).isEqualTo("goes on");
            runAsPrinted(second, "accept-loss");
            awaitContent(first, "c", "fresh");
            fresh.curl().publishUntilAccepted("g", "c", "goes on");
        }
        assertThat(second.curl().tryRead("g", "a").statusCode()).isEqualTo(404);
        assertThat(health(first)).contains("changes-lost", "versions of 2 configurations");
        assertThat(SetAside.contents(first))
                .containsExactly(entry("g/a", "only copy"), entry("g/b", "goes on"));
        assertThat(SetAside.grays(first)).contains("gray");

        importAsPrinted(FindingKind.VERSIONS_DROPPED, 0);
        awaitContent(second, "a", "only copy");
    }

    @Test
    @RunsRemedy(FindingKind.REMOVALS_HELD)
    void holdsTheRemovalOfManyRows() {
        for (int i = 0; i < 12; i++) {
            first.curl().publishUntilAccepted("g", "c" + i, "content", "config_tags", "c" + i);
        }
        awaitContent(second, "c11", "content");
        server.run("nacos", "TRUNCATE config_info");
        for (NodeProcess node : List.of(first, second)) {
            await().until(() -> health(node), seen -> seen.contains("removals-held"));
            assertThat(node.curl().tryRead("g", "c3").body()).isEqualTo("content");
        }

        server.run(
                "nacos",
                "INSERT INTO config_info (data_id, group_id, content, gmt_modified) VALUES"
                        + " ('c5', 'g', 'fixed meanwhile', NOW() + INTERVAL '1' SECOND)");
        runAsPrinted(second, "write-back");
        assertThat(second.curl().tryRead("g", "c5").body()).isEqualTo("fixed meanwhile");
        assertThat(
                        server.rows(
                                "nacos",
                                "SELECT c.data_id = t.tag_name FROM config_info c JOIN"
                                        + " config_tags_relation t USING (id) WHERE c.data_id"
                                        + " <> 'c5'"))
                .hasSize(11)
                .containsOnly(List.of(kind.choose("1", "t")));
        first.curl().publishUntilAccepted("g", "c0", "goes on");
        assertThat(health(first) + health(second)).doesNotContain("removals-held");
        assertThat(
                        Cli.run(
                                        "database",
                                        "accept-loss",
                                        "--data",
                                        first.folder().resolve("data").toString())
                                .text())
                .contains("nothing to decide");
    }

    @Test
    void recoversRemovedRowsButKeepsWhatWasWrittenSince() {
        for (int i = 0; i < 12; i++) {
            first.curl().publishUntilAccepted("g", "c" + i, "lost");
        }
        awaitContent(second, "c11", "lost");
        server.run("nacos", "TRUNCATE config_info");
        await().until(() -> health(first), seen -> seen.contains("removals-held"));
        String insert =
                "INSERT INTO config_info (data_id, group_id, content, gmt_modified) VALUES"
                        + " ('%s', 'g', 'newer', NOW() + INTERVAL '1' DAY)";
        server.run("nacos", insert.formatted("c1"));
        runAsPrinted(first, "accept-loss");
        first.curl().publishUntilAccepted("g", "c2", "newer");
        server.run("nacos", insert.formatted("c3"));
        awaitContent(first, "c3", "newer");

        importAsPrinted(FindingKind.VERSIONS_DROPPED, 1);

        awaitContent(second, "c0", "lost");
        List.of("c1", "c2", "c3").forEach(dataId -> awaitContent(first, dataId, "newer"));
    }

    @Test
    @Tag("all")
    void goesOnWhenTheTablesDoNotFitIntoItsHeap() {
        first.curl().publishUntilAccepted("g", "a", "served");
        server.run(
                "nacos",
                "CREATE TABLE large "
                        + kind.choose("LIKE config_info", "(LIKE config_info INCLUDING ALL)")
                        + "; INSERT INTO large SELECT * FROM config_info");
        for (int i = 0; i < 40; i++) {
            server.run(
                    "nacos",
                    ("INSERT INTO large (data_id, group_id, tenant_id, content) VALUES ('c%d',"
                                    + " 'g', '', REPEAT('%d', 4000000))")
                            .formatted(i, 10 + i));
        }
        server.run(
                "nacos",
                kind.choose(
                        "RENAME TABLE config_info TO small, large TO config_info",
                        "ALTER TABLE config_info RENAME TO small;"
                                + " ALTER TABLE large RENAME TO config_info"));
        await().until(() -> health(first), seen -> seen.contains("larger heap"));
        assertThat(first.curl().tryRead("g", "a").body()).isEqualTo("served");
        server.run("nacos", "DELETE FROM config_info WHERE data_id <> 'a'");
        assertThat(second.isRunning()).isTrue();
        first.curl().publishUntilAccepted("g", "a", "goes on");
    }

    /** Imports the files that the first node has set aside. The finding itself stays for a day. */
    private PrintedRemedy importAsPrinted(FindingKind finding, int status) {
        PrintedRemedy remedy = PrintedRemedy.await(finding, first);
        String printed = health(first);
        try (Stream<Path> files = Files.walk(first.folder().resolve("data/set-aside"))) {
            List<Path> named =
                    files.filter(file -> file.getFileName().toString().matches("public.*\\.zip"))
                            .filter(file -> printed.contains("/" + file.getParent().getFileName()))
                            .sorted(Comparator.reverseOrder())
                            .toList();
            assertThat(named).as(printed).isNotEmpty();
            List<Cli.Result> results =
                    named.stream()
                            .map(file -> remedy.attempt("config import", file.toString(), "public"))
                            .toList();
            assertThat(results.stream().mapToInt(Cli.Result::status).max())
                    .as("%s", results)
                    .hasValue(status);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return remedy;
    }

    private static void runAsPrinted(NodeProcess node, String decision) {
        Matcher printed =
                Pattern.compile("`pharos (database) (" + decision + ") (--data) '?([^`']+)'?`")
                        .matcher(health(node));
        assertThat(printed.find()).as(health(node)).isTrue();
        Cli.Result result =
                Cli.run(printed.group(1), printed.group(2), printed.group(3), printed.group(4));
        assertThat(result.status()).as(result.text()).isZero();
    }

    private static void awaitContent(NodeProcess node, String dataId, String content) {
        await().untilAsserted(
                        () ->
                                assertThat(node.curl().tryRead("g", dataId).body())
                                        .isEqualTo(content));
    }

    private static String health(NodeProcess node) {
        return node.curl().send("GET", "/actuator/health").body();
    }
}
