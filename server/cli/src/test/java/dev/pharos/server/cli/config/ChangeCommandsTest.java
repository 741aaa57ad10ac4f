package dev.pharos.server.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.pharos.core.model.Language;
import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.CliMain;
import dev.pharos.server.cli.config.CliNode.Result;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Requests, protection, delivery, and folders in Git; each test has its own namespace. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ChangeCommandsTest {
    private final Path folder;
    private final CliNode at;

    ChangeCommandsTest(@TempDir Path folder) throws Exception {
        this.folder = folder;
        this.at = new CliNode(folder);
    }

    @AfterAll
    void stop() throws IOException {
        at.close();
    }

    @Test
    void aSecondUserApprovesOnlyWhatWasSeen() throws IOException {
        at.publish("prod", "g", "a.yaml", "x: 1\n");
        at.publish("prod", "g", "old", "1");
        assertThat(at.as("admin", "namespace protect prdo").exits(1).err())
                .contains("no namespace");
        assertThat(at.as("admin", "namespace protect prod --color blue").exits(0).out())
                .contains("SQL");
        assertThat(ann("namespace list").out()).containsPattern("prod .* yes, blue");
        Path file = write("request/a.yaml", "x: 2\n");
        assertThat(ann("config put a.yaml % --group g --namespace prod", file).exits(2).err())
                .contains("--request NOTE");
        assertThat(ann("config remove old --group g --namespace prod").exits(2).err())
                .contains("--request NOTE");
        String id =
                ann(
                                "request create % --remove old --group g --namespace prod --note n"
                                        + " --json",
                                file)
                        .exits(0)
                        .json()
                        .text("id", "");
        at.as("bob", "request comment % %", id, "why\u001b[2J\nann: approved").exits(0);
        at.as("bob", "request reject % no", id).exits(0);
        ann("request revise % %", id, write("request/a.yaml", "x: 3\n")).exits(0);

        assertThat(at.as("bob", "request approve %", id).exits(2).err())
                .contains("has been revised");
        at.as("bob", "request approve % --revision 1", id).exits(2);
        assertThat(at.as("bob", "request show %", id).out())
                .contains(
                        "-x: 1\n+x: 3",
                        "g/old: removed",
                        "why\\u001b",
                        "| ann: approved",
                        "approve " + id + " --revision 2")
                .doesNotContain("DEFAULT_GROUP");
        ann("request publish %", id).exits(2);
        at.as("bob", "request approve % --revision 2", id).exits(0);
        Result gray = ann("request gray % --percent 10", id).exits(0);
        assertThat(gray.out()).contains("--stop");
        assertThat(gray.err()).contains("g/old: a gray release removes nothing");
        assertThat(ann("request list --namespace prod").out()).contains("approved, gray");
        ann("request publish %", id).exits(0);
        assertThat(ann("request rollback % --wait", id).exits(1).err()).contains("NOT rolled back");
        assertThat(content("prod", "a.yaml")).isEqualTo("x: 3\n");
        at.as("admin", "namespace unprotect prod").exits(0);
        ann("request show 9999").exits(1);
    }

    @Test
    void putChecksTheSyntaxAndARemovalCanBeUndone() throws IOException {
        Path broken = write("broken", "{\n\"a\": }");
        String put = "config put a.json % --group g --namespace put";
        assertThat(ann(put + " --check", broken).exits(2).err()).contains("line 2, column");
        assertThat(ann(put + " --request n", broken).exits(2).err()).contains("--force");
        ann(put + " --request n --force", broken).exits(0);
        ann(put + " --request n %", broken, "--force=" + broken).exits(0);
        assertThat(content("put", "a.json")).isEmpty();
        assertThat(ann(put, broken).exits(0).err()).contains("warning", "line 2, column");

        String id = requestId(ann("config remove a.json --group g --namespace put --json"));
        ann("config remove a.json --group g --namespace put").exits(1);
        ann("request rollback %", id).exits(0);
        assertThat(content("put", "a.json")).isNotEmpty();
    }

    @Test
    void waitNamesWhoLagsAndNoticesAnotherPublish() throws IOException {
        at.publish("wait", "g", "a", "1");
        at.poll("127.0.2.1", "wait", "a", "1");
        String key = " --group g --namespace wait";
        await().untilAsserted(
                        () ->
                                assertThat(ann("config listeners a" + key).out())
                                        .contains("127.0.2.1", "1 of 1 listeners are up to date"));
        assertThat(ann("config put a % --timeout 0" + key, write("wait", "2")).exits(1).err())
                .contains("is not undone", "0 of 1 listeners", "not up to date: 127.0.2.1");

        CompletableFuture<Result> replaced = waitFor("3", key);
        at.publish("wait", "g", "a", "1");
        assertThat(replaced.join().exits(1).err()).contains("somebody else has changed wait/g/a");

        CompletableFuture<Result> delivered = waitFor("4", key);
        at.poll("127.0.2.1", "wait", "a", "4");
        assertThat(delivered.join().exits(0).out()).contains("1 of 1 listeners are up to date");
        at.publish("wait", "g", "a", "ends the poll");
    }

    private CompletableFuture<Result> waitFor(String content, String key) throws IOException {
        Path file = write("wait", content);
        CompletableFuture<Result> result =
                CompletableFuture.supplyAsync(
                        () -> ann("config put a % --wait" + key, file), Thread::startVirtualThread);
        await().until(() -> content("wait", "a"), seen -> seen.equals(content));
        return result;
    }

    @Test
    void aGrayReleaseIsWidenedAndPromotedOrStopped() throws IOException {
        at.publish("gray", "g", "a", "1");
        String gray = "config gray a --group g --namespace gray";
        Path file = write("gray", "2");
        ann(gray).exits(1);
        ann(gray + " %", file).exits(2);
        assertThat(ann(gray + " --percent 5").exits(1).err()).contains("add a FILE");
        ann(gray + " % --address 127.0.2.9", file).exits(0);
        ann(gray + " --stop").exits(0);
        ann(gray + " % --percent 5", file).exits(0);
        ann(gray + " --percent 50").exits(0);
        assertThat(ann(gray).exits(0).out()).contains("50% of all client addresses", "-1\n+2");
        ann(gray + " --promote").exits(0);
        assertThat(content("gray", "a")).isEqualTo("2");
    }

    @Test
    void everyPublicationSaysWhatGrayClientsGet() throws IOException {
        at.publish("held", "g", "a", "1");
        at.publish("held", "g", "b", "1");
        at.publish("held", "g", "c", "1");
        String key = " --group g --namespace held";
        ann("config gray a % --address 127.0.2.7" + key, write("held", "gray")).exits(0);
        at.poll("127.0.2.7", "held", "a", "gray");
        await().until(
                        () -> ann("config listeners a" + key).out(),
                        seen -> seen.contains("127.0.2.7"));
        String warning = "g/a has a gray release for 127.0.2.7";

        assertThat(ann("config put a % --wait" + key, write("held", "2")).exits(1).err())
                .contains(
                        warning,
                        "config gray a" + key + " --stop",
                        "hides the new content from 1 listener",
                        "0 of 1 listeners");
        assertThat(
                        CliNode.run(
                                        "config put a % --server %" + key,
                                        write("held", "3"),
                                        at.base())
                                .exits(0)
                                .err())
                .as("without a login")
                .contains("cannot check whether gray releases exist", "PHAROS_USER");
        Path root = folder.resolve("held-git");
        ann("config pull % --namespace held", root).exits(0);
        assertThat(ann("config sync %", root).exits(0).err()).contains(warning);
        write("held-git/g/a", "4");
        assertThat(ann("config sync % --apply", root).exits(0).err()).containsOnlyOnce(warning);

        Files.delete(root.resolve("g/a"));
        assertThat(ann("config sync % --prune --apply", root).exits(0).err())
                .contains("the removal of g/a also ends its gray release for 127.0.2.7");
        assertThat(ann("config gray a" + key).exits(1).out()).contains("has no gray release");
    }

    @Test
    void pullAndSyncLeaveSkillsAlone() throws IOException {
        at.as("admin", "namespace create skilled").exits(0);
        ann("config put a % --namespace skilled --group g", write("plain", "1")).exits(0);
        at.publish("skilled", "skill_pdf", "skill_index.json", "{}");
        Path root = folder.resolve("skilled");
        ann("config pull % --namespace skilled", root).exits(0);
        assertThat(root.resolve("skill_pdf")).doesNotExist();

        write("skilled/skill_old/skill_index.json", "{}");
        assertThat(ann("config sync % --prune --apply", root).exits(0).err())
                .contains("left out: skill_old/skill_index.json");
        assertThat(ann("config list --namespace skilled --group skill*").exits(0).out())
                .contains("skill_pdf")
                .doesNotContain("skill_old");
    }

    @Test
    void forceAcceptsOnlyTheNamedFiles() throws IOException {
        at.as("admin", "namespace create forced").exits(0);
        Path first = write("forced/g/a.json", "{");
        Path second = write("forced/g/b.json", "{");
        Path root = folder.resolve("forced");
        String sync = "config sync % --namespace forced --apply";

        assertThat(ann(sync + " --force=g/a.json", root).exits(2).err())
                .contains("1 file cannot be parsed", "--force=g/b.json");
        assertThat(ann(sync + " --force=typo", root).exits(2).err())
                .contains("matches no configuration");
        assertThat(
                        ann(
                                        "request create % % --namespace forced --note n"
                                                + " --force=a.json",
                                        first, second)
                                .exits(2)
                                .err())
                .contains("b.json");
        ann("request create --force % % --namespace forced --note n", first, second).exits(0);
        ann(sync + " --force=a.json %", root, "--force=" + second).exits(0);
        assertThat(content("forced", "b.json")).isEqualTo("{");
    }

    @Test
    void aNamespaceChecksTheSyntaxOfClientsOnRequest() throws IOException {
        at.publish("strict", "g", "old.json", "{");
        ann("namespace check-syntax strict").exits(2);
        at.as("admin", "namespace check-syntax strict").exits(0);
        assertThat(ann("namespace list --json").out()).contains("\"checksSyntax\":true");

        assertThatThrownBy(() -> at.publish("strict", "g", "a.yaml", "a:\t1"))
                .hasMessageContaining("the namespace strict checks the syntax");
        at.publish("strict", "g", "a.yaml", "a: 1");
        at.publish("strict", "g", "old.json", "{", "desc", "the content stays");
        at.as("admin", "namespace check-syntax strict --off").exits(0);
        at.publish("strict", "g", "a.yaml", "a:\t1");
    }

    @Test
    void putKeepsADescriptionThatIsSetAtTheSameTime() throws IOException {
        at.publish("kept", "g", "a", "1", "desc", "new", "type", "yaml");

        at.publish("kept", "g", "a", "2", "desc", "as put has read it", "keep", "desc,type");

        JsonObject stored = at.stored("kept", "g", "a");
        assertThat(Stream.of("content", "desc", "type").map(name -> stored.text(name, "")))
                .containsExactly("2", "new", "yaml");
    }

    @Test
    void comparesPromotesSearchesAndImports() throws IOException {
        at.as("admin", "namespace create to").exits(0);
        at.publish("from", "g", "a", "Needle: 2", "desc", "why");
        at.publish("from", "g", "b", "1");
        at.publish("to", "g", "a", "1");
        assertThat(ann("config compare --from from --to to").exits(1).out())
                .contains("differs in content, desc", "only in from");
        assertThat(ann("config promote --from from --to to a").exits(1).out())
                .contains("-1\n+Needle: 2", "\"why\"", "--apply");
        ann("config promote --from from --to to typo --apply").exits(1);
        ann("config promote --from from --to to --all --apply").exits(0);
        ann("config compare --from from --to to").exits(0);
        assertThat(ann("config search needle").exits(0).out()).contains("to/g/a:1: Needle: 2");
        ann("config search no-such-text").exits(1);

        Path zip = folder.resolve("export.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
            out.putNextEntry(new ZipEntry("g/a"));
            out.write('3');
        }
        assertThat(ann("config import % --namespace to --apply", zip).exits(2).err())
                .contains("--policy overwrite");
        ann("config import % --namespace to --policy overwrite", zip).exits(1);
        ann("config import % --namespace to --policy overwrite --apply", zip).exits(0);
        assertThat(content("to", "a")).isEqualTo("3");
    }

    @Test
    void importsAFileOfASkillThatDoesNotParse() throws IOException {
        at.as("admin", "namespace create skills").exits(0);
        at.as("admin", "namespace check-syntax skills").exits(0);
        Path zip = folder.resolve("skill.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
            out.putNextEntry(new ZipEntry("skill_enc.706466__enc.31/template.json"));
            out.write('{');
        }

        ann("config import % --namespace skills --apply", zip).exits(0);
    }

    @Test
    void putWithoutPermissionsNamesBothPermissions() throws Exception {
        try (var node = new RunningNode(Settings.standard().with(SettingKeys.AUTH_CLIENTS, true))) {
            String server = "127.0.0.1:" + node.assembly().httpPort();
            var put = CliNode.run("config put a % --server %", write("denied", "1"), server);

            assertThat(put.exits(2).err()).contains("the permissions to read and to change");
        }
    }

    @Test
    void everyNameAndContentSurvivesPullAndSync() throws IOException {
        List<String> names =
                List.of(
                        ".",
                        "..",
                        ".git",
                        ".pharos",
                        "a:b",
                        "App.yaml",
                        "app.yaml",
                        "APP",
                        "app",
                        "CON",
                        "nul.txt",
                        "a.",
                        "a.bak",
                        "Thumbs.db",
                        "订单",
                        "\u212b",
                        "\u00c5",
                        "x".repeat(256),
                        "订".repeat(128));
        List<String> contents = List.of("a\r\nb\r\n", "\uFEFFa", "a\r\nb\n", "订单\n", "a\0b\0", "[");
        int count = 0;
        for (String name : names) {
            at.publish("names", "g", name, contents.get(count++ % contents.size()));
            at.publish(
                    "names",
                    name.substring(0, Math.min(128, name.length())),
                    "a",
                    "{}",
                    "type",
                    "json");
        }
        at.publish("names", "g", "blank", " ", "acceptsBlank", "true");
        Path root = folder.resolve("names/dir");
        ann("config pull % --namespace names", root).exits(0);

        String unsafe = "\\.\\..*|.*:.*|(.*/)?(con|nul|\\.git)([./].*)?|.*\\.";
        try (Stream<Path> all = Files.walk(folder.resolve("names"))) {
            List<String> files =
                    all.filter(Files::isRegularFile)
                            .map(one -> root.relativize(one).toString().toLowerCase(Locale.ROOT))
                            .toList();
            assertThat(files)
                    .hasSize(2 * names.size() + 2)
                    .doesNotHaveDuplicates()
                    .noneMatch(one -> one.matches(unsafe));
        }
        assertThat(ann("config sync % --prune", root).exits(0).out())
                .contains("nothing to change in 39 files");
        assertThat(ann("config pull %", root).exits(0).out()).contains("0 new");

        Files.delete(root.resolve("g/blank"));
        at.as("admin", "namespace create fresh").exits(0);
        ann("config sync % --namespace fresh --apply --force --encoding UTF-8", root).exits(0);
        assertThat(at.stored("fresh", "..", "a").text("type")).contains("json");
        assertThat(content("fresh", "x".repeat(256))).isEqualTo("[");
    }

    @Test
    void syncPublishesEditsAsOneChangeAndKeepsTheRest() throws IOException {
        at.publish(
                "sync", "g", "a.yaml", "x: 1\n", "desc", "why", "type", "yaml", "config_tags", "t");
        at.publish("sync", "g", "same", "1\n2\n");
        at.publish("sync", "g", "old", "1");
        Path root = folder.resolve("sync");
        ann("config pull % --namespace sync", root).exits(0);
        write("sync/g/a.yaml", "\uFEFFx: 2\r\n");
        write("sync/g/same", "1\r\n2\r\n");
        Files.write(root.resolve("g/wide"), "\uFEFF订单".getBytes(Charset.forName("UTF-16LE")));
        Files.write(root.resolve("g/gbk"), "name=订单服务".getBytes(Charset.forName("GBK")));
        Files.delete(root.resolve("g/old"));
        for (String other : List.of("README.md", ".git/config", "g/.DS_Store", "g/a.yaml~")) {
            write("sync/" + other, "x");
        }
        Path json = write("sync/g/b.json", "{\n]");
        Path xml = write("sync/g/c.xml", "<a>");
        Path merged = write("sync/g/d", "<<<<<<< HEAD\na=1\n=======\na=2\n>>>>>>> main\n");

        assertThat(ann("config sync %", root).exits(2).err())
                .contains(
                        json + ":2:",
                        xml + ":1:",
                        merged + ":1:1",
                        "--encoding GBK",
                        "README.md",
                        "a.yaml~");
        Files.delete(json);
        Files.delete(xml);
        Files.delete(merged);
        assertThat(ann("config sync % --encoding GBK", root).exits(1).out())
                .contains("2 new, 1 changed, 0 removed", "no file: g/old");
        assertThat(ann("config pull %", root).exits(1).out())
                .contains("a.yaml")
                .doesNotContain("same");
        String id = requestId(ann("config sync % --encoding GBK --apply --prune --json", root));
        assertThat(at.stored("sync", "g", "a.yaml").textMap())
                .containsEntry("content", "x: 2\n")
                .containsEntry("desc", "why")
                .containsEntry("configTags", "t");
        assertThat(List.of(content("sync", "wide"), content("sync", "gbk"), content("sync", "old")))
                .containsExactly("订单", "name=订单服务", "");
        ann("config sync % --encoding GBK --prune", root).exits(0);

        ann("request rollback %", id).exits(0);
        assertThat(ann("config pull % --overwrite", root).exits(0).out())
                .contains("no configuration: " + root.resolve("g/wide"));
        ann("config pull % --prune", root).exits(0);
        ann("config sync % --prune", root).exits(0);
    }

    @Test
    void aMistakeDoesNotWipeOrFillANamespace() throws IOException {
        for (String name : List.of("a", "b", "c")) {
            at.publish("keep", "g", name, "1");
        }
        Path empty = Files.createDirectory(folder.resolve("empty"));
        Path other = folder.resolve("other");
        write("other/g/a", "1");
        write("other/g/b", "1");
        String prune = "config sync % --apply --prune --namespace %";
        ann(prune + " --max-removals 9", empty, "keep").exits(2);
        ann(prune, folder.resolve("typo"), "keep").exits(2);
        ann(prune, other, "").exits(2);
        assertThat(ann(prune, other, "kepe").exits(1).err()).contains("no namespace");
        assertThat(ann(prune, other, "keep").exits(2).err()).contains("--max-removals 1");
        assertThat(ann("config sync % --apply", other).exits(2).err()).contains("--namespace");
        assertThat(content("keep", "c")).isEqualTo("1");
        assertThat(ann(prune + " --max-removals 1", other, "keep").exits(2).err())
                .contains("never synced: g/c");
        ann(prune + " --max-removals 1 --overwrite g/c", other, "keep").exits(0);

        ann("config pull % --namespace keep", other).exits(0);
        ann("config pull % --namespace public", other).exits(2);
        write("other/g/new", "1");
        Files.delete(other.resolve("g/a"));
        Files.delete(other.resolve("g/b"));
        assertThat(ann(prune, other, "keep").exits(2).err()).contains("2 of 2");
    }

    @Test
    void linksAreNotFollowedAndCipherTextIsNotChanged() throws IOException {
        at.publish("links", "g", "cipher-a", "abc", "encryptedDataKey", "secret-key");
        Path outside = Files.createDirectory(folder.resolve("outside"));
        Path root = Files.createDirectory(folder.resolve("links"));
        Path link = Files.createSymbolicLink(root.resolve("g"), outside);
        assertThat(ann("config pull % --namespace links --overwrite", root).exits(2).err())
                .contains("is a link");
        assertThat(outside).isEmptyDirectory();
        Files.delete(link);

        ann("config pull % --namespace links", root).exits(0);
        assertThat(root.resolve(".pharos")).content().doesNotContain("secret-key");
        ann("config sync %", root).exits(0);
        write("links/g/cipher-a", "plain");
        Files.createSymbolicLink(root.resolve("g/leak"), write("private", "password"));
        Result refused = ann("config sync % --apply --force", root).exits(2);
        assertThat(refused.err()).contains("is encrypted", "leak is a link");
        assertThat(refused.out()).doesNotContain("password");
    }

    @Test
    void saysThatAnOutcomeIsUnknownAndThatANodeIsTooOld() throws IOException {
        AtomicInteger changes = new AtomicInteger();
        HttpServer old =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        old.createContext(
                "/n/v1/cs/configs",
                call -> {
                    call.getRequestBody().readAllBytes();
                    call.sendResponseHeaders(200, -1);
                    call.close();
                });
        old.createContext(
                "/n/v3/admin/ops/request/publish",
                call -> {
                    changes.incrementAndGet();
                    call.close();
                });
        old.start();
        try {
            String server = " --server 127.0.0.1:" + old.getAddress().getPort() + "/n";
            Path file = write("old", "1");
            CliNode.run("config put a %" + server, file).exits(0);
            assertThat(CliNode.run("config put a % --wait" + server, file).exits(2).err())
                    .contains("too old");
            assertThat(CliNode.run("request publish 1" + server).exits(2).err())
                    .contains("outcome is unknown", "request list");
            assertThat(changes).hasValue(1);
        } finally {
            old.stop(0);
        }
    }

    @Test
    void everyCommandHasExamplesThatFitATerminal() {
        for (String name : List.of("config", "request", "namespace")) {
            CommandLine parent =
                    CliMain.commandLine(Language.ENGLISH, name).getSubcommands().get(name);
            for (CommandLine command : parent.getSubcommands().values()) {
                assertThat(command.getUsageMessage()).contains("Examples:");
                assertThat(command.getCommandSpec().usageMessage().footer())
                        .allMatch(line -> line.length() < 80);
            }
        }
    }

    private Result ann(String command, Object... values) {
        return at.as("ann", command, values);
    }

    private static String requestId(Result result) {
        return result.exits(0).json().object("request").orElseThrow().text("id", "");
    }

    private String content(String namespace, String dataId) throws IOException {
        return at.stored(namespace, "g", dataId).text("content", "");
    }

    private Path write(String name, String content) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, content);
    }
}
