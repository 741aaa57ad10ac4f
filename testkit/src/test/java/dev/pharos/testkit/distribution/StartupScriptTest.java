package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.folder.DataFolder;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how {@code startup.sh} combines flags, variables and files before it starts a node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StartupScriptTest {
    private static final Map<String, String> NO_VARIABLES = Map.of();

    private UnpackedDistribution distribution = new UnpackedDistribution(Path.of(""));
    private Path home = Path.of("");

    @BeforeAll
    void unpack() throws IOException, InterruptedException {
        distribution = UnpackedDistribution.into(Path.of("target", "startup").toAbsolutePath());
    }

    @BeforeEach
    void settle(@TempDir Path folder) throws IOException {
        home = folder.toRealPath();
    }

    @AfterEach
    void stop() throws Exception {
        distribution.script(NO_VARIABLES, "shutdown.sh", "--home", home.toString());
    }

    @Test
    void writesRefusedFlagsToStartOut() throws Exception {
        for (List<String> words :
                List.of(
                        List.of("--foo", "-m", "standalone"),
                        List.of("-m", "standalone", "-x", "y"),
                        List.of("-m"),
                        List.of("--conf"),
                        List.of("--foreground", "--foo"))) {
            ProcessResult result = start(NO_VARIABLES, words.toArray(String[]::new));
            assertThat(result.status()).as(result.text()).isEqualTo(2);
            assertThat(result.text())
                    .startsWith("pharos: ")
                    .contains("(see --help)")
                    .doesNotContain("\n");
            assertThat(startOut()).endsWith(result.text() + "\n");
        }
    }

    /** With another data folder, shutdown.sh would not find the node. */
    @Test
    void refusesAnotherDataFolder() throws Exception {
        ProcessResult result = start(NO_VARIABLES, "-m", "standalone", "--data=elsewhere");
        assertThat(result.status()).as(result.text()).isEqualTo(2);
        assertThat(result.text()).contains("--data=elsewhere: unknown flag");
    }

    @Test
    void refusesTheFlagsThatOnlyScriptsMayGive() throws Exception {
        for (String flag : List.of("--version", "--report=a", "--script=a", "--first-login=a")) {
            ProcessResult result = start(NO_VARIABLES, "-m", "standalone", flag);
            assertThat(result.status()).as(result.text()).isEqualTo(2);
            assertThat(result.text()).contains(flag + ": unknown flag");
        }
    }

    @Test
    void runsCommandsBesideANodeThatHasOptionsForEveryJvm() throws Exception {
        String jmx =
                "-D#.host=127.0.0.1 -D#.authenticate=false -D#.ssl=false -D#.port="
                                .replace("#", "com.sun.management.jmxremote")
                        + FreePorts.forNode();
        String debugger =
                "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:"
                        + FreePorts.forNode();
        String kept = "-Djavax.net.ssl.trustStorePassword='a  -XX:b *'";
        Map<String, String> variables =
                Map.of(
                        "PHAROS_JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1",
                        "JAVA_TOOL_OPTIONS",
                        jmx + " " + kept,
                        "JDK_JAVA_OPTIONS",
                        "@" + write("options", "# for the node\n" + debugger),
                        "_JAVA_OPTIONS",
                        "-XX:+UseParallelGC");
        ProcessResult started = start(variables, "-m", "standalone");
        assertThat(started.status()).as(started.text()).isZero();

        ProcessResult status =
                distribution.script(
                        variables, "pharos", "status", "--data", home.resolve("data").toString());
        assertThat(status.status()).as(status.text()).isZero();
        assertThat(status.text()).contains(kept);
        ProcessResult settings =
                distribution.script(
                        Map.of("JAVA_OPT", jmx, "MODE", "standalone"),
                        "pharos",
                        "settings",
                        "--home",
                        home.toString());
        assertThat(settings.status()).as(settings.text()).isZero();
    }

    @Test
    void readsTheModeFromTheSettingsFile() throws Exception {
        write("conf/application.properties", "nacos.standalone = true\n");

        assertThat(start(NO_VARIABLES).status()).as("without -m").isZero();
        assertThat(start(NO_VARIABLES).text()).contains("another node is already running from ");
    }

    @Test
    void readsTheModeOfAFileAsANodeReadsIt() throws Exception {
        write(
                "conf/application.properties",
                "\uFEFFnacos.standalone：${ALONE:on}\nnacos.functionMode=config\n");

        ProcessResult result = start(NO_VARIABLES);

        assertThat(result.status()).as(result.text()).isZero();
        assertThat(result.text()).contains("function mode config has no effect");
        ProcessResult settings =
                distribution.script(NO_VARIABLES, "pharos", "settings", "--home", home.toString());
        assertThat(settings.text()).containsPattern("nacos.standalone +true +in .* line 1\n");
    }

    @Test
    void appliesTheLastSourceOfTheMode() throws Exception {
        write("conf/application.properties", "nacos.standalone=true\n");
        Path other = write("other.properties", "nacos.standalone=maybe\n");
        String cluster = "pharos: the mode is cluster";

        assertThat(start(Map.of("MODE", "cluster")).text()).startsWith(cluster);
        assertThat(start(Map.of("JAVA_OPT", "-Dnacos.standalone=false")).text())
                .startsWith(cluster);
        assertThat(start(NO_VARIABLES, "--set", "nacos.standalone=false").text())
                .startsWith(cluster);
        assertThat(start(NO_VARIABLES, "-m", "cluster").text()).startsWith(cluster);
        assertThat(start(NO_VARIABLES, "--conf", other.toString()).text())
                .isEqualTo(
                        "pharos: nacos.standalone: maybe (expected: true or false; set in "
                                + other
                                + " line 1)");
        ProcessResult result = start(Map.of("MODE", "cluster"), "--set", "nacos.standalone=true");
        assertThat(result.status()).as(result.text()).isZero();
    }

    @Test
    void resolvesTheSettingsFileInTheCurrentFolder() throws Exception {
        write("elsewhere/my.properties", "nacos.standalone=true\nserver.servlet.contextPath=/my\n");

        ProcessResult result =
                UnpackedDistribution.run(
                        home.resolve("elsewhere"),
                        NO_VARIABLES,
                        "sh",
                        distribution.folder().resolve("bin/startup.sh").toString(),
                        "--home",
                        home.toString(),
                        "--conf",
                        "my.properties",
                        "--port",
                        String.valueOf(FreePorts.forNode()));

        assertThat(result.status()).as(result.text()).isZero();
        assertThat(result.text()).contains("/my");
    }

    /**
     * The maximum heap follows the machine: a quarter of its memory, or the initial heap if that is
     * more.
     */
    @Test
    void startsWithTheConfiguredHeapOrASmallHeap() throws Exception {
        ProcessResult result = start(Map.of("JVM_XMS", "300m"), "-m", "standalone");

        assertThat(result.status()).as(result.text()).isZero();
        assertThat(commandLine())
                .contains("-XX:InitialHeapSize=300m", "-Xms300m", "-XX:+UseG1GC")
                .doesNotContain("-Xmx", "-XX:InitialHeapSize=64m");

        distribution.script(Map.of(), "shutdown.sh", "--home", home.toString());
        assertThat(start(Map.of(), "-m", "standalone").status()).isZero();
        assertThat(commandLine())
                .containsSubsequence("-XX:InitialHeapSize=256m", "-XX:InitialHeapSize=64m")
                .contains("-XX:+UseG1GC")
                .doesNotContain("-Xmx");
    }

    @Test
    void startsWithRoomForItsSnapshot() throws Exception {
        assertThat(start(Map.of(), "-m", "standalone").status()).isZero();
        Path data = home.resolve("data");
        URI node = URI.create(DataFolder.runningNodeUrl(data).orElseThrow());
        try (Curl curl = new Curl("127.0.0.1:" + node.getPort())) {
            for (String name : List.of("a", "b", "c")) {
                assertThat(curl.publishAsForm("g", name, "x".repeat(1 << 20))).isTrue();
            }
            String token = DataFolder.operatorToken(data).orElseThrow();
            curl.ask("POST", "/v1/core/ops/raft", "command", "doSnapshot", "accessToken", token);
        }
        distribution.script(Map.of(), "shutdown.sh", "--home", home.toString());

        assertThat(start(Map.of(), "-m", "standalone").status()).isZero();
        assertThat(commandLine()).contains("-XX:InitialHeapSize=76m");
    }

    @ParameterizedTest
    @CsvSource({"JAVA_TOOL_OPTIONS, -Xmx128m", "PHAROS_JAVA_OPTS, -XX:MaxHeapSize=128m"})
    void startsWithASmallMaximumHeapInAnyForm(String variable, String option) throws Exception {
        ProcessResult started = start(Map.of(variable, option), "-m", "standalone");

        assertThat(started.status()).as(started.text()).isZero();
        assertThat(commandLine()).doesNotContain("-XX:InitialHeapSize");
    }

    @Test
    void keepsTheConfiguredYoungGenerationInASmallHeap() throws Exception {
        ProcessResult result =
                start(Map.of("JVM_XMX", "256m", "JVM_XMN", "64m"), "-m", "standalone");

        assertThat(result.status()).as(result.text()).isZero();
        assertThat(commandLine()).contains("-Xmn64m", "-Xmx256m").doesNotContain("NewSize");
    }

    @Test
    void skipsAnOldJavaWithAWarning() throws Exception {
        Path old = home.resolve("jdk17");
        write("jdk17/release", "JAVA_VERSION=\"17.0.9\"\n");
        assertThat(write("jdk17/bin/java", "").toFile().setExecutable(true)).isTrue();
        String java = System.getProperty("java.home");
        Map<String, String> variables =
                Map.of(
                        "PHAROS_JAVA_HOME",
                        "",
                        "JAVA_HOME",
                        old.toString(),
                        "PATH",
                        java + "/bin:" + System.getenv("PATH"));

        ProcessResult result = start(variables, "-m", "standalone");

        assertThat(result.status()).as(result.text()).isZero();
        assertThat(result.text())
                .contains(
                        "JAVA_HOME is "
                                + old
                                + " (expected: the folder of a JDK 25 or newer): this node runs"
                                + " on the Java in ")
                .containsOnlyOnce("JAVA_HOME");
        assertThat(startOut()).startsWith("JAVA_HOME is " + old);
    }

    @Test
    void warnsOfUnknownForeignKeys() throws Exception {
        ProcessResult result = start(NO_VARIABLES, "-m", "standalone", "-Dfoo.bar=2");

        assertThat(result.status()).as(result.text()).isZero();
        assertThat(result.text()).contains("have no effect in Pharos: foo.bar");
    }

    @Test
    void warnsOfAnAddressThatCannotBeResolved() throws Exception {
        String key = "nacos.inetutils.ip-address";
        ProcessResult result = start(NO_VARIABLES, "-m", "standalone", "--set", key + "=x.invalid");

        assertThat(result.status()).as(result.text()).isZero();
        Awaitility.await()
                .untilAsserted(
                        () ->
                                assertThat(startOut())
                                        .contains("WARN", key + ": x.invalid cannot be resolved"));
    }

    @Test
    void refusesAPlaceholderWithoutAValue() throws Exception {
        Path file = write("conf/application.properties", "server.servlet.contextPath=${NOT_SET}\n");

        ProcessResult result = start(NO_VARIABLES, "-m", "standalone");

        assertThat(result.status()).as(result.text()).isEqualTo(1);
        assertThat(result.text())
                .startsWith("pharos: server.servlet.contextPath: ${NOT_SET} (expected: NOT_SET set")
                .endsWith("; set in " + file + " line 1)")
                .doesNotContain("\n");
    }

    private ProcessResult start(Map<String, String> variables, String... flags)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("startup.sh", "--home", home.toString()));
        words.add("--port=" + FreePorts.forNode());
        words.addAll(List.of(flags));
        return distribution.script(variables, words.toArray(String[]::new));
    }

    private String startOut() throws IOException {
        return Files.readString(home.resolve("logs/start.out"));
    }

    private String commandLine() throws IOException {
        String pid = String.valueOf(UnpackedDistribution.pid(home));
        return Files.readString(Path.of("/proc", pid, "cmdline")).replace('\0', ' ');
    }

    private Path write(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
