package dev.pharos.testkit.remedy;

import static dev.pharos.testkit.client.CachingClient.md5;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.review.RecoveryEndpoints;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.server.service.recovery.RecoveryChoice;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.client.CachingClient;
import dev.pharos.testkit.client.GrpcTestClient;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code pharos config recover} at an empty node, with clients that have contents. */
final class ConfigRecoveryTest {
    private static final ConfigKey APP = key("app.yaml");

    @TempDir private Path folder;
    private final int port = FreePorts.forNode();
    private final Deque<AutoCloseable> closing = new ArrayDeque<>();
    private Curl curl;

    @AfterEach
    void close() throws Exception {
        while (!closing.isEmpty()) {
            closing.pop().close();
        }
    }

    @Test
    @RunsRemedy(FindingKind.CONFIGS_HELD)
    void theCommandsOfTheFindingEndIt() throws Exception {
        start(Map.of());
        ConfigKey inProd = new ConfigKey(Namespace.of("prod"), "G", "app.yaml");
        client(1).has(APP, "password: s3cret\r\n").has(inProd, "broken: [");
        CachingClient go = client(2).asGo().has(APP, "password: s3cret\r\n").has(key("go"), "x");
        PrintedRemedy remedy = PrintedRemedy.await(FindingKind.CONFIGS_HELD, data());

        Cli.Result preview = remedy.attempt("config recover");
        assertThat(preview.status()).as("the exit code if a content cannot return").isOne();
        assertThat(preview.text())
                .contains(
                        "2 (127.0.2.1, 127.0.2.2)",
                        "creates the namespace prod",
                        "has a syntax error",
                        "only the Java SDK",
                        "2 can return, 0 need a choice, 1 cannot return")
                .doesNotContain("s3cret");
        assertThat(isStored(APP)).isFalse();

        Cli.Result applied = remedy.attempt("--apply");
        assertThat(applied.status()).isOne();
        assertThat(applied.text())
                .contains(
                        "1 configuration in public",
                        "1 configuration in prod",
                        "1 configuration is not recovered yet");
        assertThat(curl.read("G", "app.yaml")).isEqualTo("password: s3cret\r\n");
        assertThat(curl.read("G", "app.yaml", "tenant", "prod")).isEqualTo("broken: [");
        assertThat(pharos("config", "list").text()).containsPattern("app.yaml +yaml");
        assertThat(pharos("namespace", "list").text()).contains("prod");
        assertThat(go.questions()).isZero();

        assertThat(remedy.run("--discard"))
                .contains("the applications delete their copies", "nothing was changed");
        assertThat(recover().text()).contains("public/G/go");
        assertThat(remedy.run("--discard", "--apply"))
                .contains("gave up 1 configuration in public");
        await().until(
                        () ->
                                go.grpc().pushed().stream()
                                        .anyMatch(push -> push.contains("\"dataId\":\"go\"")));
        remedy.awaitEnd();
    }

    @Test
    void theAuditShowsADeletionThatEndsAHoldAndAdmitsTheLoss() throws Exception {
        start(Map.of());
        assertThat(pharos("audit", "--since", "1h").status()).isZero();
        client(1).has(APP, "pool: 10");

        curl.remove("G", "app.yaml");

        assertThat(pharos("audit").text()).containsPattern("release-holds .*app.yaml");
        await().until(
                        () -> pharos("audit", "--since", "1h").text(),
                        text -> text.contains("does not reach back"));
    }

    @Test
    void aRollbackToATimeBeforeTheRecoveryKeepsTheRecoveredContent() throws Exception {
        start(Map.of());
        client(1).has(APP, "pool: 10");
        String before = Instant.now().toString();
        curl.publish("G", "bad", "x");
        assertThat(recover("--apply").status()).isZero();

        Cli.Result rollback = pharos("config", "rollback", "--to", before, "--apply");

        assertThat(rollback.text()).contains("has recovered it");
        assertThat(rollback.status()).isOne();
        assertThat(curl.read("G", "app.yaml")).isEqualTo("pool: 10");
        assertThat(isStored(key("bad"))).isFalse();
    }

    @Test
    void theOperatorChoosesIfClientsDisagree() throws Exception {
        start(Map.of());
        client(1).has(APP, "pool: 10").has(key("mixed"), "java");
        client(2).has(APP, "pool: 99");
        client(3).asGo().has(key("mixed"), "go");

        assertThat(recover("--apply").text())
                .contains(
                        md5("pool: 99") + "  clients: 1 (127.0.2.2)",
                        "0 can return, 2 need a choice");
        assertThat(recover("G/app.yaml", "--show", md5("pool: 99").substring(0, 8)).text())
                .isEqualTo("pool: 99");
        assertThat(recover("app.yml").text()).contains("2 other configurations are held");
        assertThat(recover("--apply", "--choose", md5("go")).text())
                .contains("no client can return");
        assertThat(
                        recover("--apply", "--choose", md5("pool: 10"), "--choose", md5("pool: 99"))
                                .text())
                .contains("several versions");
        assertThat(isStored(APP)).isFalse();

        client(4).has(key("twin"), "pool: 10");
        client(5).has(key("twin"), "pool: 11");
        assertThat(recover("--apply", "--choose", md5("pool: 10")).text())
                .contains("several configurations have a version");
        assertThat(recover("--apply", "--choose", md5("pool: 10"), "app.yaml").status()).isZero();
        assertThat(curl.read("G", "app.yaml")).isEqualTo("pool: 10");
        assertThat(isStored(key("mixed"))).isFalse();
    }

    @Test
    void afterAnOlderBackupTheStoredContentIsAVersionToo() throws Exception {
        start(Map.of());
        curl.publish("G", "limits", "a: 1", "type", "yaml", "desc", "kept");
        curl.publish("G", "gray", "main");
        String backup = folder.resolve("backup").toString();
        assertThat(pharos("backup", backup).status()).isZero();
        close();
        Folders.emptied(data());
        assertThat(pharos("restore", backup).status()).isZero();
        start(Map.of());
        client(1).has(key("limits"), "a: 2").has(key("gray"), "canary");
        client(2).has(key("gray"), "main");

        assertThat(recover("--apply").text())
                .contains(
                        "has another content",
                        "the store already has this content",
                        "1 can return, 1 need a choice");

        assertThat(pharos("config", "get", "limits", "--group=G", "--json").text())
                .contains("\"a: 2\"", "\"yaml\"", "\"kept\"");
        assertThat(curl.read("G", "gray")).isEqualTo("main");
        assertThat(recover("--discard").text()).contains("the applications get the stored content");
    }

    @Test
    void asksOneClientAndTrustsOnlyTheAnnouncedChecksum() throws Exception {
        start(Map.of());
        CachingClient first = client(1).has(APP, "true");
        CachingClient second = client(2).has(APP, "true");
        recover();
        assertThat(first.questions() + second.questions()).isOne();

        first.returns(APP, "forged");
        second.returns(APP, "forged");
        assertThat(recover("--apply").text())
                .contains("no client has returned the content that it has announced");
        assertThat(isStored(APP)).isFalse();

        client(3).has(APP, "true");
        assertThat(recover("--apply").status()).isZero();
        assertThat(curl.read("G", "app.yaml")).isEqualTo("true");
    }

    @Test
    void aSilentClientDelaysThePreviewOnlyOnce() throws Exception {
        start(Map.of());
        CachingClient silent = client(1);
        IntStream.range(0, 40).forEach(i -> silent.has(key("a" + i), "x"));
        silent.grpc().acknowledges(false);
        client(2).has(key("z"), "x");

        Cli.Result preview = recover();
        assertThat(preview.text())
                .contains("1 can return, 0 need a choice, 0 cannot return", "may still return");
        assertThat(preview.status()).isOne();
        assertThat(silent.questions()).isLessThan(10);
    }

    @Test
    void countsAClientThatHasNotListenedAgain() throws Exception {
        start(Map.of());
        String oldGo = "Nacos-Go-Client:v2.2.2";
        String read = "{\"dataId\":\"lost\",\"group\":\"G\"}";
        String file = Files.writeString(folder.resolve("new"), "new").toString();
        String[] put = {"config", "put", "other", file, "--wait", "--timeout", "1"};
        closing.push(GrpcTestClient.openAs("Nacos-Go-Client:v2.3.5", port + 1000, "127.0.2.2"));
        assertThat(recover().status()).as("with an SDK that listens at once").isZero();

        try (var _ = GrpcTestClient.openAs(oldGo, port + 1000, "127.0.2.1")) {
            Cli.Result waited = pharos(put);
            assertThat(waited.status()).isOne();
            assertThat(waited.text()).contains("127.0.2.1", "has not listened");
            assertThat(recover().status()).isOne();
            await().until(
                            () -> pharos("doctor").text(),
                            seen -> seen.contains("listeners-pending"));
        }
        await().until(() -> pharos(put).status(), status -> status == 0);

        try (var restarted = GrpcTestClient.openAs(oldGo, port + 1000, "127.0.2.1");
                var stranger = GrpcTestClient.openAs(oldGo, port + 1000, "127.0.2.3")) {
            assertThat(restarted.ask("ConfigQueryRequest", read)).contains("it is held");
            assertThat(stranger.ask("ConfigQueryRequest", read)).contains("config data not exist");
        }
    }

    @Test
    void publishesOnlyWhatThePreviewHasShown() throws Exception {
        start(Map.of());
        CachingClient client = client(1).has(APP, "a: 1");
        String plan = Json.parse(recover("--json").text()).text("plan", "");
        client.has(key("late"), "x");

        assertThat(recover("--apply", "--plan", plan).text()).contains("differ from the plan");
        assertThat(recover("--discard", "--apply", "--plan", plan).text())
                .contains("differ from the plan");
        assertThat(post("app.yaml", md5("a: 2"), ""))
                .contains("no client listens with this content");
        assertThat(post("app.yaml", md5("a: 1"), md5("old")))
                .contains("has changed since the preview");
        assertThat(isStored(APP)).isFalse();
        assertThat(recover("--apply", "--plan", plan, "app.yaml").status()).isZero();

        curl.publish("G", "late", "by hand");
        assertThat(post("late", md5("x"), md5("by hand"))).contains("it is not held");
        assertThat(curl.read("G", "late")).isEqualTo("by hand");
    }

    @Test
    void leavesOutContentsThatAreEncryptedOrTooLarge() throws Exception {
        start(Map.of(SettingKeys.CONTENT_MAX.name(), "1KB"));
        String cipherText = "q83vEjRWeJCrze8SNFZ4kA==";
        client(1)
                .has(key("cipher-aes-db"), cipherText)
                .has(key("cipher-db"), "password=abcdefghijklmnopqrstuvwxyz")
                .has(key("token"), cipherText)
                .has(key("large"), "x".repeat(1025));

        assertThat(recover("--apply").text())
                .contains(
                        "seems to have encrypted",
                        "content in bytes",
                        "encryption is off",
                        "2 can return, 1 need a choice, 1 cannot return");
        assertThat(post("large", md5("x".repeat(1025)), "")).contains("content in bytes");
        assertThat(
                        Stream.of("cipher-aes-db", "cipher-db", "token", "large")
                                .filter(dataId -> isStored(key(dataId))))
                .containsExactly("cipher-db", "token");

        assertThat(recover("--apply", "--choose", md5(cipherText), "cipher-aes-db").status())
                .isZero();
    }

    @Test
    void storesSecretsEncrypted() throws Exception {
        Path keys = Files.writeString(folder.resolve("keys"), KeyFile.newKey());
        start(Map.of("pharos.encryption.key-file", keys.toString()));
        assertThat(pharos("encryption", "start").status()).isZero();
        client(1).has(key("cipher-db"), "password: s3cret");

        assertThat(recover("--apply").text())
                .contains("published request")
                .doesNotContain("encryption is off");
        assertThat(curl.read("G", "cipher-db")).isEqualTo("password: s3cret");
        try (Stream<Path> files = Files.walk(data())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains("s3cret"))
                        .as("%s", file)
                        .isFalse();
            }
        }
    }

    @Test
    void aProtectedNamespaceGetsOneRequestForReview() throws Exception {
        start(Map.of());
        assertThat(pharos("namespace", "protect", "public").status()).isZero();
        client(1).has(APP, "a: 1");

        Cli.Result first = recover("--apply");
        assertThat(first.status()).isOne();
        assertThat(first.text())
                .contains("created request 1", "needs the approval of a second user");
        assertThat(recover("--apply").text()).contains("request 1 already proposes this content");
        assertThat(isStored(APP)).isFalse();
    }

    @Test
    void splitsANamespaceThatExceedsOneRequest() throws Exception {
        start(Map.of());
        CachingClient client = client(1);
        IntStream.range(0, 5).forEach(i -> client.has(key("large" + i), "x".repeat(3 << 20)));

        Cli.Result applied = recover("--apply");

        assertThat(applied.text())
                .contains(
                        "in several requests",
                        "request 1: 3 configurations",
                        "request 2: 2 configurations");
        assertThat(applied.status()).isZero();
    }

    private void start(Map<String, String> settings) throws Exception {
        EmbeddedNode node = EmbeddedNode.start(data(), port, settings);
        closing.push(node);
        curl = node.curl();
    }

    private CachingClient client(int number) {
        CachingClient client = new CachingClient(port, "127.0.2." + number);
        closing.push(client);
        return client;
    }

    private Path data() {
        return folder.resolve("data");
    }

    private static ConfigKey key(String dataId) {
        return new ConfigKey(Namespace.PUBLIC, "G", dataId);
    }

    private boolean isStored(ConfigKey key) {
        return curl.tryRead(key.group(), key.dataId()).statusCode() == 200;
    }

    /** Sends a choice that the command line would not send. */
    private String post(String dataId, String md5, String storedMd5) throws IOException {
        var choices =
                new RecoveryEndpoints.RecoveryChoices(
                        List.of(new RecoveryChoice("G", dataId, md5, storedMd5)));
        return new OpsClient(NodeCommand.localClient(data()), words -> words)
                .post("/config/recovery", Map.of(), choices, "")
                .json();
    }

    private Cli.Result recover(String... options) {
        return pharos(
                Stream.concat(Stream.of("config", "recover"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private Cli.Result pharos(String... words) {
        return Cli.run(
                Stream.concat(Stream.of(words), Stream.of("--data=" + data()))
                        .toArray(String[]::new));
    }
}
