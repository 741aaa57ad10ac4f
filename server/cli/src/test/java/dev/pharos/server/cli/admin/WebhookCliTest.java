package dev.pharos.server.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.command.Command;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Language;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.ReviewCommand;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.bootstrap.node.LocalNode;
import dev.pharos.server.bootstrap.node.NodeAssembly;
import dev.pharos.server.bootstrap.node.NodeComponents;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.cli.CliMain;
import dev.pharos.server.cli.OperatorFolder;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.fixtures.SkippingRuntime;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.remote.webhook.Receiver;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import dev.pharos.server.state.StateMachines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Webhooks from the command line to the receiver, at one node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class WebhookCliTest {
    private static final Configuration.AuditStamp BY =
            new Configuration.AuditStamp(new Author("ann", ""), 1);

    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});
    private final SkippingRuntime clock = new SkippingRuntime(runtime);
    private final CapturingStorage storage =
            new CapturingStorage(new InMemoryHistoryStore(), new CompletableFuture<>());
    private final NodeComponents components = InMemoryStorage.components(() -> storage);
    private final NodeAssembly node;
    private final NodeClient client;
    private final OperatorFolder login;

    private record Result(int status, String text) {}

    private record CapturingStorage(
            ConfigHistoryStore historyStore, CompletableFuture<CommandLog> log)
            implements DurableStorage {
        @Override
        public DurableLog start(NodeRuntime runtime, StateMachines state, LogMeter meter) {
            DurableLog started = new InMemoryStorage(historyStore).start(runtime, state, meter);
            log.complete(started.commands());
            return started;
        }
    }

    WebhookCliTest(@TempDir Path folder) throws Exception {
        Settings settings =
                Settings.standard()
                        .with(SettingKeys.WEBHOOK_NETWORKS, "127.0.0.1")
                        .with(SettingKeys.WEBHOOK_CONSOLE_URL, "https://pharos.invalid/nacos/")
                        .with(SettingKeys.WEBHOOK_SERVICE_DELAY, Duration.ofSeconds(1))
                        .with(SettingKeys.RESTART_GRACE, Duration.ofSeconds(1));
        node = LocalNode.start(clock, settings, components);
        client =
                NodeClient.forAddress("127.0.0.1:" + node.httpPort())
                        .withToken(InMemoryStorage.OPERATOR_TOKEN);
        login = new OperatorFolder(folder, node.httpPort());
    }

    @AfterAll
    void stop() throws Exception {
        login.close();
        node.close();
        runtime.close();
    }

    @Test
    void tellsOfAllKindsOfEventsWhileAnotherReceiverHangs() throws Exception {
        publish("prod", "earlier", Map.of());
        try (Receiver receiver = new Receiver();
                ServerSocket silent = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
            run("add", "all", receiver.url("/"), "--namespaces", "prod");
            var typo = Map.of("name", "typo", "url", receiver.url("/"), "namespaces", "prdo");
            assertThat(client.send("/v3/admin/ops/webhook", Map.of(), typo).body())
                    .contains("prdo");
            run("add", "a-silent", "http://127.0.0.1:" + silent.getLocalPort());
            Map<String, String> instance =
                    Map.of(
                            "namespaceId",
                            "prod",
                            "serviceName",
                            "orders",
                            "ip",
                            "127.0.0.1",
                            "port",
                            "80");
            client.send("/v1/ns/instance", Map.of(), instance);
            publish("dev", "other", Map.of());
            publish("prod", "app", Map.of());
            publish("prod", "app", Map.of("betaIps", "127.0.0.2"));
            client.delete(
                    "/v1/cs/configs", Map.of("tenant", "prod", "group", "g", "dataId", "earlier"));
            append(
                    new ReviewCommand.Create(
                            new Namespace("prod"),
                            new ChangeRequest.Proposal("s3cret", List.of()),
                            0,
                            BY));
            components
                    .findings()
                    .report(FindingKind.DATABASE_UNUSABLE.at("db").with("reason", "s3cret"));
            await().until(() -> receiver.events().size(), seen -> seen >= 5);
            client.delete("/v1/ns/instance", instance);
            append(
                    new ReviewCommand.Revise(
                            1, 1, new ChangeRequest.Proposal("s3cret", List.of()), BY));
            await().until(() -> receiver.events().size(), seen -> seen >= 7);

            assertThat(receiver.events())
                    .extracting(
                            one ->
                                    one.text("type", "")
                                            + " "
                                            + one.text("gray", "")
                                            + one.text("revision", "")
                                            + one.text("service", ""))
                    .containsExactlyInAnyOrder(
                            "config.published ",
                            "gray.published beta",
                            "config.removed ",
                            "request.waiting 1",
                            "request.waiting 2",
                            "finding.reported ",
                            "service.down orders");

            run("add", "chat", receiver.url("/"), "--format", "dingtalk", "--language", "zh");
            var bob = new Configuration.AuditStamp(new Author("bob", ""), 2);
            append(new ReviewCommand.Approve(1, 2, "s3cret", bob));
            String link = "https://pharos.invalid/nacos/#/requests/detail?namespaceId=prod&id=1";
            await().untilAsserted(
                            () ->
                                    assertThat(receiver.messages().toString())
                                            .contains(
                                                    "request.approved",
                                                    "\"url\":\"" + link,
                                                    "变更单 #1（修订版 2）已批准，操作人 bob\\n" + link));
            assertThat(receiver.messages().toString()).doesNotContain("s3cret");
        } finally {
            components.findings().withdraw(FindingKind.DATABASE_UNUSABLE, "db");
            run("remove", "all");
            run("remove", "a-silent");
            run("remove", "chat");
        }
    }

    @Test
    void repeatsAnEventWithItsIdAndShowsWhy() throws Exception {
        try (Receiver receiver = new Receiver()) {
            receiver.answer(503, "");
            run("add", "late", receiver.url("/t0ken-t0ken"), "--events", "config");
            publish("", "late", Map.of());
            await().pollInterval(Duration.ofMillis(500))
                    .until(() -> run("list").text(), seen -> seen.contains("status 503"));
            assertThat(run("test", "late"))
                    .isEqualTo(
                            new Result(
                                    1, "pharos: the test message was not delivered: status 503"));
            receiver.answer(200, "");
            run("change", "late", "--language", "zh");
            await().until(() -> receiver.events(), seen -> !seen.isEmpty());

            assertThat(receiver.messages().getFirst().body())
                    .contains(receiver.events().getFirst().text("id", "none"));
            assertThat(run("test", "late").status()).isZero();
            assertThat(
                            run("list", "--json").text()
                                    + client.find(
                                                    "/v3/auth/audit",
                                                    Map.of("pageNo", "1", "pageSize", "99"))
                                            .body())
                    .contains(
                            "add-webhook name=late",
                            "change-webhook name=late",
                            "test-webhook name=late",
                            "\"zh\"")
                    .doesNotContain("t0ken");
        } finally {
            run("remove", "late");
        }
    }

    @Test
    void sendsAnImportAsOneChatMessage() throws Exception {
        try (Receiver receiver = new Receiver()) {
            run("add", "chat", receiver.url("/"), "--format", "dingtalk", "--events", "config");
            List<ConfigCommand.Step> steps =
                    IntStream.range(0, 500)
                            .<ConfigCommand.Step>mapToObj(
                                    i ->
                                            new ConfigCommand.Publish(
                                                    new ConfigKey(
                                                            Namespace.PUBLIC, "import", "d" + i),
                                                    ConfigContent.of("c", "text", ""),
                                                    ConfigMetadata.NONE,
                                                    Optional.empty(),
                                                    Optional.empty(),
                                                    BY.author(),
                                                    runtime.millis()))
                            .toList();
            append(new ConfigCommand.ChangeSet(new TreeMap<>(), steps, 0, runtime.millis()));
            await().until(() -> receiver.messages(), seen -> !seen.isEmpty());
            assertThat(receiver.messages().getFirst().body())
                    .contains("Published public/import/d0 by ann")
                    .containsPattern("and [34]\\d\\d more configuration changes");
        } finally {
            run("remove", "chat");
        }
    }

    @Test
    void goesOnAfterAChatServiceHasRefusedAName() throws Exception {
        try (Receiver receiver = new Receiver()) {
            receiver.refuse("casino");
            run("add", "strict", receiver.url("/a"), "--format", "dingtalk", "--events", "config");
            publish("", "casino.example", Map.of());
            await().until(() -> receiver.messages(), seen -> !seen.isEmpty());

            publish("", "harmless", Map.of());

            await().untilAsserted(
                            () ->
                                    assertThat(receiver.messages().getLast().body())
                                            .contains("harmless")
                                            .doesNotContain("casino"));
            assertThat(receiver.messages().get(1).body())
                    .contains("has refused a message", "Configuration changes: 1");
        } finally {
            run("remove", "strict");
        }
    }

    @Test
    void waitsAsLongAsARateLimitAsks() throws Exception {
        try (Receiver receiver = new Receiver()) {
            receiver.answer(429, "");
            run("add", "limited", receiver.url("/"), "--events", "config");
            long startNanos = clock.nanos();
            publish("", "limited", Map.of());

            await().until(receiver::messages, seen -> !seen.isEmpty());
            await().until(
                            () -> {
                                clock.skip(Duration.ofSeconds(4));
                                return receiver.messages().size();
                            },
                            count -> count > 1);

            assertThat(Duration.ofNanos(clock.nanos() - startNanos))
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(120));
        } finally {
            run("remove", "limited");
        }
    }

    @Test
    void refusesWhatCannotWork() {
        assertThat(run("add", "x", "http://127.0.0.2:9/t0ken").text())
                .contains("127.0.0.2 is outside pharos.webhooks.allowed-networks")
                .doesNotContain("t0ken");
        assertThat(run("add", "x", "ftp://127.0.0.1/t0ken").text())
                .contains("expected: http")
                .doesNotContain("t0ken");
        assertThat(run("add", "x", "http://127.0.0.1:9", "--events", "all").text())
                .contains("events: all");
        assertThat(run("add", "x y", "http://127.0.0.1:9").status()).isEqualTo(ExitCodes.FAILED);
        assertThat(run("change", "x").text()).contains("webhook x not found");
        assertThat(run("remove", "x").status()).isEqualTo(ExitCodes.NEGATIVE);
    }

    private void append(Command<?> command) {
        assertThat(storage.log().join().append(command).toCompletableFuture().join().refusal())
                .isEmpty();
    }

    private void publish(String namespace, String dataId, Map<String, String> headers)
            throws IOException {
        assertThat(
                        client.send(
                                        "/v1/cs/configs",
                                        headers,
                                        Map.of(
                                                "tenant", namespace, "group", "g", "dataId", dataId,
                                                "content", "s3cret"))
                                .body())
                .isEqualTo("true");
    }

    private Result run(String... words) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        List<String> all = new ArrayList<>(List.of("webhook"));
        all.addAll(List.of(words));
        all.add(login.option());
        int status = CliMain.run(Language.ENGLISH, out, out, all.toArray(String[]::new));
        return new Result(status, text.toString().strip());
    }
}
