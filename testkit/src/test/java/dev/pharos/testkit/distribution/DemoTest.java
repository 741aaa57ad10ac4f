package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.folder.DataFolder;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.JvmFlags;
import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the demo, and the commands and keys that it tells its user to try. */
final class DemoTest {
    private static final Pattern LOGIN = Pattern.compile("login +user nacos, password (\\S+)");
    private static final Pattern DATABASE_CLIENT = Pattern.compile("(?m)^  database +(.+)");
    private static final Pattern TO_TRY =
            Pattern.compile("second terminal.*?:\\n  cd (\\S+)\\n(.*?)\\n\\n", Pattern.DOTALL);

    /** The expected output of a command, by words in its line. */
    private static final Map<String, String> ANSWERS =
            Map.of(
                    "ns/instance",
                    "ok",
                    "cs/configs",
                    "true",
                    "pharos status",
                    "LEADER",
                    "config get",
                    "world");

    @TempDir private Path temp;

    @Test
    @Tag("all")
    void tellsTheStoryOfThreeNodesWithMysql() throws Exception {
        Tools.require("mariadbd");
        tellsTheStory("--mysql");
    }

    @Test
    @Tag("all")
    void tellsTheStoryOfThreeNodesWithPostgresql() throws Exception {
        Tools.require("psql");
        tellsTheStory("--postgresql");
    }

    @Test
    void refusesTwoDatabases() throws Exception {
        ProcessResult result =
                Programs.run(Map.of(), "sh", "bin/demo.sh", "--mysql", "--postgresql");

        assertThat(result.status()).isEqualTo(2);
        assertThat(result.text()).contains("either --mysql or --postgresql");
    }

    @Test
    @Tag("all")
    void tellsTheStoryOfThreeNodesWithDataFolders() throws Exception {
        tellsTheStory();
    }

    /**
     * Proves that the consumers notice what the registry does while the providers are cut off. The
     * key for the cut is pressed before the shop has opened.
     */
    @Test
    @Tag("all")
    void failsCallsWithoutTheProtection() throws Exception {
        int port = FreePorts.forNodes(3);
        Path output = temp.resolve("output");
        Process demo = start(port, output, "--no-protection");
        try {
            demo.outputWriter().append('c').flush();
            awaitStart(demo, output);

            press(demo, output, "", "providers cut off . calls: [1-9]\\d* ok, 0 failed");
            press(demo, output, "", "8 cut off, 0 kept . calls: \\d+ ok, [1-9]\\d* failed");

            String succeeded = press(demo, output, "", "calls: \\d+ ok");
            press(demo, output, "r", "3/3 nodes . (?!" + succeeded + ")calls");
        } finally {
            demo.destroy();
            demo.waitFor();
        }
    }

    /** Returns what the demo has printed at its start. */
    private static String awaitStart(Process demo, Path output) {
        return await().until(
                        () -> Files.readString(output),
                        seen -> !demo.isAlive() || seen.contains("Ctrl-C ends"));
    }

    private void tellsTheStory(String... flags) throws Exception {
        Tools.require("curl");
        int port = FreePorts.forNodes(4); // the fourth is for the database
        Path output = temp.resolve("output");
        Process demo = start(port, output, flags);
        try (Curl last = new Curl("127.0.0.1:" + (port + 2))) {
            String shown = awaitStart(demo, output);
            Matcher login = LOGIN.matcher(shown);
            Matcher toTry = TO_TRY.matcher(shown);
            assertThat(login.find() && toTry.find()).as(shown).isTrue();

            assertThat(
                            last.ask(
                                    "POST",
                                    "/v1/auth/login",
                                    "username",
                                    "nacos",
                                    "password",
                                    login.group(1)))
                    .contains("accessToken");

            Path scratch = Path.of(toTry.group(1));
            Path data = scratch.resolve(port + 2 + "/data");
            await().ignoreExceptions().untilAsserted(() -> expectShop(last, data));
            if (flags.length > 0) {
                assertThat(query(shown, "SELECT data_id FROM config_info")).contains("orders.yaml");
            } else {
                assertThat(scratch.resolve(port + "/data/database-id")).doesNotExist();
            }
            follow(scratch, toTry.group(2).lines().toList());
            // The providers stay cut off until the nodes have noticed it.
            press(demo, output, "", "calls: [1-9]");
            press(demo, output, "c", "providers cut off");
            press(demo, output, "", "8 cut off, 8 kept");
            await().until(
                            () -> last.ask("GET", "/actuator/health"),
                            seen -> seen.contains("unconfirmed"));
            String calls = press(demo, output, "", "calls: \\d+ ok");
            assertThat(press(demo, output, "", "8 kept . (?!" + calls + ")calls.*failed"))
                    .endsWith(" 0 failed");
            press(demo, output, "r", "3/3 nodes . calls");
            await().until(
                            () -> last.ask("GET", "/actuator/health"),
                            seen -> !seen.contains("unconfirmed"));
            press(demo, output, "kk", "stays a candidate: .*unreachable");
            press(demo, output, "k", "no leader to kill");
            press(demo, output, "r", "1/3 nodes . 2 starting");
            assertThat(press(demo, output, "", "leader \\d+, term \\d+ . 3/3 nodes .*failed"))
                    .endsWith(" 0 failed");
            demo.getOutputStream().close();
            await().ignoreExceptions()
                    .until(
                            () -> last.send("GET", "/actuator/health/durable").statusCode(),
                            seen -> seen == 200);
            await().ignoreExceptions().untilAsserted(() -> expectShop(last, data));

            assertThat(last.read("demo", "hello")).contains("world");
            assertThat(demo.isAlive()).as("the demo outlives its input").isTrue();

            List<ProcessHandle> started = new ArrayList<>(demo.descendants().toList());
            for (int running : List.of(port, port + 1, port + 2)) {
                started.add(
                        ProcessHandle.of(UnpackedDistribution.pid(scratch.resolve("" + running)))
                                .orElseThrow());
            }
            demo.destroy();
            assertThat(demo.waitFor()).isZero();
            assertThat(scratch).doesNotExist();
            assertThat(temp.resolve("real")).doesNotExist();
            await().untilAsserted(() -> assertThat(started).noneMatch(ProcessHandle::isAlive));
        } finally {
            demo.destroy();
            demo.waitFor();
        }
    }

    /** Sends keys, and returns the first new output that matches. Enter prints the status line. */
    private static String press(Process demo, Path output, String keys, String expected)
            throws Exception {
        int before = Files.readString(output).length();
        Pattern pattern = Pattern.compile(expected);
        demo.outputWriter().write(keys);
        Callable<String> printed =
                () -> {
                    demo.outputWriter().append('\n').flush();
                    return Files.readString(output).substring(before);
                };
        String text =
                await().pollInterval(Duration.ofMillis(500)).until(printed, pattern.asPredicate());
        return pattern.matcher(text).results().findFirst().orElseThrow().group();
    }

    /** Runs a query with the database client that the demo has shown. */
    private static String query(String shown, String sql) throws Exception {
        Matcher client = DATABASE_CLIENT.matcher(shown);
        assertThat(client.find()).as(shown).isTrue();
        return Programs.output(Map.of(), "sh", "-c", "echo '" + sql + "' | " + client.group(1));
    }

    private static void expectShop(Curl node, Path data) throws IOException {
        // Each start of the node creates a new token.
        String token = DataFolder.operatorToken(data).orElseThrow();
        assertThat(node.healthyInstances("orders").split("\"port\":", -1)).hasSize(3);
        assertThat(node.read("DEFAULT_GROUP", "orders.yaml")).contains("timeout: 5s");
        BiFunction<String, String, String> ask =
                (path, namespace) ->
                        node.ask(
                                "GET",
                                "/v3/console" + path,
                                "accessToken",
                                token,
                                "namespaceId",
                                namespace);
        assertThat(ask.apply("/ops/request/list", "prod")).contains("OPEN");
        assertThat(ask.apply("/ops/config/grays", "public")).contains("storefront.yaml");
        assertThat(ask.apply("/ai/mcp/list", "public")).contains("shop-tools");
        assertThat(ask.apply("/ai/skills/list", "public")).contains("refunds");
        // The map has each caller once, although a consumer has two connections.
        assertThat(
                        node.ask(
                                "GET",
                                "/v3/console/ops/service/dependencies",
                                "accessToken",
                                token,
                                "serviceName",
                                "orders"))
                .containsOnlyOnce("\"name\":\"storefront\"")
                .contains("payments");
        // One node knows the holder, and perhaps another node knows the time.
        assertThat(node.ask("GET", "/v3/console/ops/lock/list", "accessToken", token))
                .contains("stock-count", "\"app\":\"inventory\"", "remainingMillis");
    }

    private static void follow(Path scratch, List<String> commands) throws Exception {
        for (String command : commands) {
            Callable<ProcessResult> typed =
                    () -> UnpackedDistribution.run(scratch, Map.of(), "sh", "-c", command);
            Optional<String> expected =
                    ANSWERS.keySet().stream()
                            .filter(command::contains)
                            .findFirst()
                            .map(ANSWERS::get);
            if (expected.isPresent()) { // elections take a moment
                await().until(typed, result -> result.text().contains(expected.get()));
            } else {
                ProcessResult result = typed.call();
                assertThat(result.status()).as(command + "\n" + result.text()).isZero();
            }
        }
    }

    private Process start(int port, Path output, String... flags) throws Exception {
        Path home =
                UnpackedDistribution.into(
                                Path.of("target", "demo" + String.join("", flags)).toAbsolutePath())
                        .folder();
        List<String> command =
                new ArrayList<>(List.of("sh", home + "/bin/demo.sh", "--port=" + port));
        command.addAll(List.of(flags));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("PHAROS_JAVA_HOME", System.getProperty("java.home"));

        builder.environment().put("TMPDIR", temp.toString());
        // The demo must heed neither the list nor the home of a real node.
        builder.environment().put("NACOS_SERVERS", "127.0.0.1:1");
        builder.environment()
                .put(
                        "PHAROS_JAVA_OPTS",
                        JvmFlags.shortLived() + " -Dnacos.home=" + temp.resolve("real"));
        return builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    }
}
