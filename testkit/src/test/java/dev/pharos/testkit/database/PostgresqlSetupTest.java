package dev.pharos.testkit.database;

import static dev.pharos.testkit.database.StorageNode.publication;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.review.Safeguard;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.storage.DatabaseHistory;
import dev.pharos.server.storage.factory.Databases;
import dev.pharos.testkit.cluster.TestCertificate;
import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/**
 * PostgreSQL as people run it: with other schemas, restricted accounts, TLS, PgBouncer and
 * replicas.
 */
final class PostgresqlSetupTest {
    private static final String USER = DatabaseServer.USER;
    private static final Path SCHEMA = Path.of("..", "conf", "postgresql-schema.sql");
    private static final String CONTENTS = "SELECT content FROM config_info";

    @AutoClose private static PostgreSql server;
    @TempDir private Path folder;

    @BeforeAll
    static void startServer(@TempDir Path logs) {
        server = PostgreSql.start(logs);
    }

    @BeforeEach
    void createDatabase() {
        NacosDatabase.create(server);
    }

    private static StorageNode start(String user, String... urls) throws IOException {
        return StorageNode.start(StorageNode.settings(user, urls));
    }

    private static void createSchema(String name) throws IOException {
        server.run(
                "nacos",
                "CREATE SCHEMA %1$s; SET search_path = %1$s;".formatted(name)
                        + Files.readString(SCHEMA));
    }

    @Test
    void keepsTheClustersOfTwoSchemasApart() throws Exception {
        createSchema("\"Team-A\"");
        try (StorageNode team = start(USER, server.url("nacos") + "&currentSchema=%22Team-A%22");
                StorageNode other = start(USER, server.url("nacos"))) {
            team.publish("a", "of the team");
            other.publish("a", "public");
        }

        assertThat(server.rows("nacos", "SELECT content FROM \"Team-A\".config_info"))
                .containsExactly(List.of("of the team"));
        assertThat(server.rows("nacos", CONTENTS)).containsExactly(List.of("public"));
        assertThatThrownBy(() -> start(USER, server.url("nacos") + "&currentSchema=misspelt"))
                .hasMessageContainingAll("has no table config_info", "currentSchema");
    }

    @Test
    void printsStatementsThatWorkForAnAccountThatMayNotCreateTables() throws Exception {
        createSchema("team");
        server.run(
                "nacos",
                """
                CREATE USER narrow PASSWORD '%s';
                GRANT USAGE ON SCHEMA team TO narrow;
                GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA team TO narrow;
                INSERT INTO team.config_info (id, data_id, group_id, content)
                  VALUES (7, 'old', 'g', 'x')
                """
                        .formatted(DatabaseServer.PASSWORD));
        String url = server.url("nacos") + "&currentSchema=team";
        String message =
                assertThatThrownBy(() -> start("narrow", url))
                        .hasMessageContaining("no permission to create tables")
                        .actual()
                        .toString();
        String statements = message.substring(message.indexOf("SET search_path"));
        assertThat(statements).doesNotContain("\n");
        assertThat(Databases.inspect(StorageNode.settings("narrow", url)).start())
                .anyMatch(step -> step.english().endsWith(statements))
                .anyMatch(step -> step.english().contains("GRANT USAGE"));

        server.run("nacos", statements);
        try (StorageNode node = start("narrow", url)) {
            node.awaitRefusal("GRANT USAGE ON SEQUENCE team.config_info_id_seq TO narrow;");
            await().until(() -> node.findings().now(), seen -> !seen.isEmpty());
            server.run(
                    "nacos",
                    node.log()
                            .refusal()
                            .orElseThrow()
                            .message()
                            .replaceFirst(".*run: (.*;)\\).*", "$1"));
            node.awaitWritable();
            node.log()
                    .recovery()
                    .safeguards()
                    .add(new Safeguard(Safeguard.Kind.PROTECTION, Namespace.PUBLIC));
            node.publish("a", "one");
        }
        assertThat(server.rows("nacos", "SELECT id FROM team.config_info WHERE data_id = 'a'"))
                .containsExactly(List.of("8"));
    }

    @Test
    void reportsARefusedLogin() throws Exception {
        try (StorageNode node = start("stranger", server.url("nacos"))) {
            await().untilAsserted(
                            () ->
                                    assertThat(node.findings().now())
                                            .extracting(Findings.Finding::kind)
                                            .containsExactly(FindingKind.DATABASE_DENIED));
        }
    }

    @Test
    void verifiesTheCertificateOfTheServer() throws Exception {
        TestCertificate own = TestCertificate.in(folder.resolve("own"), "database");
        TestCertificate other = TestCertificate.in(folder.resolve("other"), "other");
        server.set(
                "ssl_cert_file",
                server.addFile("chain.pem", Files.readString(own.chain())).toString());
        server.set(
                "ssl_key_file", server.addFile("key.pem", Files.readString(own.key())).toString());
        server.set("ssl", "on");
        String url = server.url("nacos") + "&sslmode=verify-full&sslrootcert=";
        try (StorageNode node = start(USER, url + own.chain());
                StorageNode suspicious = start(USER, url + other.chain())) {
            node.awaitWritable();
            node.publish("a", "one");
            suspicious.awaitRefusal("SSL error");
        } finally {
            server.set("ssl", "off");
        }
    }

    /**
     * PostgreSQL has no Oracle mode, so the test replaces the function with which the node detects
     * that mode.
     */
    @Test
    void refusesAnEngineThatTurnsEmptyStringsIntoNull() {
        server.run(
                "nacos",
                """
                CREATE FUNCTION length(text) RETURNS int LANGUAGE sql
                  AS 'SELECT NULLIF(char_length($1), 0)';
                ALTER DATABASE nacos SET search_path = public, pg_catalog
                """);

        assertThatThrownBy(() -> start(USER, server.url("nacos")))
                .hasMessageContaining("turns empty strings into NULL");
    }

    @Test
    void twoNodesWriteThroughPgBouncerAndLeaveNothingInItsSessions() throws Exception {
        Tools.require("pgbouncer");
        createSchema("team");
        try (PgBouncer pooler = new PgBouncer(server)) {
            String url = pooler.url() + "?currentSchema=team";
            try (StorageNode one = start(USER, url);
                    StorageNode two = start(USER, url)) {
                for (int round = 0; round < 20; round++) {
                    var concurrent = one.submit(publication("a", "v" + round));
                    two.publish("b", "v" + round);
                    assertThat(concurrent.join()).isInstanceOf(ConfigOutcome.Done.class);
                }
                two.awaitText("a", "v19");
                server.run("nacos", "UPDATE team.config_info SET content = 'by SQL'");
                one.awaitText("b", "by SQL");
                String observed =
                        "SELECT 1 FROM team.his_config_info WHERE src_user = '(database)'";
                await().until(() -> server.rows("nacos", observed), rows -> rows.size() == 2);
            }
            try (DatabaseHistory history =
                    Databases.history(StorageNode.settings(USER, url), fault -> fault)) {
                List<Long> numbers = new ArrayList<>();
                history.forEach(0, (number, _) -> numbers.add(number));
                assertThat(numbers).hasSize(42);
            }
            assertThat(Databases.inspect(StorageNode.settings(USER, pooler.url())).counts())
                    .as("tables of the schema public")
                    .containsEntry("config_info", 0L);
            await().until(
                            () ->
                                    server.rows(
                                            "",
                                            "SELECT 1 FROM pg_locks WHERE locktype ="
                                                    + " 'advisory'"),
                            seen -> seen.isEmpty());
        }
    }

    private static void awaitCopied(PostgreSql replica, String text) {
        await().until(() -> replica.rows("nacos", CONTENTS), seen -> seen.contains(List.of(text)));
    }

    @Test
    void followsThePromotionOfAReplica() throws Exception {
        try (PostgreSql replica = server.startReplica(folder);
                StorageNode byList = start(USER, replica.url("nacos"), server.url("nacos"));
                StorageNode byUrl =
                        start(
                                USER,
                                server.url("nacos")
                                        .replace("//", "//127.0.0.1:" + replica.port() + ","))) {
            byList.publish("a", "one");
            byUrl.publish("a", "two");
            awaitCopied(replica, "two");

            server.kill();
            try {
                byList.awaitRefusal("takes no writes");
                byUrl.awaitRefusal("takes no writes");
                replica.run("SELECT pg_promote()");
                byList.awaitWritable();
                byUrl.awaitWritable();
                byList.publish("a", "three");
                byUrl.awaitText("a", "three");
                await().untilAsserted(
                                () ->
                                        assertThat(byList.findings().now())
                                                .extracting(Findings.Finding::kind)
                                                .containsExactly(FindingKind.DATABASE_FAILED_OVER));
            } finally {
                server.restart();
            }
        }
    }

    @Test
    void servesAnOutdatedReplicaBehindPgBouncerOnlyAfterAnOperatorsDecision() throws Exception {
        Tools.require("pgbouncer");
        try (PostgreSql replica = server.startReplica(folder);
                PgBouncer pooler = new PgBouncer(server);
                StorageNode node = start(USER, pooler.url())) {
            node.publish("a", "copied");
            awaitCopied(replica, "copied");
            replica.set("primary_conninfo", "");
            await().until(
                            () -> replica.rows("", "SELECT 1 FROM pg_stat_wal_receiver"),
                            seen -> seen.isEmpty());
            node.publish("a", "not copied");

            pooler.switchTo(replica);
            node.awaitRefusal("standby");
            assertThat(node.text("a")).isEqualTo("not copied");

            replica.run("SELECT pg_promote()");
            node.awaitRefusal("write-back");
            assertThat(node.text("a")).isEqualTo("not copied");

            node.log().recovery().acceptLoss();
            node.awaitText("a", "copied");
            assertThat(node.findings().now())
                    .extracting(Findings.Finding::kind)
                    .contains(FindingKind.VERSIONS_DROPPED);
        }
    }

    @Test
    void followsADumpThatIsLoadedWhileItRuns() throws Exception {
        String port = "--port=" + server.port();
        try (StorageNode node = start(USER, server.url("nacos"))) {
            node.publish("a", "dumped");
            server.runProgram("pg_dump", port, "--clean", "--file=dump.sql", "nacos");
            node.publish("a", "later");

            server.runProgram("psql", port, "--set=ON_ERROR_STOP=1", "--file=dump.sql", "nacos");
            node.awaitText("a", "dumped");
            node.awaitWritable();
            node.publish("b", "new");
        }
    }

    @Test
    void doesNotStartWhileADumpHasNotAddedItsKeys() throws Exception {
        start(USER, server.url("nacos")).close();
        server.run("nacos", "ALTER TABLE pharos_state DROP CONSTRAINT pharos_state_pkey");
        server.run("nacos", "DELETE FROM pharos_state");

        assertThatThrownBy(() -> start(USER, server.url("nacos")))
                .hasMessageContaining("no primary key in the table pharos_state");
        assertThat(server.rows("nacos", "SELECT id FROM pharos_state")).isEmpty();
    }

    @Test
    void leavesARestartedSequenceAlone() throws Exception {
        server.run(
                "nacos",
                """
                INSERT INTO config_info (id, data_id, group_id, content)
                  VALUES (900000, 'old', 'g', 'x');
                ALTER SEQUENCE config_info_id_seq RESTART WITH 950000
                """);
        try (StorageNode node = start(USER, server.url("nacos"))) {
            node.publish("a", "one");
        }

        assertThat(server.rows("nacos", "SELECT MAX(id) FROM config_info"))
                .containsExactly(List.of("950000"));
    }

    /** An unfinished COPY makes the server wait for its client, as half of a request does. */
    @Test
    void endsASessionThatHangsInARequestWhileItHoldsTheLock() throws Exception {
        try (StorageNode node = start(USER, server.url("nacos"));
                var hanging = server.connect("nacos");
                var statement = hanging.createStatement()) {
            statement.execute("BEGIN; LOCK TABLE pharos_state IN EXCLUSIVE MODE");
            hanging.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY roles FROM STDIN");

            await().ignoreExceptions().untilAsserted(() -> node.publish("a", "one"));
        }
    }
}
