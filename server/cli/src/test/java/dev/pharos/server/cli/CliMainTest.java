package dev.pharos.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Language;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.bootstrap.node.LocalNode;
import dev.pharos.server.bootstrap.node.NodeAssembly;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.TextTable;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** All commands for operators against a running node, with text and JSON output. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CliMainTest {
    private final SystemRuntime runtime =
            new SystemRuntime(
                    (loop, failure) -> {
                        throw new AssertionError(loop, failure);
                    });

    @TempDir private Path folder;
    private List<AutoCloseable> closing = List.of();
    private String server = "";
    private String asOperator = "";

    private record ProcessResult(int status, String out, String err) {}

    @BeforeAll
    void startANode(@TempDir Path shared) throws Exception {
        Findings findings = new FindingRegistry();
        findings.report(FindingKind.CONSOLE_PORT.at("8080").with("reason", "it is taken"));
        NodeAssembly node =
                LocalNode.start(
                        runtime,
                        Settings.standard(),
                        InMemoryStorage.components(
                                InMemoryStorage.components().storageFactory(),
                                findings,
                                InMemoryStorage.components().operator()));
        var login = new OperatorFolder(shared, node.httpPort());
        closing = List.of(login, node, runtime);
        asOperator = login.option();
        server = "127.0.0.1:" + node.httpPort();
        NodeClient client = NodeClient.forAddress(server);
        client.send(
                "/v1/ns/instance",
                Map.of(),
                Map.of(
                        "serviceName", "orders",
                        "ip", "10.0.0.1",
                        "port", "80",
                        "ephemeral", "false",
                        "metadata", "zone=a"));
        client.send(
                "/v1/ns/instance",
                Map.of(),
                Map.of(
                        "serviceName", "orders",
                        "ip", "10.0.0.2",
                        "port", "80",
                        "ephemeral", "false",
                        "enabled", "false"));
    }

    @AfterAll
    void stopIt() throws Exception {
        for (AutoCloseable one : closing) {
            one.close();
        }
    }

    @Test
    void putConfigurationsAppearInGetListAndHistory() throws IOException {
        ProcessResult put =
                runAtServer("config", "put", "a.yaml", file("x: 1\n"), "--group", "shop");
        assertThat(put).isEqualTo(new ProcessResult(0, "published public/shop/a.yaml\n", ""));
        runAtServer("config", "put", "a.yaml", file("x: 2\n"), "--group", "shop", "--type", "yaml");

        assertThat(runAtServer("config", "get", "a.yaml", "--group", "shop").out())
                .isEqualTo("x: 2\n");
        assertThat(json("config", "get", "a.yaml", "--group", "shop"))
                .containsEntry("type", "yaml");
        assertThat(runAtServer("config", "list", "--group", "sh*").out().lines().toList())
                .hasSize(2)
                .last()
                .asString()
                .matches("shop +a.yaml +yaml +5");
        assertThat(runAtServer("config", "history", "a.yaml", "--group", "shop").out().lines())
                .hasSize(3)
                .anyMatch(line -> line.contains("changed"))
                .anyMatch(line -> line.contains("first"));
        assertThat(json("config", "list", "--group", "shop").get("configs")).contains("a.yaml");
    }

    @Test
    void putKeepsTheDescription() throws IOException {
        NodeClient.forAddress(server)
                .send(
                        StoredConfigs.CONFIGS,
                        Map.of(),
                        Map.of(
                                "dataId",
                                "described",
                                "group",
                                "kept",
                                "content",
                                "1",
                                "desc",
                                "why"));
        runAtServer("config", "put", "described", file("2"), "--group", "kept");
        assertThat(json("config", "get", "described", "--group", "kept"))
                .containsEntry("content", "2")
                .containsEntry("desc", "why");
    }

    @Test
    void warmupSendsOnlyRequestsThatNodesAccept() throws Exception {
        int port = Integer.parseInt(server.substring(server.lastIndexOf(':') + 1));
        assertThat(new CacheWarmup(List.of(port), "").run(1)).as("refused requests").isZero();
        assertThat(json("config", "get", "exercise-16").get("content")).startsWith("90123");
        assertThat(runAtServer("service", "list").out()).contains("exercise-2", "kept-exercise-0");
    }

    @Test
    void diffShowsTheLastChangeAndThatOfAFile() throws IOException {
        runAtServer("config", "put", "d", file("x: 1\ny: 1\n"));
        runAtServer("config", "put", "d", file("x: 1\ny: 2\n"));

        assertThat(runAtServer("config", "diff", "d"))
                .isEqualTo(new ProcessResult(1, " x: 1\n-y: 1\n+y: 2\n", ""));
        assertThat(runAtServer("config", "diff", "d", file("x: 1\ny: 2\n")))
                .isEqualTo(new ProcessResult(0, "", ""));
        assertThat(json("config", "diff", "d", file("x: 1\n")))
                .containsEntry("same", "false")
                .containsEntry("lines", "[\" x: 1\",\"-y: 2\"]");
    }

    @Test
    void putWithAnOutdatedMd5IsRefused() throws IOException {
        runAtServer("config", "put", "cas", file("1"));

        ProcessResult put = runAtServer("config", "put", "cas", file("2"), "--expect-md5", "abc");

        assertThat(put.status()).isEqualTo(2);
        assertThat(put.err())
                .startsWith(
                        "pharos: not published: the md5 of public/DEFAULT_GROUP/cas is"
                                + " c4ca4238a0b923820dcc509a6f75849b (expected: abc); the"
                                + " configuration has changed")
                .hasLineCount(1);
        assertThat(runAtServer("config", "get", "cas").out()).isEqualTo("1");

        assertThat(runAtServer("config", "put", "cas2", file("2"), "--expect-md5", "abc").err())
                .isEqualTo(
                        "pharos: not published: there is no configuration"
                                + " public/DEFAULT_GROUP/cas2, so no content has the md5 abc"
                                + " (leave out --expect-md5 to create the configuration)\n");
        assertThat(runAtServer("config", "get", "cas2").status())
                .as("nothing was created")
                .isNotZero();
    }

    @Test
    void putNewRefusesToReplace() throws IOException {
        assertThat(runAtServer("config", "put", "new", file("1"), "--new").status()).isZero();

        assertThat(runAtServer("config", "put", "new", file("2"), "--new").err())
                .isEqualTo(
                        "pharos: not published: public/DEFAULT_GROUP/new exists already (leave out"
                                + " --new to replace it)\n");
        assertThat(runAtServer("config", "get", "new").out()).isEqualTo("1");
        assertThat(
                        runAtServer("config", "put", "new", file("2"), "--new", "--expect-md5", "x")
                                .err())
                .contains("--new and --expect-md5 cannot be used together");
    }

    @Test
    void putKeepsTheTypeOrDerivesItFromTheName() throws IOException {
        Map<String, String> types =
                Map.of(
                        "t.yml", "yaml", "t.JSON", "json", "t.txt", "text", "t", "text", "t.ini",
                        "text");
        for (var each : types.entrySet()) {
            runAtServer("config", "put", each.getKey(), file("1"));
            assertThat(json("config", "get", each.getKey())).containsEntry("type", each.getValue());
        }
        runAtServer("config", "put", "t", file("2"), "--type", "xml");
        runAtServer("config", "put", "t", file("3"));
        assertThat(json("config", "get", "t")).containsEntry("type", "xml");
        assertThat(runAtServer("config", "put", "t", file("4"), "--type", "yml"))
                .isEqualTo(
                        new ProcessResult(
                                2,
                                "",
                                "pharos: --type: yml (expected: one of properties, xml, json, text,"
                                        + " html, yaml, toml, unset)\n"));
    }

    @Test
    void refusesFilesThatAreNotText() throws IOException {
        Path latin = Files.write(folder.resolve("latin.txt"), new byte[] {'a', 'b', (byte) 0xE9});
        for (String command : List.of("put", "diff")) {
            assertThat(runAtServer("config", command, "latin", latin.toString()))
                    .isEqualTo(
                            new ProcessResult(
                                    2,
                                    "",
                                    "pharos: "
                                            + latin
                                            + " is not valid UTF-8 text (name its encoding with an"
                                            + " option such as --encoding GBK)\n"));
        }
        assertThat(runAtServer("config", "get", "latin").status()).isEqualTo(1);
        assertThat(runAtServer("config", "put", "latin", latin + "x").err())
                .isEqualTo("pharos: there is no file " + latin + "x\n");
    }

    @Test
    void convertsAFileFromTheNamedEncoding() throws IOException {
        String text = "name=名前\n";
        for (String encoding : List.of("GBK", "UTF-16LE", "UTF-16BE", "Big5", "Shift_JIS")) {
            byte[] bytes = text.getBytes(Charset.forName(encoding));
            String file = Files.write(folder.resolve(encoding), bytes).toString();
            assertThat(
                            runAtServer("config", "put", encoding, file, "--encoding", encoding)
                                    .status())
                    .isZero();
            assertThat(runAtServer("config", "get", encoding).out()).isEqualTo(text);
        }
        assertThat(runAtServer("config", "put", "converted", file("x"), "--encoding", "GKB").err())
                .startsWith("pharos: --encoding: GKB (expected: ");
    }

    @Test
    void findsANodeWithoutContextPathByItsAddress() throws Exception {
        Settings settings = Settings.standard().with(SettingKeys.CONTEXT_PATH, "");
        try (NodeAssembly node = LocalNode.start(runtime, settings, InMemoryStorage.components())) {
            String address = "127.0.0.1:" + node.httpPort();
            assertThat(run("config", "put", "a", file("1"), "--server", address).status()).isZero();
            assertThat(run("config", "get", "a", "--server", address).out()).isEqualTo("1");
            assertThat(run("config", "get", "b", "--server", address).status()).isEqualTo(1);
            assertThat(run("status", "--server", address).out()).contains("http://" + address);
        }
    }

    @Test
    void leavesNoUserWhoseRoleIsRefused() throws Exception {
        Settings settings =
                Settings.standard()
                        .with(SettingKeys.AUTH_ADMIN, false)
                        .with(SettingKeys.AUTH_CONSOLE, false);
        try (NodeAssembly node = LocalNode.start(runtime, settings, InMemoryStorage.components())) {
            String address = "--server=127.0.0.1:" + node.httpPort();
            assertThat(run("user", "add", "ann", address).status()).isZero();
            assertThat(run("user", "add", "eve", "--admin", address).err())
                    .contains("role ROLE_ADMIN: it cannot be granted through this API");
            assertThat(run("user", "list", address).out()).contains("ann").doesNotContain("eve");
            assertThat(run("user", "remove", "eve", address))
                    .isEqualTo(new ProcessResult(1, "", "pharos: there is no user eve\n"));
            assertThat(run("user", "remove", "ann", address).out()).isEqualTo("removed user ann\n");
        }
    }

    @Test
    void printsTheSettingsThatANodeWouldStartWith() throws IOException {
        Path conf = folder.resolve("my.properties");
        Files.writeString(conf, "server.port=18850\nserver.tomcat.basedir=x\n");
        String file = "--conf=" + conf;

        ProcessResult result = run("settings", file, "-DmaxContent=2048");
        assertThat(result.status()).as(result.err()).isZero();
        assertThat(result.out().lines())
                .anyMatch(line -> line.matches("server.port +18850 +in " + conf + " line 1"))
                .anyMatch(line -> line.matches("maxContent +2KB +on the command line"))
                .contains("ignored: server.tomcat.basedir, in " + conf + " line 2: has no effect");
        ProcessResult json = run("settings", file, "--json", "--all");
        assertThat(Json.parse(json.out()).objects("settings").getFirst().textMap())
                .containsAllEntriesOf(Map.of("key", "server.port", "value", "18850", "line", "1"))
                .containsEntry("file", conf.toString());
        assertThat(Json.parse(json.out()).objects("defaults")).hasSizeGreaterThan(50);
    }

    @Test
    void printsTheNodesThatAreListed() throws IOException {
        String list = folder.resolve("nodes.conf").toString();
        Files.writeString(Path.of(list), "10.0.0.11：8848；10.0.0.12\n");
        String file = "--set=pharos.cluster.file=" + list;

        assertThat(run("settings", "-m", "cluster", file).out())
                .contains("\nnodes: 10.0.0.11:8848, 10.0.0.12:8848; from " + list + "\n");
        assertThat(
                        Json.parse(run("settings", "-m", "cluster", file, "--json").out())
                                .texts("nodes"))
                .containsExactly("10.0.0.11:8848", "10.0.0.12:8848");
    }

    @Test
    void findsTheNodeListInARelativeHome() throws IOException {
        Path home = Path.of("target", "relative-home");
        Path conf = Files.createDirectories(home.resolve("conf"));
        Files.writeString(conf.resolve("cluster.conf"), "127.0.0.1:8850\n");

        ProcessResult result = run("settings", "-m", "cluster", "--home", home.toString());
        assertThat(result.out()).as(result.err()).contains("\nnodes: 127.0.0.1:8850; from ");
    }

    @Test
    void settingsExitsWithOneWhenANodeWouldNotStart() throws IOException {
        Path list = Files.writeString(folder.resolve("list.conf"), "10.0.0.1\n10.0.0.2:x\n");

        assertThat(run("settings", "--port", "70000"))
                .isEqualTo(
                        new ProcessResult(
                                1,
                                "",
                                "pharos: server.port: 70000 (expected: a whole number, 0..65535;"
                                        + " set on the command line)\n"));
        assertThat(run("settings", "-m", "cluster", "--set", "pharos.cluster.file=" + list).err())
                .contains("the node list is invalid", list + " line 2: 10.0.0.2:x (expected: ");
        assertThat(run("settings", "-m", "cluster", "--set", "pharos.cluster.file=/none").err())
                .startsWith("pharos: the mode is cluster, but the node list /none is ");
        assertThat(
                        run(
                                        "settings",
                                        "-m",
                                        "cluster",
                                        "--set=pharos.cluster.file=/none",
                                        "--set=nacos.core.member.lookup.type=address-server")
                                .err())
                .contains("does not support an address server")
                .doesNotContain("standalone");
        assertThat(Json.parse(run("settings", "-m", "both", "--json").out()).textMap())
                .containsEntry("starts", "false")
                .hasEntrySatisfying("problem", why -> assertThat(why).startsWith("mode both ("));
    }

    @Test
    void listsAndShowsServices() {
        assertThat(runAtServer("service", "list").out().lines().toList())
                .last()
                .asString()
                .matches("DEFAULT_GROUP +orders +2 +2");
        assertThat(runAtServer("service", "show", "orders").out())
                .contains("10.0.0.1:80", "DEFAULT", "{zone=a}")
                .as("disabled")
                .contains("10.0.0.2:80");
        assertThat(json("service", "show", "orders").get("instances")).contains("10.0.0.1");
    }

    @Test
    void escapesControlCharactersInNamesOfCallers() {
        TextTable table = new TextTable("SERVICE");
        table.row("a\u001b[31m\u009b\u202e");
        StringWriter out = new StringWriter();
        table.print(new PrintWriter(out, true), Language.ENGLISH);
        assertThat(out.toString()).isEqualTo("SERVICE\na\\u001b[31m\\u009b\\u202e\n");
    }

    @Test
    void statusReportsARunningNode() {
        assertThat(runAtServer("status").out())
                .contains("http://" + server + "/nacos", "up", "standalone", "MEMBER", "UP")
                .contains("nobody has logged in yet; pharos user reset nacos");
        assertThat(json("status")).containsEntry("status", "up");
    }

    @Test
    void statusPrintsFindings() {
        assertThat(runAtServer("status").out())
                .contains(
                        "finding: console-port (8080): the console port could not be opened",
                        "remedy:  choose another port",
                        "details: it is taken");
        assertThat(json("status").get("findings"))
                .contains("\"name\":\"console-port\"", ": it is taken\"", "\"since\":\"2");
    }

    @Test
    void exitCodeDistinguishesNegativeAnswersFromFailures() {
        assertThat(runAtServer("config", "get", "none"))
                .isEqualTo(
                        new ProcessResult(
                                1,
                                "",
                                "pharos: there is no configuration public/DEFAULT_GROUP/none\n"));
        assertThat(runAtServer("service", "show", "none").status()).isEqualTo(1);
        ProcessResult none = run("status", "--server", "127.0.0.1:1");
        assertThat(none.status()).isEqualTo(3);
        assertThat(none.err())
                .startsWith("pharos: no node answers at http://127.0.0.1:1/nacos: ")
                .hasLineCount(1);
        ProcessResult wrong = run("confg");
        assertThat(wrong.status()).isEqualTo(2);
        assertThat(wrong.err()).contains("did you mean").contains("config").hasLineCount(1);
    }

    @Test
    void usesOnlyTheNodeOfTheFolder() throws IOException {
        Path data = Files.createTempDirectory(folder, "data");
        String url = "http://" + server + "/nacos";
        for (String command : List.of("status", "service list", "config list", "backup x")) {
            ProcessResult none = run((command + " --data " + data).split(" ", -1));
            assertThat(none)
                    .isEqualTo(
                            new ProcessResult(
                                    3,
                                    "",
                                    "pharos: no node runs on "
                                            + data
                                            + " (start it, or select another node with --server"
                                            + " HOST:PORT or --data DIR)\n"));
        }
        try (DataFolder mine = DataFolder.open(data)) {
            mine.writeAddresses("http 10.255.255.1:1/nacos, grpc 10.255.255.1:2", url);
            assertThat(run("status", "--data", data.toString()).out()).contains(url, "up");
        }
        Files.writeString(data.resolve("pharos.lock"), "pid 1, killed\nasked at " + url + "\n");
        assertThat(run("status", "--data", data.toString()).status()).isEqualTo(3);
        assertThat(run("status", "--server", server, "--data", data.toString()))
                .isEqualTo(
                        new ProcessResult(
                                2, "", "pharos: --server and --data cannot be used together\n"));
    }

    @Test
    void allCommandsHaveHelpExamplesAndCompletion() {
        for (String command :
                List.of(
                        "status",
                        "config",
                        "config get",
                        "config put",
                        "config list",
                        "config history",
                        "config diff",
                        "service",
                        "service list",
                        "service show",
                        "backup",
                        "restore",
                        "settings",
                        "completion")) {
            ProcessResult help = run((command + " --help").split(" ", -1));
            assertThat(help.status()).isZero();
            assertThat(help.out())
                    .contains("Usage: pharos " + command, "Examples:\n  ", "pharos " + command);
            assertThat(help.out().lines()).allMatch(line -> line.length() <= 80);
        }
        assertThat(run("--help").out()).contains("Examples:");
        assertThat(run("--version").out()).startsWith("Pharos 0.");
        assertThat(run("completion").out()).startsWith("#!").contains("history");
        for (String command : List.of("put", "diff")) {
            String script = run("completion").out();
            assertThat(
                            script.substring(
                                    script.indexOf("function _picocli_pharos_config_" + command)))
                    .contains("compgen -f");
        }
    }

    @Test
    void backupErrorNamesTheFolder() {
        String none = folder.resolve("none").toString();
        assertThat(runAtServer("backup", none + "/x").err())
                .isEqualTo(
                        "pharos: cannot write to "
                                + none
                                + " (expected: an existing folder that this user can write to)\n");
        assertThat(runAtServer("backup", folder.toString()).err())
                .isEqualTo(
                        "pharos: "
                                + folder
                                + " is a folder (expected: the name of a file in it)\n");
    }

    private Map<String, String> json(String... words) {
        ProcessResult result =
                runAtServer(
                        Stream.concat(Stream.of(words), Stream.of("--json"))
                                .toArray(String[]::new));
        return Json.parse(result.out()).textMap();
    }

    @Test
    void standaloneNodeCannotFormACluster() {
        ProcessResult form = runAtServer("cluster", "form", "--without", "10.0.0.1:8848");

        assertThat(form.status()).isEqualTo(ExitCodes.FAILED);
        assertThat(form.err()).contains("this node runs standalone; start it in cluster mode");
    }

    @Test
    void tokenPrintsTheSecretAsALineOfSettings() throws IOException {
        Path data = folder.resolve("token").resolve("data");
        Path conf = Files.createDirectories(folder.resolve("token").resolve("conf"));

        ProcessResult fresh = run("cluster", "token", "--data", data.toString());
        assertThat(fresh.out()).matches("pharos\\.cluster\\.secret=[0-9a-f]{48}\n");
        assertThat(fresh.err()).contains("this is a new one");

        Path settings = conf.resolve("application.properties");
        Files.writeString(settings, fresh.out());
        assertThat(run("cluster", "token", "--data", data.toString()))
                .isEqualTo(new ProcessResult(0, fresh.out(), ""));

        Files.writeString(settings, "pharos.cluster.secret=generate");
        assertThat(run("cluster", "token", "--data", data.toString()).err())
                .contains(
                        "cluster-secret does not exist. The node that forms the cluster creates"
                                + " this file");
        Files.createDirectories(data);
        Files.writeString(data.resolve("cluster-secret"), "abc");
        assertThat(run("cluster", "token", "--data", data.toString()))
                .isEqualTo(new ProcessResult(0, "pharos.cluster.secret=abc\n", ""));
    }

    private ProcessResult runAtServer(String... words) {
        return run(Stream.concat(Stream.of(words), Stream.of(asOperator)).toArray(String[]::new));
    }

    private static ProcessResult run(String... words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status =
                CliMain.run(Language.ENGLISH, new PrintWriter(out), new PrintWriter(err), words);
        return new ProcessResult(status, out.toString(), err.toString());
    }

    private String file(String content) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "c", ".txt"), content).toString();
    }
}
