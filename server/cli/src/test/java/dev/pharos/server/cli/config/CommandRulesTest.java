package dev.pharos.server.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import dev.pharos.server.cli.CliMain;
import dev.pharos.server.cli.config.CliNode.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the rules that hold for all commands alike. */
final class CommandRulesTest {
    @TempDir private Path folder;

    @Test
    void notFoundExitsWithOneAndPrintsTheReasonToStandardError() throws Exception {
        String commands =
                """
                config get nope
                config history nope
                config diff nope
                config diff nope --with 99
                config remove nope
                config listeners nope
                config gray nope --stop
                config gray nope --promote
                config search nope --namespace nope
                config compare --from nope --to public
                config promote nope --from public --to test
                config rollback --to 10m --namespace nope
                config pull % --namespace nope
                config export %
                config export % --namespace nope
                request show 99
                request approve 99
                request publish 99
                request rollback 99
                namespace remove nope
                namespace protect nope
                namespace check-syntax nope
                service show nope
                service history nope
                service disable nope 127.0.0.1:1
                user reset nope
                user remove nope
                token revoke nope
                webhook test nope
                webhook remove nope
                link status nope
                link remove nope
                """;
        try (CliNode at = new CliNode(folder)) {
            at.as("admin", "namespace create test").exits(0);
            assertSoftly(
                    softly ->
                            commands.lines()
                                    .forEach(
                                            line -> {
                                                Result result =
                                                        at.as(
                                                                "admin",
                                                                line.replace("%", folder + "/new"));
                                                softly.assertThat(result.status())
                                                        .as(line + ": " + result)
                                                        .isOne();
                                                softly.assertThat(result.err())
                                                        .as(line)
                                                        .isNotEmpty();
                                                softly.assertThat(result.out())
                                                        .as(line)
                                                        .doesNotContain("pharos:");
                                            }));
            at.as("guest", "user reset ann").exits(2);
        }
    }

    @Test
    void everyWriteRecordsItsUserAlthoughClientsNeedNoLogin() throws Exception {
        Path file = Files.writeString(folder.resolve("content"), "a");
        try (CliNode at = new CliNode(folder)) {
            at.as("ann", "config put a.txt %", file).exits(0);
            at.as("ann", "config gray a.txt % --percent 5", file).exits(0);
            at.as("ann", "config gray a.txt --promote").exits(0);
            at.as("ann", "config remove a.txt").exits(0);
            assertThat(at.as("ann", "config history a.txt --json").json().objects("history"))
                    .hasSizeGreaterThan(3)
                    .allSatisfy(row -> assertThat(row.text("srcUser")).contains("ann"));

            at.publish("", "DEFAULT_GROUP", "b.txt", "b");
            assertThat(at.as("ann", "config history b.txt --json").json().objects("history"))
                    .singleElement()
                    .satisfies(row -> assertThat(row.text("srcUser", "")).isEmpty());
            // The name does not bring the permissions with it.
            at.as("guest", "config put b.txt %", file).exits(0);
        }
    }

    @Test
    void noWriteToAnUnknownNamespaceIsSilent() throws Exception {
        Path file = Files.writeString(folder.resolve("content"), "a");
        try (CliNode at = new CliNode(folder)) {
            at.as("admin", "namespace create prod").exits(0);
            assertThat(at.as("ann", "config put a.txt % --namespace prod", file).err()).isEmpty();
            Path zip = folder.resolve("prod.zip");
            at.as("ann", "config export % --namespace prod", zip).exits(0);
            int number = 0;
            for (String line :
                    List.of(
                            "config put a.txt " + file + " --namespace",
                            "config put a.txt " + file + " --request note --namespace",
                            "config gray a.txt " + file + " --percent 5 --namespace",
                            "config import " + zip + " --apply --namespace",
                            "config promote a.txt --from prod --apply --to",
                            "namespace protect")) {
                Result result = at.as("admin", line + " prdo" + ++number);
                assertThat(result.err()).as(line).contains("namespace list", "prdo" + number);
            }
        }
    }

    @Test
    void aRowOfTheHistoryIsTheVersionThatItsChangeHasPublished() throws Exception {
        try (CliNode at = new CliNode(folder)) {
            at.as("admin", "namespace create test").exits(0);
            for (String content : List.of("one", "two", "three")) {
                at.publish("test", "g", "a.txt", content);
            }
            String name = " a.txt --group g --namespace test";
            at.as("ann", "config remove" + name).exits(0);
            at.publish("test", "g", "a.txt", "now");
            List<String> differences =
                    at.as("ann", "config history --json" + name).json().objects("history").stream()
                            .map(
                                    row ->
                                            at.as(
                                                            "ann",
                                                            "config diff --with "
                                                                    + row.text("id", "")
                                                                    + name)
                                                    .out())
                            .toList();
            assertThat(differences.getFirst()).isEmpty();
            assertThat(differences.subList(1, 5))
                    .zipSatisfy(
                            List.of("three", "three", "two", "one"),
                            (lines, content) -> assertThat(lines).contains(content));
        }
    }

    @Test
    void exportsWhatImportReadsAndRemovesOnlyAnEmptyNamespace() throws Exception {
        try (CliNode at = new CliNode(folder)) {
            Path zip = folder.resolve("export.zip");
            at.publish("", "shop", "a.txt", "a");
            at.publish("", "other", "b.txt", "b");
            at.as("ann", "config export % --group sh*", zip).exits(0);
            at.as("ann", "config export %", zip).exits(2);
            at.as("admin", "namespace create full").exits(0);
            assertThat(at.as("ann", "config import % --namespace full --apply", zip).exits(0).out())
                    .contains("1 new");

            assertThat(at.as("admin", "namespace remove full").exits(0).out())
                    .contains("still has");
            at.as("ann", "config get a.txt --group shop --namespace full").exits(0);
            at.as("admin", "namespace create empty").exits(0);
            assertThat(at.as("admin", "namespace remove empty").exits(0).out())
                    .startsWith("removed");
            at.as("admin", "namespace remove public").exits(2);
            assertThat(CliNode.run("version").exits(0)).isEqualTo(CliNode.run("--version"));
        }
    }

    @Test
    void theVariableReplacesTheOptionServer() throws Exception {
        try (CliNode at = new CliNode(folder)) {
            assertThat(statusWith(at.base())).isZero();
            assertThat(statusWith("127.0.0.1:1", "--server", at.base())).isZero();
            assertThat(statusWith("127.0.0.1:1", "--data", folder + "/ann")).isZero();
        }
    }

    private static int statusWith(String variable, String... options) throws Exception {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                ProcessHandle.current().info().command().orElseThrow(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                CliMain.class.getName(),
                                "status"));
        words.addAll(List.of(options));
        ProcessBuilder builder =
                new ProcessBuilder(words)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("PHAROS_SERVER", variable);
        return builder.start().waitFor();
    }
}
