package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose database fails still serves reads and services, and reports the cause. */
final class DatabaseOutageTest {
    private static final String CONFIGS = "/v1/cs/configs";
    private static final Duration REFUSED = Duration.ofSeconds(1);
    private static final Duration BACK = Duration.ofSeconds(5);

    /** Time by which a busy machine may exceed the other two. */
    private static final Duration BUSY = Duration.ofMinutes(1);

    private static MariaDb server;
    private static DatabaseProxy proxy;
    private static NodeProcess node;
    private static Curl curl;

    @BeforeAll
    static void start(@TempDir Path folder) {
        server = MariaDb.start(folder.resolve("db"), "--max-connections=10");
        NacosDatabase.create(server);
        NacosDatabase.createOperator(server);
        proxy = DatabaseProxy.start(server.port());
        node =
                NodeProcess.start(
                        folder.resolve("node"),
                        NacosDatabase.flags(
                                server.url("nacos")
                                        .replace(":" + server.port(), ":" + proxy.port()),
                                NacosDatabase.OPERATOR));
        curl = new Curl(node.address());
    }

    @AfterAll
    static void stop() {
        curl.close();
        node.close();
        proxy.close();
        server.close();
    }

    /** Checks all that does not need the database, and what is said about the rest. */
    private static void assertLimited(String reason) {
        await(reason)
                .atMost(BACK.plus(BUSY))
                .until(
                        () -> curl.tryPublish("g", "other", "x").body(),
                        seen -> seen.contains(reason));
        await("a busy machine may delay some")
                .untilAsserted(() -> assertThat(medianOfRefusals()).isLessThan(REFUSED));
        assertThat(curl.read("g", "a")).isEqualTo("before");
        HttpResponse<String> changed =
                curl.send(
                        "POST", CONFIGS + "/listener", "Listening-Configs", "a\u0002g\u0002\u0001");
        assertThat(changed.headers().firstValue("Probe-Modify-Response")).contains("a:g;");
        String[] instance = {"serviceName", "s", "ip", "10.0.0.1", "port", "80"};
        assertThat(curl.ask("POST", "/v1/ns/instance", instance)).isEqualTo("ok");
        assertThat(curl.instances("s")).contains("10.0.0.1");
        assertThat(curl.ask("GET", "/v1/console/health/readiness"))
                .startsWith("OK for reads and ephemeral instances; refuses writes of ")
                .contains("configurations and namespaces: ", "the database");
        assertThat(curl.ask("GET", "/actuator/health")).contains("DEGRADED", "the database");
        await().untilAsserted(
                        () ->
                                assertThat(curl.ask("GET", "/actuator/health"))
                                        .contains("\"name\":\"database-", "cannot be changed")
                                        .doesNotContain("writes-refused"));
    }

    private static Duration medianOfRefusals() {
        List<Duration> took = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            long before = System.nanoTime();
            HttpResponse<String> reply = curl.tryPublish("g", "other", "x");
            took.add(Duration.ofNanos(System.nanoTime() - before));
            assertThat(reply.statusCode()).isEqualTo(503);
        }
        Collections.sort(took);
        return took.get(2);
    }

    private static void awaitPublished(String text) {
        await("writes")
                .atMost(BACK.plus(BUSY))
                .until(() -> curl.tryPublish("g", "a", text).body(), seen -> seen.equals("true"));
    }

    private static void awaitBack() {
        awaitPublished("after");
        await().until(
                        () -> curl.ask("GET", "/v1/console/health/readiness"),
                        seen -> seen.equals("OK"));
        assertThat(curl.read("g", "a")).isEqualTo("after");
    }

    @Test
    void goesOnWhileTheDatabaseIsUnknown() {
        awaitPublished("before");
        server.run(
                "CREATE DATABASE aside; RENAME TABLE nacos.pharos_state TO aside.pharos_state;"
                        + tables("nacos", "aside")
                        + "DROP DATABASE nacos");
        assertLimited("Unknown database 'nacos'");
        server.run(
                "CREATE DATABASE nacos; RENAME TABLE aside.pharos_state TO nacos.pharos_state;"
                        + tables("aside", "nacos")
                        + "DROP DATABASE aside");
        awaitBack();
    }

    private static String tables(String from, String to) {
        StringBuilder all = new StringBuilder();
        for (List<String> row :
                server.rows(
                        "",
                        "SELECT table_name FROM information_schema.tables WHERE table_schema IN"
                                + " ('nacos', 'aside') AND table_name <> 'pharos_state'")) {
            String table = row.getFirst();
            all.append("RENAME TABLE " + from + "." + table + " TO " + to + "." + table + ";");
        }
        return all.toString();
    }

    /** Ends the connections of the node, and returns how many there were. */
    private static int killConnections(Statement statement) throws SQLException {
        List<Long> ids = new ArrayList<>();
        try (ResultSet found = statement.executeQuery("SHOW PROCESSLIST")) {
            while (found.next()) {
                if (found.getString("User").equals(NacosDatabase.OPERATOR)) {
                    ids.add(found.getLong("Id"));
                }
            }
        }
        for (long id : ids) {
            try {
                statement.execute("KILL " + id);
            } catch (SQLException _) { // it has ended already
            }
        }
        return ids.size();
    }

    @Test
    void goesOnWhileTheDatabaseHasTooManyConnections() throws Exception {
        awaitPublished("before");
        server.run("CREATE USER IF NOT EXISTS others");
        List<Connection> others = new ArrayList<>();
        // Opened before the server is full, which may refuse administrators too.
        try (Connection admin = server.connect("");
                Statement statement = admin.createStatement()) {
            await("no free connection")
                    .atMost(BACK.plus(BUSY))
                    .until(
                            () -> {
                                // A killed one makes room later, which the node may take again.
                                boolean hadNone = killConnections(statement) == 0;
                                fill(others);
                                return hadNone
                                        && curl.tryPublish("g", "a", "before")
                                                .body()
                                                .contains("Too many connections")
                                        && killConnections(statement) == 0;
                            });
            assertLimited("Too many connections");
        } finally {
            for (Connection one : others) {
                one.close();
            }
        }
        awaitBack();
    }

    private static void fill(List<Connection> others) {
        try {
            while (true) {
                others.add(
                        DriverManager.getConnection(
                                "jdbc:mariadb://127.0.0.1:" + server.port() + "/?user=others"));
            }
        } catch (SQLException e) {
            assertThat(e.getMessage()).contains("Too many connections");
        }
    }

    @Test
    void goesOnWhileTheDatabaseIsSlow() {
        awaitPublished("before");
        // The reason depends on what the node was doing: a statement, or a new connection.
        proxy.delayAnswers(Duration.ofSeconds(2)); // less than the socketTimeout of the URL
        assertLimited("the database");
        proxy.delayAnswers(Duration.ofSeconds(5));
        assertLimited("the database");
        proxy.delayAnswers(Duration.ZERO);
        awaitBack();
    }
}
