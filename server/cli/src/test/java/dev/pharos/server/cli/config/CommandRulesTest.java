package dev.pharos.server.cli.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import com.sun.net.httpserver.HttpServer;
import dev.pharos.server.cli.CliMain;
import dev.pharos.server.cli.change.DeliveryWait;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.config.CliNode.Result;
import dev.pharos.server.service.effect.DeliveryService.Delivery;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the rules that hold for all commands alike. */
final class CommandRulesTest {
    /** Standard output is empty, except for the summary of a rollback, which is its result. */
    private static final String ONLY_A_PLAN = "(rollback of .*\\R)?";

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
                config export % --namespace test
                config export % --namespace nope
                config list --namespace nope
                service list --namespace nope
                request list --namespace nope
                config rollback --to 10m --user nope
                config recover --choose 0123456789abcdef0123456789abcdef
                request revise 1 --drop nope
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
            at.publish("", "g", "a.txt", "a");
            Path file = Files.writeString(folder.resolve("content"), "b");
            at.as("admin", "config put b.txt % --request note", file).exits(0);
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
                                                        .matches(ONLY_A_PLAN);
                                            }));
            at.as("guest", "user reset ann").exits(2);
        }
    }

    @Test
    void anEmptyListOfSomethingThatExistsIsNoFailure() throws Exception {
        try (CliNode at = new CliNode(folder)) {
            at.as("admin", "namespace create test").exits(0);
            at.publish("uncreated", "g", "a.txt", "a");
            at.as("ann", "config list --namespace test").exits(0);
            at.as("ann", "config list --namespace uncreated --group nope").exits(0);
            at.as("ann", "service list --namespace test").exits(0);
            Result requests = at.as("ann", "request list --namespace test").exits(0);
            assertThat(requests.out()).isEmpty();
            assertThat(requests.err()).contains("there are no pending requests");

            new NodeClient(at.base()).post("/v1/ns/service", Map.of("serviceName", "quiet"));
            at.as("admin", "service history quiet").exits(0);
        }
    }

    @Test
    void anEmptyListIsNoFailureForAUserWhoMayNotListNamespaces() throws Exception {
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        boolean isAllowed =
                                exchange.getRequestURI().getPath().endsWith("/services");
                        exchange.sendResponseHeaders(isAllowed ? 200 : 403, 0);
                        exchange.getResponseBody().write("{\"serviceList\":[]}".getBytes(UTF_8));
                    }
                });
        node.start();
        try {
            String address = "127.0.0.1:" + node.getAddress().getPort();
            CliNode.run("service list --namespace nope --server %", address).exits(0);
        } finally {
            node.stop(0);
        }
    }

    @Test
    void statusSaysThatTheDatabaseNeedsALogin() throws Exception {
        try (CliNode at = new CliNode(folder)) {
            assertThat(at.as("admin", "status").exits(0).out()).doesNotContain("database");
            assertThat(CliNode.run("status --server %", at.base()).exits(0).out())
                    .contains("database: shown only to an administrator");
            assertThat(
                            CliNode.run("status --json --server %", at.base())
                                    .json()
                                    .flag("databaseNeedsLogin", false))
                    .isTrue();
        }
    }

    @Test
    void aStoppedNodeIsAWarningAndNoPartOfTheResult() {
        var delivery = new Delivery(0, 0, 0, 0, List.of(), List.of(), List.of("a:1"), List.of());
        assertThat(DeliveryWait.describe(delivery))
                .noneMatch(line -> line.english().contains("a:1"));
        assertThat(DeliveryWait.warnings(delivery).getFirst().english())
                .contains("warning: node a:1 is stopped");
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
            // The login only names the author. Clients need no login here, so a user without
            // permissions may write too.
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

            assertThat(at.as("admin", "namespace remove full").exits(2).err())
                    .contains("still has 1 configuration and 0 services");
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
            runWith(at.base(), "status").exits(0);
            runWith("127.0.0.1:1", "status", "--server", at.base()).exits(0);
            runWith("127.0.0.1:1", "status", "--data", folder + "/ann").exits(0);
            for (String command : List.of("status", "doctor")) {
                assertThat(runWith("not an address", command).exits(2).err())
                        .contains("PHAROS_SERVER not an address");
            }
            for (String line :
                    List.of("drain --undo", "backup " + folder + "/b", "cluster recover")) {
                assertThat(runWith(at.base(), line.split(" ")).err())
                        .as(line)
                        .contains(at.base() + ", because PHAROS_SERVER is set");
            }
        }
    }

    @Test
    void drainRefusesTheVariableWhileALocalNodeRuns() throws Exception {
        try (CliNode at = new CliNode(folder)) {
            String local = folder + "/admin";
            var variables = Map.of("PHAROS_SERVER", at.base(), "PHAROS_DATA", local);
            assertThat(runWith(variables, "drain").exits(2).err())
                    .contains("PHAROS_SERVER selects " + at.base(), "--server", "--data");
            // The node itself refuses these calls, because it runs standalone.
            assertThat(runWith(variables, "drain", "--data", local).err()).contains("standalone");
            assertThat(runWith(variables, "drain", "--undo", "--server", at.base()).err())
                    .doesNotContain("PHAROS_SERVER");
        }
    }

    @Test
    void theLastChangeIsAChangeOfTheMainVersion() throws Exception {
        Path file = folder.resolve("content");
        try (CliNode at = new CliNode(folder)) {
            at.publish("", "DEFAULT_GROUP", "a.txt", "one");
            at.publish("", "DEFAULT_GROUP", "a.txt", "two");
            // The gray rows fill more than one page.
            for (int i = 0; i < 21; i++) {
                at.as("ann", "config gray a.txt % --percent 5", Files.writeString(file, "gray" + i))
                        .exits(0);
                assertThat(at.as("ann", "config diff a.txt").exits(1).out())
                        .contains("-one", "+two");
            }
            at.as("ann", "config gray a.txt --stop").exits(0);
            assertThat(at.as("ann", "config diff a.txt").exits(1).out())
                    .contains("-one", "+two")
                    .doesNotContain("gray");

            at.as("ann", "config gray b.txt % --percent 5", file).exits(0);
            assertThat(at.as("ann", "config diff b.txt").exits(1).err())
                    .contains("only changes of gray releases");
        }
    }

    @Test
    void aWriteToARemovedNamespaceWarnsOnce() throws Exception {
        Path file = Files.writeString(folder.resolve("a.txt"), "a");
        Path configs = folder.resolve("configs");
        Files.writeString(Files.createDirectories(configs.resolve("g")).resolve("b.txt"), "b");
        try (CliNode at = new CliNode(folder)) {
            // A rollback cannot go back before the first change that the store knows.
            at.publish("", "g", "first.txt", "a");
            at.as("admin", "namespace create gone").exits(0);
            String create = "request create " + file + " --note note --namespace gone";
            assertThat(at.as("ann", create).exits(0).err()).isEmpty();
            at.as("admin", "namespace remove gone").exits(0);
            Instant before = Instant.now();
            for (String line : List.of("request gray 1 --percent 5", "request publish 1")) {
                assertThat(at.as("ann", line).exits(2).err()).contains("gone does not exist");
            }
            at.publish("gone", "g", "of-a-client.txt", "a");
            for (String line :
                    List.of(
                            "config sync " + configs + " --apply --namespace gone",
                            "request create c.txt=" + file + " --note note --namespace gone",
                            "config rollback --to " + before + " --apply --namespace gone")) {
                assertThat(at.as("ann", line).err())
                        .as(line)
                        .containsOnlyOnce("the namespace gone has not been created");
            }
        }
    }

    @Test
    void aRefusedNamespaceStaysAfterItHasBecomeEmpty() throws Exception {
        Path file = Files.writeString(folder.resolve("content"), "a");
        try (CliNode at = new CliNode(folder)) {
            at.as("admin", "namespace create gray").exits(0);
            at.as("ann", "config gray a.txt % --percent 5 --namespace gray", file).exits(0);
            assertThat(at.as("admin", "namespace remove gray").exits(2).err())
                    .contains("1 configuration and 0 services");
            at.as("ann", "config gray a.txt --stop --namespace gray").exits(0);
            assertThat(at.as("admin", "namespace list").out()).contains("gray");

            at.as("admin", "namespace create shop").exits(0);
            new NodeClient(at.base())
                    .post("/v1/ns/service", Map.of("serviceName", "quiet", "namespaceId", "shop"));
            assertThat(at.as("admin", "namespace remove shop").exits(2).err())
                    .contains("0 configurations and 1 service");
        }
    }

    @Test
    void cancelsTheRemovalOfANamespaceThatWasFilledAfterTheCheck() throws Exception {
        List<String> changes = new CopyOnWriteArrayList<>();
        byte[] answer =
                """
                {"data":[{"namespace":"shop","namespaceShowName":"Shop"}],
                 "serviceList":[],"pageItems":[]}
                """
                        .getBytes(UTF_8);
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        changes.add(
                                exchange.getRequestMethod()
                                        + " "
                                        + exchange.getRequestURI().getQuery());
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write(answer);
                    }
                });
        node.start();
        try {
            String address = "127.0.0.1:" + node.getAddress().getPort();
            assertThat(CliNode.run("namespace remove shop --server %", address).exits(2).err())
                    .contains("has just received");
            assertThat(changes.getLast()).startsWith("PUT ").contains("namespaceName=Shop");
        } finally {
            node.stop(0);
        }
    }

    @Test
    void exportCountsItsConfigurationsAndAPreviewExitsAsTheHelpSays() throws Exception {
        Path file = Files.writeString(folder.resolve("content"), "gray");
        Path zip = folder.resolve("all.zip");
        try (CliNode at = new CliNode(folder)) {
            at.publish("", "shop", "a.txt", "a");
            at.publish("", "other", "b.txt", "b");
            at.as("ann", "config gray a.txt % --group shop --percent 5", file).exits(0);
            Result all = at.as("ann", "config export %", zip).exits(0);
            assertThat(all.out()).startsWith("exported 2 configurations");
            assertThat(all.err()).contains("leaves out the gray releases of 1 configuration");
            Result one =
                    at.as("ann", "config export % --group other --json", folder.resolve("one.zip"));
            assertThat(one.exits(0).json().number("count", 0)).isOne();
            assertThat(one.err()).isEmpty();

            at.as("ann", "config import %", zip).exits(2);
            at.as("ann", "config import % --policy overwrite", zip).exits(0);
            assertThat(CliNode.run("config import --help").out())
                    .containsIgnoringWhitespaces("with 2 if the import would be refused");
        }
    }

    @Test
    void versionPrintsJson() {
        String version = CliNode.run("version --json").exits(0).json().text("version", "");
        assertThat(CliNode.run("version").out().strip()).isEqualTo("Pharos " + version);
    }

    @Test
    void anUnknownCommandLeadsToTheCommandOrScriptThatDoesTheSame() {
        Map.of(
                        "config delete a",
                        "remove",
                        "config publish a",
                        "put",
                        "namespace delete a",
                        "remove",
                        "webhook create a",
                        "add",
                        "token remove a",
                        "revoke",
                        "start",
                        "bin/startup.sh",
                        "stop",
                        "bin/shutdown.sh")
                .forEach(
                        (typed, meant) ->
                                assertThat(CliNode.run(typed).exits(2).err())
                                        .contains(meant)
                                        .hasLineCount(1));
    }

    @Test
    void settingsPrintsItsNotesToStandardError() throws Exception {
        Path conf =
                Files.writeString(
                        folder.resolve("a.properties"), "nacos.istio.mcp.server.enabled=true");
        Result result = CliNode.run("settings --conf %", conf).exits(0);
        assertThat(result.err()).contains("note: nacos.istio.mcp.server.enabled has no effect");
        assertThat(result.out()).doesNotContain("note:");
    }

    /** Runs a command in a new process whose PHAROS_SERVER has the given value. */
    private static Result runWith(String variable, String... command) throws Exception {
        return runWith(Map.of("PHAROS_SERVER", variable), command);
    }

    private static Result runWith(Map<String, String> variables, String... command)
            throws Exception {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                ProcessHandle.current().info().command().orElseThrow(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                CliMain.class.getName()));
        words.addAll(List.of(command));
        ProcessBuilder builder =
                new ProcessBuilder(words).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(variables);
        Process process = builder.start();
        String err = new String(process.getErrorStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), "", err);
    }
}
