package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.json.Json;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node is killed between its log, which has a request, and the database, which gets it. */
final class InterruptedPublicationFaultIT {

    private static final String REQUEST = "/v3/admin/ops/request";

    private static MariaDb server;
    private static DatabaseProxy proxy;
    private static NodeProcess node;
    private static Curl curl;

    @BeforeAll
    static void start(@TempDir Path folder) {
        server = MariaDb.start(folder.resolve("db"));
        NacosDatabase.create(server);
        proxy = DatabaseProxy.start(server.port());
        String url = server.url("nacos").replace(":" + server.port(), ":" + proxy.port());
        node = NodeProcess.start(folder.resolve("node"), NacosDatabase.flags(url, MariaDb.USER));
        curl = new Curl(node.address());
    }

    @AfterAll
    static void stop() {
        curl.close();
        node.close();
        proxy.close();
        server.close();
    }

    @Test
    void showsAsPublishedWhatTheDatabaseHasCommitted() {
        String id = create("after");
        await().until(
                        () -> {
                            proxy.muteAfterCommit();
                            beginToPublish(id);
                            return !contents("after").isEmpty();
                        });
        node.kill();
        // With the former state back, the contents no longer tell that it was published.
        server.run("nacos", "DELETE FROM config_info WHERE data_id LIKE 'after_'");
        node.restart();

        curl.ask("POST", "/v1/pharos/backup"); // waits until the publication is settled
        assertThat(show(id)).contains("\"status\":\"PUBLISHED\"");
        assertThat(curl.send("POST", REQUEST + "/publish", "id", id).statusCode()).isEqualTo(409);
        assertThat(contents("after")).isEmpty();
    }

    @Test
    void reopensWhatTheDatabaseHasNotGot() throws SQLException {
        String id = create("before");
        try (Connection other = server.connect("nacos");
                Statement lock = other.createStatement()) {
            other.setAutoCommit(false);
            lock.execute("SELECT * FROM pharos_state FOR UPDATE");
            await().until(
                            () -> {
                                beginToPublish(id);
                                return show(id);
                            },
                            seen -> seen.contains("\"status\":\"PUBLISHING\""));
            node.kill();
        }
        node.restart();

        await().untilAsserted(
                        () ->
                                assertThat(show(id))
                                        .contains("\"status\":\"OPEN\"", "NOT_PUBLISHED"));
        assertThat(contents("before")).isEmpty();
        await().until(
                        () -> {
                            curl.send("POST", REQUEST + "/publish", "id", id);
                            return show(id);
                        },
                        seen -> seen.contains("\"status\":\"PUBLISHED\""));
        assertThat(contents("before")).hasSize(2);
    }

    private static String create(String name) {
        String body =
                "{'changes':[{'dataId':'%s1','content':'x'},{'dataId':'%<s2','content':'x'}]}"
                        .formatted(name)
                        .replace('\'', '"');
        HttpResponse<String> created =
                await().until(() -> curl.post(REQUEST, body), one -> one.statusCode() == 200);
        return Json.parse(created.body()).object("data").orElseThrow().text("id", "");
    }

    /** Does not wait for the answer, which the kill prevents. */
    private static void beginToPublish(String id) {
        var _ =
                CompletableFuture.runAsync(
                        () -> curl.send("POST", REQUEST + "/publish", "id", id),
                        Thread::startVirtualThread);
    }

    private static String show(String id) {
        return curl.send("GET", REQUEST, "id", id).body();
    }

    private static List<List<String>> contents(String name) {
        return server.rows(
                "nacos",
                "SELECT content FROM config_info WHERE data_id LIKE '%s_'".formatted(name));
    }
}
