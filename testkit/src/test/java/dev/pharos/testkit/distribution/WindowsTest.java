package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import dev.pharos.testkit.machine.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs the scripts for Windows under Wine, in folders with blanks and parentheses. */
@Tag("all")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class WindowsTest {
    private static final String PHAROS = "bin\\pharos.cmd";
    private static final String STARTUP = "bin\\startup.cmd";
    private static final String SHUTDOWN = "bin\\shutdown.cmd";

    private Wine wine;

    @BeforeAll
    void install() throws Exception {
        wine = Wine.in(Path.of("target", "windows"));
    }

    @AfterAll
    void end() throws Exception {
        if (wine != null) {
            wine.close();
        }
    }

    @Test
    void saysWhyANodeCannotStart() throws Exception {
        Path home = unpack("refused");

        assertThat(wine.cmd(home, Map.of(), STARTUP).text())
                .startsWith("pharos: no JDK 25 or newer found")
                .contains("winget install ");
        ProcessResult noList = wine.cmd(home, STARTUP);
        assertThat(noList.status()).isEqualTo(1);
        assertThat(noList.text()).endsWith("type startup.cmd -m standalone");
        assertThat(home.resolve("logs/start.out")).content().contains(noList.text());
        assertThat(wine.cmd(home, STARTUP, "-x").status()).isEqualTo(2);
        assertThat(wine.cmd(home, PHAROS, "status").status()).isEqualTo(3);
        assertThat(wine.cmd(home, SHUTDOWN).text()).startsWith("no node runs on C:");
    }

    @Test
    void runsCommandsWithoutTheAgentsOfTheNode() throws Exception {
        Path home = unpack("options");
        String kept = "-Djavax.net.ssl.trustStorePassword=\"a! &b\" -Dhttp.nonProxyHosts=a|b";
        Map<String, String> variables =
                Map.of(
                        "JAVA_HOME",
                        "C:\\Java 25 (x64)",
                        "JAVA_TOOL_OPTIONS",
                        "-javaagent:missing.jar " + kept);

        ProcessResult status = wine.cmd(home, variables, PHAROS, "status");
        assertThat(status.status()).as(status.text()).isEqualTo(3);
        assertThat(status.text()).contains(kept.replace('"', '\''));
        Map<String, String> ofNode =
                Map.of(
                        "JAVA_HOME",
                        "C:\\Java 25 (x64)",
                        "JAVA_OPT",
                        "-javaagent:missing.jar -Dserver.port=8123");
        assertThat(wine.cmd(home, ofNode, PHAROS, "settings", "-m", "standalone").text())
                .containsPattern("server.port +8123");
        assertThat(wine.cmd(home, variables, SHUTDOWN).text()).startsWith("no node runs on C:");
    }

    @Test
    void keepsDataThroughAKillAStopAndARestore() throws Exception {
        Path home = unpack("alone");
        int port = FreePorts.forNode();
        Files.writeString(home.resolve("conf/application.properties"), settings(port));
        Files.writeString(home.resolve("app.yaml"), "name: 订单\r\n");
        try (Curl curl = new Curl("127.0.0.1:" + port)) {
            CompletableFuture<ProcessResult> node = start(home, "-m", "standalone");
            awaitWrites(curl, node);
            pharos(home, "config", "put", "app.yaml", "app.yaml", "--group", "g");
            assertThat(wine.cmd(home, PHAROS, "doctor").text())
                    .containsPattern("no findings|disk-");
            assertThat(wine.cmd(home, STARTUP, "-m", "standalone").text())
                    .contains("folder-locked");
            pharos(home, "backup", "before.backup");
            assertThat(curl.publish("g", "app.yaml", "second")).isEqualTo("true");
            kill(home, node);

            node = start(home, "-m", "standalone");
            awaitWrites(curl, node);
            assertThat(pharos(home, "config", "get", "app.yaml", "--group", "g"))
                    .isEqualTo("second");
            stop(home, node);

            pharos(home, "restore", "before.backup", "--force");
            node = start(home, "-m", "standalone");
            awaitWrites(curl, node);
            assertThat(curl.read("g", "app.yaml")).isEqualTo("name: 订单\r\n");
            stop(home, node);
        }
    }

    @Test
    void formsAClusterThatSurvivesAKill() throws Exception {
        int first = FreePorts.forNodes(3);
        List<String> members =
                IntStream.range(first, first + 3).mapToObj(port -> "127.0.0.1:" + port).toList();
        List<Path> homes = new ArrayList<>();
        List<CompletableFuture<ProcessResult>> nodes = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Path home = unpack("member " + i);
            Files.writeString(home.resolve("conf/application.properties"), settings(first + i));
            Files.writeString(home.resolve("conf/cluster.conf"), String.join("\r\n", members));
            homes.add(home);
            nodes.add(start(home));
        }
        try (Curl one = new Curl(members.get(0));
                Curl two = new Curl(members.get(1))) {
            awaitWrites(one, nodes.get(0));
            // Two nodes accept writes before the third has joined, but they cannot survive a kill.
            for (String member : members) {
                try (Curl curl = new Curl(member)) {
                    await().ignoreExceptions().untilAsserted(() -> curl.assertInClusterOf(3));
                }
            }
            await().ignoreExceptions()
                    .untilAsserted(
                            () ->
                                    assertThat(one.publish("g", "app.yaml", "before"))
                                            .isEqualTo("true"));
            kill(homes.get(0), nodes.get(0));
            await().ignoreExceptions()
                    .untilAsserted(
                            () ->
                                    assertThat(two.publish("g", "app.yaml", "after"))
                                            .isEqualTo("true"));

            nodes.set(0, start(homes.get(0)));
            await().ignoreExceptions()
                    .until(() -> one.read("g", "app.yaml"), seen -> seen.equals("after"));
        }
        for (int i = 0; i < 3; i++) {
            stop(homes.get(i), nodes.get(i));
        }
    }

    private Path unpack(String name) throws Exception {
        return UnpackedDistribution.withoutCache(wine.driveC().resolve("Apps (" + name + ")"))
                .folder();
    }

    private static String settings(int port) {
        return "server.address=127.0.0.1\r\nserver.port=" + port + "\r\n";
    }

    private CompletableFuture<ProcessResult> start(Path home, String... flags) {
        String[] words = Stream.concat(Stream.of(STARTUP), Stream.of(flags)).toArray(String[]::new);
        return CompletableFuture.supplyAsync(
                () -> wine.cmd(home, words), Thread::startVirtualThread);
    }

    private static void awaitWrites(Curl curl, CompletableFuture<ProcessResult> node) {
        await().ignoreExceptions()
                .until(
                        () ->
                                node.isDone()
                                        || curl.send("GET", "/actuator/health/durable").statusCode()
                                                == 200);
        assertThat(node).isNotDone();
    }

    private void kill(Path home, CompletableFuture<ProcessResult> node) throws Exception {
        wine.cmd(home, "taskkill", "/f", "/pid", String.valueOf(UnpackedDistribution.pid(home)));
        assertThat(node.join().text()).doesNotContain("stopped");
    }

    private void stop(Path home, CompletableFuture<ProcessResult> node) {
        assertThat(wine.cmd(home, SHUTDOWN).text()).startsWith("stopped: pid ");
        assertThat(node.join().text())
                .contains("ready after ")
                .endsWith("stopped")
                .doesNotContain("ERROR", ", password ");
        assertThat(node.join().status()).isZero();
        assertThat(home.resolve("data/stop")).doesNotExist();
    }

    private String pharos(Path home, String... words) {
        ProcessResult result =
                wine.cmd(
                        home,
                        Stream.concat(Stream.of(PHAROS), Stream.of(words)).toArray(String[]::new));
        assertThat(result.status()).as(result.text()).isZero();
        return result.text();
    }
}
