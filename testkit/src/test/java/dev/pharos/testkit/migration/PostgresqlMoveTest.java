package dev.pharos.testkit.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.json.Json;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.database.PostgreSql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves a node into and out of PostgreSQL, with the steps that an operator takes. */
@Tag("all")
@SuppressWarnings("NullAway.Init") // Each test starts its own node.
final class PostgresqlMoveTest {

    private static final String CONFIGS = "/v1/cs/configs";
    private static final String HISTORY = "/v1/cs/history";
    private static final String NAMESPACES = "/v1/console/namespaces";
    private static final String DATA_FOLDER = "";

    @TempDir private Path folder;
    @AutoClose private PostgreSql postgresql;
    @AutoClose private NodeProcess node;
    private String password;
    private String token = "";

    @BeforeEach
    void startServer() {
        postgresql = PostgreSql.start(folder.resolve("postgresql"));
        NacosDatabase.create(postgresql);
    }

    @Test
    void movesFromTheDataFolderByStartingWithTheSettings() throws IOException {
        startAndFill(DATA_FOLDER);
        node.stop();
        configure(NacosDatabase.properties(postgresql));
        assertRefusesTheNulCharacter();

        configure(DATA_FOLDER);
        restart();
        publish("binary", "fixed");
        node.stop();
        configure(NacosDatabase.properties(postgresql));
        restart();

        assertSkippedTheNulCharacter();
        assertServesEverything();
        assertHasAccounts(postgresql);
    }

    @Test
    void movesBetweenTheDatabasesAndIntoTheDataFolderWithBackups() throws IOException {
        try (MariaDb mysql = MariaDb.start(folder.resolve("mysql"))) {
            NacosDatabase.create(mysql);
            startAndFill(NacosDatabase.properties(mysql));
            String withNul = backUp("with-nul");
            restore(withNul, NacosDatabase.properties(postgresql));
            assertRefusesTheNulCharacter();

            configure(NacosDatabase.properties(mysql));
            restart();
            publish("binary", "fixed");
            restore(backUp("of-mysql"), NacosDatabase.properties(postgresql));
            restart();
            assertSkippedTheNulCharacter();
            assertServesEverything();
            assertHasAccounts(postgresql);

            String backup = backUp("of-postgresql");
            NacosDatabase.create(mysql);
            restore(backup, NacosDatabase.properties(mysql));
            restart();
            assertServesEverything();
            assertHasAccounts(mysql);

            restore(backup, DATA_FOLDER);
            restart();
            assertServesEverything();
        }
    }

    private void startAndFill(String settings) throws IOException {
        node =
                NodeProcess.start(
                        folder.resolve("node"),
                        "--conf",
                        configure(settings).toString(),
                        "--set=nacos.core.auth.enabled=true");
        String printed = succeed("user", "add", "ann", "--admin", "--data", data());
        password = printed.substring(printed.lastIndexOf(' ') + 1);
        logIn();
        ask("POST", NAMESPACES, "customNamespaceId", "dev", "namespaceName", "Development");
        publish("a", "first");
        publish("a", "second");
        publish("a", "gray", "tag", "blue");
        publish("binary", "a\0b");
    }

    private void restart() {
        node.restart();
        logIn();
    }

    /** All requests use this login, which proves that the account has moved with its role. */
    private void logIn() {
        String answer = ask("POST", "/v1/auth/login", "username", "ann", "password", password);
        token = Json.parse(answer).text("accessToken", "");
    }

    private void assertRefusesTheNulCharacter() {
        assertThatThrownBy(node::restart).hasMessageContainingAll("NUL character", "binary");
        assertThat(
                        postgresql.rows(
                                "nacos",
                                "SELECT id FROM config_info UNION SELECT id FROM his_config_info"))
                .isEmpty();
    }

    private void assertSkippedTheNulCharacter() {
        assertThat(node.output())
                .containsPattern("history entry \\d+ of \\S*binary was not copied");
    }

    private void assertServesEverything() {
        assertThat(ask("GET", CONFIGS, key("a"))).isEqualTo("second");
        assertThat(ask("GET", CONFIGS, key("a", "tag", "blue"))).isEqualTo("gray");
        assertThat(ask("GET", CONFIGS, key("binary"))).isEqualTo("fixed");
        assertThat(ask("GET", NAMESPACES)).contains("Development");
        String history = ask("GET", HISTORY, key("a", "search", "accurate"));
        String oldest = Json.parse(history).objects("pageItems").getLast().text("id", "");
        assertThat(ask("GET", HISTORY, key("a", "nid", oldest))).contains("\"content\":\"first\"");

        // A new row must not collide with the ids of the copied rows.
        publish("new-" + node.pid(), "x");
    }

    private static void assertHasAccounts(DatabaseServer server) {
        String query = "SELECT username, role FROM users JOIN roles USING (username)";
        await().until(
                        () -> server.rows("nacos", query),
                        seen -> seen.contains(List.of("ann", "ROLE_ADMIN")));
    }

    private String backUp(String name) {
        String file = folder.resolve(name).toString();
        succeed("backup", file, "--data", data());
        return file;
    }

    private void restore(String backup, String settings) throws IOException {
        node.stop();
        configure(settings);
        succeed("restore", backup, "--data", data(), "--force");
    }

    private Path configure(String settings) throws IOException {
        return Files.writeString(folder.resolve("application.properties"), settings);
    }

    private String data() {
        return node.folder().resolve("data").toString();
    }

    private static String succeed(String... words) {
        Cli.Result result = Cli.run(words);
        assertThat(result.status()).as(result.text()).isZero();
        return result.text();
    }

    private void publish(String dataId, String content, String... more) {
        ask("POST", CONFIGS, join(key(dataId, more), "content", content));
    }

    /** Repeats a request while a busy machine makes the database seem unavailable. */
    private String ask(String method, String path, String... parameters) {
        String[] form = join(parameters, "accessToken", token);
        try (Curl curl = new Curl(node.address())) {
            var answer =
                    await().until(
                                    () -> curl.send(method, path, form),
                                    response -> response.statusCode() < 500);
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            return answer.body();
        }
    }

    private static String[] key(String dataId, String... more) {
        return join(more, "tenant", "dev", "group", "G", "dataId", dataId);
    }

    private static String[] join(String[] some, String... more) {
        return Stream.concat(Stream.of(some), Stream.of(more)).toArray(String[]::new);
    }
}
