package dev.pharos.testkit.database;

import static dev.pharos.testkit.database.StorageNode.publication;
import static dev.pharos.testkit.database.StorageNode.publicationIf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.store.HistoryArchive;
import dev.pharos.server.storage.DatabaseHistory;
import dev.pharos.server.storage.DatabasePeers;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.factory.Databases;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** A node whose database fails. */
@ParameterizedClass
@MethodSource(DatabaseKind.OF_THIS_RUN)
final class DatabaseAwayTest {
    private static final Duration REFUSED = Deadline.CLIENT.time();
    private static final Duration BACK = Duration.ofSeconds(5);

    /** Time by which a busy machine may exceed the other two. */
    private static final Duration BUSY = Duration.ofMinutes(1);

    private DatabaseServer server;

    private final DatabaseKind kind;

    DatabaseAwayTest(DatabaseKind kind) {
        this.kind = kind;
    }

    @BeforeEach
    void startServer(@TempDir Path folder) {
        server = kind.start(folder);
        NacosDatabase.create(server);
        NacosDatabase.createOperator(server);
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    private StorageNode node() throws Exception {
        return StorageNode.start(StorageNode.settings(server, NacosDatabase.OPERATOR));
    }

    private static Fault refusal(StorageNode node) {
        CompletableFuture<ConfigOutcome> reply =
                node.log()
                        .append(publication("a", "refused"), Deadline.CLIENT)
                        .toCompletableFuture();
        Throwable failure =
                reply.handle((_, thrown) -> thrown)
                        .orTimeout(REFUSED.plus(BUSY).toMillis(), TimeUnit.MILLISECONDS)
                        .join();
        assertThat(failure).isInstanceOf(FaultException.class);
        return ((FaultException) failure).fault();
    }

    private static void awaitBack(StorageNode node, String text) {
        await("writes")
                .atMost(BACK.plus(BUSY))
                .ignoreExceptions()
                .untilAsserted(
                        () ->
                                assertThat(node.run(publication("a", text)))
                                        .isInstanceOf(ConfigOutcome.Done.class));
        assertThat(node.text("a")).isEqualTo(text);
    }

    @Test
    void refusesWritesWithTheReasonOfAReadOnlyDatabase() throws Exception {
        try (StorageNode node = node();
                StorageNode other = node()) {
            node.run(publication("a", "one"));
            server.readOnly(true);
            await().until(
                            () -> refusal(node).message(),
                            seen -> seen.contains(kind.choose("--read-only", "read-only")));
            assertThat(node.text("a")).isEqualTo("one");
            await().until(() -> other.log().refusal(), seen -> seen.isPresent());
            server.readOnly(false);
            awaitBack(node, "two");
            other.awaitText("a", "two");
        }
    }

    @Test
    void holdsAWriteWhileTheDatabaseIsBrieflyReadOnly() throws Exception {
        try (StorageNode node = node()) {
            node.publish("a", "one");
            server.readOnly(true);
            var reply = node.submit(publication("a", "two"));
            node.awaitRefusal("read-only");
            server.readOnly(false);
            assertThat(reply.join()).isInstanceOf(ConfigOutcome.Done.class);
        }
    }

    /** Its master would never hear of the write. */
    @Test
    void refusesWritesToAReadOnlyDatabaseAsItsAdministratorToo() throws Exception {
        try (StorageNode node =
                StorageNode.start(StorageNode.settings(server, DatabaseServer.USER))) {
            node.run(publication("a", "one"));
            server.readOnly(true);
            await().until(
                            () -> refusal(node).message(),
                            seen -> seen.contains(kind.choose("--read-only", "read-only")));
            assertThat(node.text("a")).isEqualTo("one");
            assertThat(server.rows("nacos", "SELECT content FROM config_info"))
                    .containsExactly(List.of("one"));
            server.readOnly(false);
            awaitBack(node, "two");
        }
    }

    @Test
    void goesOnWithoutTheDatabaseAndWritesWhenItIsBack() throws Exception {
        try (StorageNode node = node()) {
            node.run(publication("a", "one"));
            server.kill();
            assertThat(refusal(node)).isInstanceOf(Fault.Unavailable.class);
            await().until(
                            () -> refusal(node).message(),
                            seen -> seen.contains("Connection refused"));
            assertThat(node.text("a")).isEqualTo("one");
            server.restart();
            awaitBack(node, "two");
        }
    }

    @Test
    void appliesTheChangesMadeDuringItsLoadBeforeItAnswers() throws Exception {
        StorageSettings settings = StorageNode.settings(server, NacosDatabase.OPERATOR);
        try (StorageNode other = node();
                StorageNode node =
                        StorageNode.startSlowly(settings, () -> awaitBack(other, "late"))) {
            assertThat(node.configs().formal(StorageNode.key("a"))).isPresent();
        }
    }

    @Test
    void refusesWritesWhileTheDatabaseIsFrozen() throws Exception {
        try (StorageNode node = node()) {
            node.run(publication("a", "one"));
            server.freeze();
            assertThat(refusal(node)).isInstanceOf(Fault.Unavailable.class);
            assertThat(refusal(node)).isInstanceOf(Fault.Unavailable.class);
            assertThat(node.text("a")).isEqualTo("one");
            server.thaw();
            awaitBack(node, "two");
        }
    }

    /**
     * Makes the node a member of a cluster whose other node sends no hints, and cannot be asked.
     */
    private static void joinWithoutHints(StorageNode node) {
        node.log()
                .exchange(
                        new DatabasePeers(
                                new DirectLink().withoutHandlers(),
                                () -> List.of(new NodeId("other")),
                                () -> 2,
                                _ -> 0));
    }

    @Test
    void memberStaysCurrentWithoutTheDatabaseOnlyIfItsPeersAnswer() throws Exception {
        try (StorageNode standalone = node();
                StorageNode cutOff = node();
                StorageNode member = node();
                StorageNode peer = node()) {
            joinWithoutHints(cutOff);
            DirectLink link = new DirectLink();
            peer.log().exchange(new DatabasePeers(link, List::of, () -> 1, _ -> 0));
            member.log()
                    .exchange(
                            new DatabasePeers(
                                    link.withoutHandlers(),
                                    () -> List.of(new NodeId("peer")),
                                    () -> 2,
                                    _ -> FeatureLevel.CURRENT.number()));
            member.publish("a", "one");
            server.kill();

            await().until(() -> cutOff.log().whyNotFoundIsUnsafe(), seen -> seen.isPresent());
            await().untilAsserted(
                            () -> {
                                assertThat(member.log().freshness().isCurrent()).isFalse();
                                assertThat(member.log().whyNotFoundIsUnsafe()).isEmpty();
                            });
            assertThat(member.text("a")).isEqualTo("one");
            assertThat(standalone.log().whyNotFoundIsUnsafe()).isEmpty();
        }
    }

    @Test
    void tellsTheHistoryThatTheDatabaseIsDown() throws Exception {
        try (StorageNode standalone = node();
                DatabaseHistory history =
                        Databases.history(
                                StorageNode.settings(DatabaseServer.USER, server.url("nacos")),
                                fault -> fault)) {
            standalone.log().keepInformed(history);
            HistoryArchive archive = history.archive().orElseThrow();
            standalone.publish("a", "one");
            assertThat(archive.outage()).isEmpty();
            server.kill();
            await().until(archive::outage, Optional.of(FindingKind.DATABASE_UNREACHABLE)::equals);
        }
    }

    @Test
    void memberMayLackConfigurationsIfOnlyTheStandbyFailsAtOnce() throws Exception {
        try (StorageNode first = node()) {
            // A first start would refuse an empty database, because the other address fails.
            first.publish("a", "one");
        }
        try (DatabaseProxy proxy = DatabaseProxy.start(server.port())) {
            String master = server.url("nacos").replace(":" + server.port(), ":" + proxy.port());
            try (StorageNode member =
                    StorageNode.start(
                            StorageNode.settings(
                                    DatabaseServer.USER, master, server.url("missing")))) {
                joinWithoutHints(member);
                await().during(BACK)
                        .until(() -> member.log().whyNotFoundIsUnsafe(), seen -> seen.isEmpty());
                proxy.delayAnswers(BUSY);
                await().during(BACK)
                        .until(() -> member.log().whyNotFoundIsUnsafe(), seen -> seen.isPresent());
            }
        }
    }

    @Test
    void memberMayLackConfigurationsWhileItReadsThroughANarrowLink() throws Exception {
        try (DatabaseProxy proxy = DatabaseProxy.start(server.port());
                StorageNode writer = node();
                StorageNode member = StorageNode.start(through(proxy, BUSY))) {
            joinWithoutHints(member);
            String large = "x".repeat(4 << 20);
            proxy.limitRate(50_000);
            writer.publish("a", large);
            await().until(() -> member.log().whyNotFoundIsUnsafe(), seen -> seen.isPresent());

            proxy.limitRate(Integer.MAX_VALUE);
            await().until(() -> member.log().whyNotFoundIsUnsafe(), seen -> seen.isEmpty());
            assertThat(member.text("a")).hasSameSizeAs(large);
        }
    }

    @Test
    void refusesWritesWhileAnotherProgramHoldsTheLock() throws Exception {
        try (StorageNode node = node();
                Connection other = server.connect("nacos");
                Statement statement = other.createStatement()) {
            node.run(publication("a", "one"));
            other.setAutoCommit(false);
            statement.executeQuery("SELECT revision FROM pharos_state WHERE id = 1 FOR UPDATE");
            String reason = kind.choose("Lock wait timeout exceeded", "lock timeout");
            await().until(() -> refusal(node).message(), seen -> seen.contains(reason));
            assertThat(node.text("a")).isEqualTo("one");
            other.rollback();
            awaitBack(node, "two");
        }
    }

    @Test
    void startsFromItsOwnCopy() throws Exception {
        MemoryCopy copy = new MemoryCopy();
        StorageSettings settings = StorageNode.settings(server, NacosDatabase.OPERATOR);
        try (StorageNode node = StorageNode.start(settings, copy)) {
            node.run(publication("a", "one"));
        }
        server.kill();
        try (StorageNode node = StorageNode.start(settings, copy)) {
            assertThat(node.text("a")).isEqualTo("one");
            assertThatThrownBy(
                            () ->
                                    node.configs()
                                            .findConclusively(
                                                    () -> node.view("may have been added since")))
                    .isInstanceOf(FaultException.class);
            server.restart();
            awaitBack(node, "two");
            assertThat(node.configs().findConclusively(() -> node.view("b"))).isEmpty();
        }
    }

    @Test
    void startsWithAWrongPasswordAndSaysSo() throws Exception {
        StorageSettings right = StorageNode.settings(server, NacosDatabase.OPERATOR);
        StorageSettings.Database database = right.databases().getFirst();
        StorageSettings wrong =
                new StorageSettings(
                        List.of(
                                new StorageSettings.Database(
                                        database.url(), NacosDatabase.OPERATOR, "no")),
                        right.pool(),
                        right.writeTimeout(),
                        right.waitingMax(),
                        right.waitingBytesMax(),
                        StorageSettings.POLL,
                        StorageSettings.CATCH_UP_TIME,
                        false);
        try (StorageNode node = StorageNode.start(wrong)) {
            String reason = kind.choose("Access denied for user", "password authentication failed");
            await().until(() -> refusal(node).message(), seen -> seen.contains(reason));
            assertThatThrownBy(node.configs()::requireCaughtUp).hasMessageContaining(reason);
            server.run("ALTER USER operator " + kind.choose("IDENTIFIED BY 'no'", "PASSWORD 'no'"));
            awaitBack(node, "one");
            node.configs().requireCaughtUp();
        }
    }

    /** Returns settings with which a node reaches the database through a proxy. */
    private StorageSettings through(DatabaseProxy proxy, Duration writeTimeout) {
        StorageSettings direct = StorageNode.settings(server, NacosDatabase.OPERATOR);
        String url =
                server.url("nacos")
                                .replace(":" + server.port(), ":" + proxy.port())

                                // A busy machine must not end a query.
                                .replace("socketTimeout=3000", "socketTimeout=20000")
                        + kind.choose("", "&socketTimeout=20");
        return new StorageSettings(
                List.of(
                        new StorageSettings.Database(
                                url, NacosDatabase.OPERATOR, DatabaseServer.PASSWORD)),
                direct.pool(),
                writeTimeout,
                direct.waitingMax(),
                direct.waitingBytesMax(),
                StorageSettings.POLL,
                StorageSettings.CATCH_UP_TIME,
                false);
    }

    @Test
    void findsOutWhetherAChangeWithoutAnAnswerWasCommitted() throws Exception {
        try (DatabaseProxy proxy = DatabaseProxy.start(server.port());
                StorageNode node = StorageNode.start(through(proxy, BUSY))) {
            node.run(publication("a", "one"));
            proxy.cutAfterCommits(1);
            assertThat(node.run(publicationIf("a", "two", md5("one"))))
                    .isInstanceOf(ConfigOutcome.Done.class);
            assertThat(proxy.remainingCuts()).isZero();
            assertThat(node.text("a")).isEqualTo("two");
        }
        assertThat(server.rows("nacos", "SELECT op_type FROM his_config_info")).hasSize(2);
    }

    @Test
    void tellsCallersThatTheOutcomeIsUnknownWhileACommitIsNotAnswered() throws Exception {
        try (DatabaseProxy proxy = DatabaseProxy.start(server.port());
                StorageNode node = StorageNode.start(through(proxy, BACK))) {
            node.run(publication("a", "one"));
            proxy.muteAfterCommit();
            await().untilAsserted(
                            () ->
                                    assertThat(refusal(node))
                                            .isInstanceOf(Fault.OutcomeUnknown.class));
            node.awaitText("a", "refused"); // the text of that write, which was committed
            awaitBack(node, "two");
        }
    }

    /** A dump of the tables of Nacos alone, or one that was restored table by table. */
    @Test
    void goesOnWhenTheNewestRevisionIsBehindTheChanges() throws Exception {
        try (StorageNode node = node()) {
            node.run(publication("a", "one"));
            node.run(publication("a", "two"));
            server.run("nacos", "UPDATE pharos_state SET revision = 0");
            awaitBack(node, "three");
            assertThat(node.findings().now()).isEmpty();
        }
        server.run("nacos", "DROP TABLE pharos_state");
        try (StorageNode node = node()) {
            awaitBack(node, "four");
        }
    }

    private static String md5(String text) {
        return ConfigContent.of(text, "text", "").md5();
    }

    /** Counts with compare-and-set, so that a lost or repeated change shows in the sum. */
    @Test
    void losesNoAcknowledgedChangeWhenTheDatabaseIsKilled() throws Exception {
        AtomicInteger done = new AtomicInteger();
        AtomicInteger unknown = new AtomicInteger();
        AtomicBoolean ending = new AtomicBoolean();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                StorageNode one = node();
                StorageNode two = node()) {
            one.run(publication("count", "0"));
            two.awaitText("count", "0");
            List<CompletableFuture<Void>> writers =
                    List.of(one, two, one, two).stream()
                            .map(
                                    node ->
                                            CompletableFuture.runAsync(
                                                    () -> count(node, ending, done, unknown),
                                                    threads))
                            .toList();
            for (int kill = 1; kill <= 3; kill++) {
                int before = done.get();
                await().until(() -> done.get(), seen -> seen > before + 5);
                server.kill();
                server.restart();
            }
            int before = done.get();
            await().until(() -> done.get(), seen -> seen > before + 5);
            ending.set(true);
            for (CompletableFuture<Void> writer : writers) {
                writer.get(1, TimeUnit.MINUTES);
            }
            String sum =
                    server.rows("nacos", "SELECT content FROM config_info").getFirst().getFirst();
            assertThat(Integer.parseInt(sum)).isBetween(done.get(), done.get() + unknown.get());
            one.awaitText("count", sum);
            two.awaitText("count", sum);
        }
    }

    private static void count(
            StorageNode node, AtomicBoolean ending, AtomicInteger done, AtomicInteger unknown) {
        while (!ending.get()) {
            await().until(() -> ending.get() || node.log().refusal().isEmpty());
            String now = node.text("count");
            String next = Integer.toString(Integer.parseInt(now) + 1);
            try {
                if (node.submit(publicationIf("count", next, md5(now))).join()
                        instanceof ConfigOutcome.Done) {
                    done.incrementAndGet();
                }
            } catch (CompletionException e) {
                if (StageFailures.fault(e).orElseThrow() instanceof Fault.OutcomeUnknown) {
                    unknown.incrementAndGet();
                }
            }
        }
    }
}
