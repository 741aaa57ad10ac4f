package dev.pharos.testkit.database;

import static dev.pharos.testkit.database.StorageNode.publication;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.Fault;
import dev.pharos.server.storage.StorageSettings;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that no node blames a healthy database for a large or slow write. On a busy machine the
 * database can really be slow, so each test repeats its steps until they pass.
 */
@ParameterizedClass
@EnumSource
final class SlowWriteTest {
    private static final int BYTES_PER_SECOND = 1 << 20;

    private final DatabaseKind kind;
    private DatabaseServer server;

    SlowWriteTest(DatabaseKind kind) {
        this.kind = kind;
    }

    @BeforeEach
    void startServer(@TempDir Path folder) {
        server = kind.start(folder);
        NacosDatabase.create(server);
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    /**
     * One node sends the large content, and holds the lock for seconds. Two other nodes wait for
     * the lock, and then read the content. One of these two has nothing to write.
     */
    @Test
    void otherWritesWaitForALargeOne() throws Exception {
        try (DatabaseProxy proxy = DatabaseProxy.start(server.port());
                StorageNode sender = StorageNode.start(through(proxy));
                StorageNode other = StorageNode.start(through(proxy));
                StorageNode idle = StorageNode.start(through(proxy))) {
            proxy.limitRate(BYTES_PER_SECOND);
            String large = "x".repeat(BYTES_PER_SECOND * 5 / 4);
            await().pollInSameThread()
                    .untilAsserted(
                            () ->
                                    assertThat(refusalsDuring(large, List.of(sender, other), idle))
                                            .isEmpty());
        }
    }

    private static Set<String> refusalsDuring(
            String large, List<StorageNode> writers, StorageNode idle) {
        writers.forEach(StorageNode::awaitWritable);
        idle.awaitWritable();
        String dataId = UUID.randomUUID().toString();
        List<CompletableFuture<String>> answers = new ArrayList<>();
        answers.add(refusal(writers.getFirst(), dataId, large));
        Set<String> refusals = new TreeSet<>();
        await().pollInSameThread()
                .until(
                        () -> {
                            writers.forEach(
                                    node ->
                                            answers.add(
                                                    refusal(node, "" + UUID.randomUUID(), "y")));
                            idle.log().refusal().map(Fault::message).ifPresent(refusals::add);
                            String first = answers.getFirst().getNow("");
                            return !first.isEmpty() || idle.view(dataId).isPresent();
                        });
        answers.stream()
                .map(CompletableFuture::join)
                .filter(one -> !one.isEmpty())
                .forEach(refusals::add);
        return refusals;
    }

    /** A trigger makes the database need more than five seconds for all rows together. */
    @Test
    @Tag("all")
    void publishesTheLargestChangeRequestWithoutAnOutage() throws Exception {
        String trigger = "CREATE TRIGGER slow BEFORE INSERT ON config_info FOR EACH ROW ";
        server.run(
                "nacos",
                kind == DatabaseKind.POSTGRESQL
                        ? "CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS"
                                + " 'BEGIN IF NEW.id % 10 = 0 THEN PERFORM pg_sleep(0.01); END"
                                + " IF; RETURN NEW; END';"
                                + trigger
                                + "EXECUTE FUNCTION slow()"
                        : trigger + "SET @slept = IF(NEW.data_id LIKE '%0', SLEEP(0.01), 0)");
        List<ConfigCommand.Step> steps = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            steps.add(publication("c" + i, "x"));
        }
        try (StorageNode node =
                StorageNode.start(StorageNode.settings(server, DatabaseServer.USER))) {
            node.awaitWritable();
            var published = node.submit(new ConfigCommand.ChangeSet(new TreeMap<>(), steps, 1, 1));
            var next = refusal(node, "c0", "later");
            await().until(
                            () -> {
                                assertThat(node.log().refusal()).isEmpty();
                                return next.isDone();
                            });
            assertThat(published.join()).isInstanceOf(ConfigOutcome.Done.class);
            assertThat(next.join()).isEmpty();
            assertThat(
                            server.rows(
                                    "nacos",
                                    "SELECT DISTINCT c.id FROM config_info c JOIN"
                                            + " pharos_change l ON l.config_id = c.id"))
                    .hasSize(5_000);
        }
    }

    @Test
    void callsAWriteThatWaitsTooLongOverload() throws Exception {
        StorageSettings usual = StorageNode.settings(server, DatabaseServer.USER);
        StorageSettings hurried =
                new StorageSettings(
                        usual.databases(),
                        usual.pool(),
                        Duration.ofMillis(1500),
                        10,
                        1 << 20,
                        StorageSettings.POLL,
                        StorageSettings.CATCH_UP_TIME,
                        false);
        try (StorageNode node = StorageNode.start(hurried);
                Connection other = server.connect("nacos");
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            await().pollInSameThread()
                    .untilAsserted(
                            () -> {
                                statement.executeQuery("SELECT 1 FROM pharos_state FOR UPDATE");
                                // The second write of a configuration stays in the queue.
                                var both =
                                        List.of(refusal(node, "a", "1"), refusal(node, "a", "2"));
                                var refusals = both.stream().map(CompletableFuture::join).toList();
                                other.rollback();
                                assertThat(refusals)
                                        .allMatch(
                                                one ->
                                                        one.contains("overloaded")
                                                                && !one.contains("database"));
                            });
            node.run(publication("b", "later"));
            assertThat(server.rows("nacos", "SELECT data_id FROM config_info"))
                    .containsExactly(List.of("b"));
        }
    }

    /** Publishes, and returns the message of the failure, or an empty text after a success. */
    private static CompletableFuture<String> refusal(StorageNode node, String dataId, String text) {
        return node.submit(publication(dataId, text))
                .handle((_, failure) -> failure == null ? "" : failure.getMessage());
    }

    private StorageSettings through(DatabaseProxy proxy) {
        return StorageNode.settings(
                DatabaseServer.USER,
                server.url("nacos").replace(":" + server.port(), ":" + proxy.port()));
    }
}
