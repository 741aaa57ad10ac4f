package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.remedy.PrintedRemedy;
import dev.pharos.testkit.remedy.RunsRemedy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Configurations across a link. See {@link LinkedPair} for running these tests against another
 * server.
 */
final class LinkConfigsTest {
    @TempDir private Path folder;
    private LinkedPair pair;
    private Site here;
    private Site there;

    @BeforeEach
    void start() throws Exception {
        Path keys = Files.writeString(folder.resolve("keys"), KeyFile.newKey());
        pair = new LinkedPair(folder, Map.of("pharos.encryption.key-file", keys.toString()));
        here = pair.here;
        there = pair.there;
    }

    @AfterEach
    void stop() {
        pair.close();
    }

    @Test
    void copiesOneWayAndCanBeTurnedRound() {
        there.publish("app.yaml", "a: 1");
        there.publish("gone.yaml", "b: 1");
        here.publish("own.yaml", "c: 1");
        pair.link();
        here.awaitContent("gone.yaml", "b: 1");
        there.publish("app.yaml", "a: 中文");
        there.remove("gone.yaml");
        here.awaitContent("app.yaml", "a: 中文");
        here.awaitContent("gone.yaml", "");
        here.awaitStatus(
                "old: in sync",
                "1 equal on both sides",
                "it exists only in this cluster",
                "own.yaml");
        assertThat(there.content("own.yaml")).isEmpty();

        here.linkOk("change", "old", "--configurations", "to");
        here.publish("app.yaml", "a: 3");
        there.awaitContent("app.yaml", "a: 3");
        there.awaitContent("own.yaml", "c: 1");
        here.remove("own.yaml");
        there.awaitContent("own.yaml", "");
    }

    @Test
    @RunsRemedy(FindingKind.LINK_NOT_IN_SYNC)
    void keepsAChangeOnTheFollowingSideUntilTheOperatorDecides() {
        there.publish("app.yaml", "first");
        pair.link();
        here.awaitContent("app.yaml", "first");
        here.publish("app.yaml", "changed here");
        there.publish("app.yaml", "second");
        there.awaitContent("app.yaml", "second");
        there.publish("later.yaml", "x");
        here.awaitContent("later.yaml", "x");
        String name = here.namespace + "/DEFAULT_GROUP/app.yaml";
        here.awaitStatus("old: not in sync", "this cluster has its own version", name);
        assertThat(here.link("status").status()).isEqualTo(1);
        PrintedRemedy remedy = pair.awaitRemedy(FindingKind.LINK_NOT_IN_SYNC);
        assertThat(remedy.attempt("link status").text()).contains("its own version", name);
        assertThat(here.content("app.yaml")).isEqualTo("changed here");

        assertThat(here.link("overwrite", "old", "other.yaml").status()).isEqualTo(1);
        here.linkOk("overwrite", "old", name);
        here.awaitContent("app.yaml", "second");

        here.linkOk("change", "old", "--configurations", "to");
        here.awaitStatus("old: in sync");
        there.publish("app.yaml", "changed there");
        here.publish("app.yaml", "third");
        here.awaitStatus("the other side has its own version");
        there.awaitContent("app.yaml", "changed there");
    }

    @Test
    void keepsCopiesWhenTheSourceLosesAllConfigurations() {
        List<String> names = List.of("a", "b", "c");
        names.forEach(name -> there.publish(name, name));
        pair.link();
        here.awaitStatus("3 equal on both sides");
        pair.line.cut();
        names.forEach(there::remove);
        pair.line.repair();
        here.awaitStatus("many configurations have disappeared");
        names.forEach(name -> assertThat(here.content(name)).isEqualTo(name));
        here.linkOk("overwrite", "old", here.namespace + "/DEFAULT_GROUP/a");
        there.publish("new", "new");
        here.awaitContent("a", "");
        here.awaitContent("new", "new");
        here.awaitStatus("1 equal on both sides", "DEFAULT_GROUP/b", "DEFAULT_GROUP/c");
        assertThat(List.of(here.content("b"), here.content("c"))).containsExactly("b", "c");
        here.linkOk("overwrite", "old", "--all");
        names.forEach(name -> here.awaitContent(name, ""));
    }

    @Test
    void keepsAnOriginalWhoseCopyWasRefusedWhenTheDirectionChanges() {
        here.createNamespace();
        pharos("namespace", "check-syntax", here.namespace);
        there.publish("broken.yaml", "a: [");
        pair.link();
        here.awaitStatus("this cluster refuses the copy", "broken.yaml");
        here.linkOk("change", "old", "--configurations", "to");
        here.awaitStatus("old: in sync", "it exists only on the other side", "broken.yaml");
        assertThat(there.content("broken.yaml")).isEqualTo("a: [");
    }

    @Test
    void mergesTheEntriesOfDubboInBothDirections() {
        String revision = "0123456789abcdef0123456789abcdef";
        there.publish("mapping", "com.example.Greeter", "old-app");
        here.publish("mapping", "com.example.Greeter", "new-app");
        here.publish(revision, "new-app", "{}");
        pair.link();
        for (Site site : List.of(here, there)) {
            await().untilAsserted(
                            () ->
                                    assertThat(site.content("mapping", "com.example.Greeter"))
                                            .isEqualTo("new-app,old-app"));
            await().untilAsserted(
                            () -> assertThat(site.content(revision, "new-app")).isEqualTo("{}"));
        }
        here.awaitStatus("old: in sync", "2 equal on both sides");
    }

    @Test
    void copiesTheMetadataOfADubboApplicationBeforeItsInstance() {
        pair.link();
        for (Site source : List.of(here, there)) {
            Site target = source.equals(here) ? there : here;
            String app = source.equals(here) ? "app-here" : "app-there";
            String revision = "0123456789abcdef0123456789abcdef";
            source.register(app, 80);
            await().until(() -> target.ports(app).size(), seen -> seen == 1);
            source.publish(revision, app, "{}");
            source.instance(
                    "POST",
                    app,
                    81,
                    "metadata",
                    "dubbo.metadata.storage-type=remote,dubbo.metadata.revision=" + revision);
            await().pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> target.ports(app).size(), seen -> seen == 2);
            assertThat(target.curl.read(revision, app, "show", "all", "tenant", target.namespace))
                    .contains("{}");
        }
    }

    @Test
    void writesToAProtectedNamespaceOnlyAsAUserWithAnExemptRole() {
        here.createNamespace();
        here.manage("POST", "user", "username", "mover", "password", "a-long-password");
        here.manage("POST", "role", "role", "movers", "username", "mover");
        here.manage(
                "POST",
                "permission",
                "role",
                "movers",
                "resource",
                here.namespace + ":*:*",
                "action",
                "rw");
        pharos("namespace", "protect", here.namespace, "--exempt", "movers");
        there.publish("app.yaml", "a: 1");
        pair.link();
        here.awaitStatus("the namespace is protected", "app.yaml");
        assertThat(here.content("app.yaml")).isEmpty();
        here.linkOk("change", "old", "--local-user", "mover");
        here.awaitContent("app.yaml", "a: 1");

        here.manage("DELETE", "user", "username", "mover");
        there.publish("app.yaml", "a: 2");
        here.awaitStatus("the user mover, who does not exist", "--local-user");
    }

    @Test
    void storesSecretsEncryptedAndSendsThemOnlyOnRequest() throws Exception {
        pharos("encryption", "start");
        there.publish("cipher-in", "first secret");
        pair.link();
        here.awaitContent("cipher-in", "first secret");
        here.awaitStatus("1 equal on both sides");
        Path backup = folder.resolve("backup");
        here.backUp(backup);
        assertThat(Files.readString(backup, StandardCharsets.ISO_8859_1))
                .doesNotContain("first secret", ConfigContent.of("first secret", "", "").md5());

        here.publish("cipher-out", "second secret");
        here.linkOk("change", "old", "--configurations", "to");
        here.awaitStatus("this cluster stores it encrypted", "cipher-out");
        assertThat(there.content("cipher-out")).isEmpty();
        here.linkOk("change", "old", "--send-secrets");
        there.awaitContent("cipher-out", "second secret");

        here.linkOk("change", "old", "--no-send-secrets");
        here.publish("cipher-held", "third secret");
        here.post(Map.of("betaIps", "127.0.0.9"), "cipher-out", "gray secret");
        Cli.Result refused = Cli.runAt(here.address, "encryption", "stop");
        assertThat(refused.status()).isNotZero();
        assertThat(refused.text())
                .contains("link old", "cipher-held", "cipher-out", "--force")
                .doesNotContain("cipher-in");
        here.awaitStatus("this cluster stores it encrypted", "cipher-held");
        pharos("encryption", "stop", "--force");
        there.awaitContent("cipher-held", "third secret");
    }

    private void pharos(String... words) {
        Cli.Result result = Cli.runAt(here.address, words);
        assertThat(result.status()).as(result.text()).isZero();
    }
}
