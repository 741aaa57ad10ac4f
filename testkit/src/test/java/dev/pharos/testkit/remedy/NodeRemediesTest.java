package dev.pharos.testkit.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.machine.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the printed commands for the findings of a standalone node. */
final class NodeRemediesTest {
    @TempDir private Path folder;

    @Test
    @RunsRemedy(FindingKind.TOKEN_EXPIRES)
    void replacesATokenThatExpires() throws Exception {
        try (EmbeddedNode node = start(Map.of("nacos.core.auth.enabled", "true"))) {
            String created =
                    pharos(
                            "token",
                            "create",
                            "deploy",
                            "--role",
                            "ci",
                            "--expires",
                            "2d",
                            "--json");
            String token = Json.parse(created.substring(created.indexOf('{'))).text("secret", "");
            node.curl().tryRead("g", "a", "accessToken", token);

            PrintedRemedy remedy = PrintedRemedy.await(FindingKind.TOKEN_EXPIRES, data());
            remedy.run("token create", "deploy-2", "--role", "ci");
            remedy.run("token revoke");
            remedy.awaitEnd();
        }
    }

    @Test
    @RunsRemedy(FindingKind.CIPHER_IN_CLEAR)
    void encryptsASecretThatIsStoredInClear() throws Exception {
        Path keys = folder.resolve("keys");
        assertThat(Cli.run("encryption", "new-key", keys.toString()).status()).isZero();
        try (EmbeddedNode node = start(Map.of("pharos.encryption.key-file", keys.toString()))) {
            node.curl().publish("g", "cipher-a", "secret");

            PrintedRemedy remedy = PrintedRemedy.await(FindingKind.CIPHER_IN_CLEAR, data());
            remedy.run("encryption start");
            remedy.awaitEnd();
            assertThat(node.curl().read("g", "cipher-a")).isEqualTo("secret");
        }
    }

    @Test
    @RunsRemedy(FindingKind.GRAY_OF_REMOVED)
    void stopsTheGrayReleaseOfADeletedConfiguration() throws Exception {
        try (EmbeddedNode node = start(Map.of())) {
            node.curl().publish("g", "a", "main");
            node.curl().publish("g", "a", "gray", "tag", "blue");
            node.curl().remove("g", "a");

            PrintedRemedy remedy = PrintedRemedy.await(FindingKind.GRAY_OF_REMOVED, data());
            assertThat(remedy.run("config list")).contains("blue");
            remedy.run("config gray");
            remedy.awaitEnd();
        }
    }

    @Test
    @RunsRemedy(FindingKind.INSTANCES_UNCONFIRMED)
    void removesTheInstancesThatAProxyHasDropped() throws Exception {
        try (EmbeddedNode node = start(Map.of());
                Providers providers = new Providers()) {
            providers.registerAndLoseContact(node);

            PrintedRemedy remedy = PrintedRemedy.await(FindingKind.INSTANCES_UNCONFIRMED, data());
            assertThat(remedy.run("remove-unconfirmed")).contains("removed 3");
            remedy.awaitEnd();
        }
    }

    @Test
    @RunsRemedy(FindingKind.WEBHOOK_FAILING)
    void showsWhyAWebhookFails() throws Exception {
        try (EmbeddedNode node = start(Map.of())) {
            addWebhookWithoutReceiver();
            node.curl().publish("g", "a", "content");

            PrintedRemedy remedy = PrintedRemedy.await(FindingKind.WEBHOOK_FAILING, data());
            assertThat(remedy.run("webhook list")).contains("deploys", "refused");
        }
    }

    @Test
    @Tag("all")
    @RunsRemedy(FindingKind.WEBHOOK_DROPPED)
    void acknowledgesDroppedEvents() throws Exception {
        try (EmbeddedNode node = start(Map.of());
                Curl curl = new Curl(node.address())) {
            addWebhookWithoutReceiver();
            // The queue holds 10,000 events.
            IntStream.range(0, 10_100).forEach(i -> curl.publish("g", "a" + i, "content"));
            Awaitility.await()
                    .untilAsserted(
                            () ->
                                    assertThat(pharos("webhook", "list", "--json"))
                                            .contains("\"dropped\":100"));

            PrintedRemedy remedy = PrintedRemedy.await(FindingKind.WEBHOOK_DROPPED, data());
            remedy.run("webhook change");
            remedy.awaitEnd();
        }
    }

    @Test
    @RunsRemedy({FindingKind.SETTINGS_UNUSABLE, FindingKind.DERBY_UNREAD})
    void checksAStartAndCopiesTheDataOfAnEmbeddedNacos() throws Exception {
        PrintedRemedy wrong = PrintedRemedy.await(FindingKind.SETTINGS_UNUSABLE, "--port=70000");
        assertThat(wrong.attempt("doctor").text()).contains("settings-unusable", "70000");

        Path old = Files.createDirectories(folder.resolve("old/derby-data")).getParent();
        PrintedRemedy remedy = PrintedRemedy.await(FindingKind.DERBY_UNREAD, old);
        // A second Pharos stands for the Nacos that runs on the old data.
        Map<String, String> open =
                Map.of(
                        "nacos.core.auth.admin.enabled",
                        "false",
                        "nacos.core.auth.console.enabled",
                        "false");
        try (EmbeddedNode nacos =
                        EmbeddedNode.start(folder.resolve("nacos"), FreePorts.forNode(), open);
                EmbeddedNode node = start(Map.of())) {
            nacos.curl().publish("g", "a", "of Nacos");
            Cli.Result copied = remedy.attemptAt(data(), "migrate import", nacos.address());
            assertThat(copied.status()).as(copied.text()).isZero();
            assertThat(node.curl().read("g", "a")).isEqualTo("of Nacos");
        }
        Files.delete(Path.of(remedy.place()));
        remedy.awaitEnd();
    }

    private void addWebhookWithoutReceiver() {
        pharos(
                "webhook",
                "add",
                "deploys",
                "http://127.0.0.1:" + FreePorts.forNode(),
                "--events",
                "config");
    }

    private EmbeddedNode start(Map<String, String> settings) throws Exception {
        return EmbeddedNode.start(data(), FreePorts.forNode(), settings);
    }

    private Path data() {
        return folder.resolve("data");
    }

    private String pharos(String... words) {
        Cli.Result result =
                Cli.run(
                        Stream.concat(Stream.of(words), Stream.of("--data=" + data()))
                                .toArray(String[]::new));
        assertThat(result.status()).as(result.text()).isZero();
        return result.text();
    }
}
