package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.TestHttp;
import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts and stops the unpacked distribution, successfully and not, in a folder with spaces in its
 * name.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DistributionTest {
    private static final Map<String, String> NO_VARIABLES = Map.of();

    /** Link to another document of the distribution. */
    private static final Pattern LINK = Pattern.compile("\\]\\(([\\w/.-]+\\.md)");

    /** Offset of a byte in the first record of a segment. */
    private static final int FIRST_RECORD = 64;

    /** Beginning of the line that a terminal shows at the first start. */
    private static final String PASSWORD = "administrator: user nacos, password ";

    private UnpackedDistribution distribution = new UnpackedDistribution(Path.of(""));

    @BeforeAll
    void unpack() throws IOException, InterruptedException {
        distribution =
                UnpackedDistribution.into(Path.of("target", "dist ribution").toAbsolutePath());
    }

    @Test
    void startsOneNodeForEachFolderAndStopsIt() throws Exception {
        String port = String.valueOf(FreePorts.forNode());
        Path bin = distribution.folder().resolve("bin");
        Path link = distribution.folder().resolveSibling("link");
        Files.createSymbolicLink(link, bin.resolve("startup.sh"));
        try {
            ProcessResult first = start(NO_VARIABLES, "-m", "standalone", "--port", port);
            assertThat(first.status()).as(first.text()).isZero();
            assertThat(first.text()).contains("ready after ", ":" + port + "/nacos");
            assertThat(first.text())
                    .as("at the first start, with the output in a file")
                    .contains("administrator: user nacos; run pharos user reset nacos ");
            assertThat(distribution.folder().resolve("logs/start.out"))
                    .content()
                    .contains("ready after ")
                    .doesNotContain(PASSWORD);
            assertThat(readiness(port)).isEqualTo(200);
            assertThat(distribution.folder().resolve("data/pharos.lock")).exists();

            ProcessResult second =
                    UnpackedDistribution.run(
                            Path.of("/"), NO_VARIABLES, link.toString(), "-m", "standalone");
            long pid = UnpackedDistribution.pid(distribution.folder());
            assertThat(second.status()).isEqualTo(1);
            assertThat(second.text())
                    .startsWith("pharos: another node is already running from ")
                    .contains("pid " + pid + ", http ", "(folder-locked; ")
                    .contains(":" + port + "/nacos, grpc ")
                    .doesNotContain("\n");
            ProcessResult third = distribution.script(NO_VARIABLES, "startup.sh");
            assertThat(third.text()).as("for any mode").isEqualTo(second.text());
            assertThat(distribution.folder().resolve("logs/start.out"))
                    .as("only the output of the running node")
                    .content()
                    .doesNotContain("pharos: ");
            assertThat(ProcessHandle.of(pid)).isPresent();

            ProcessResult stop = distribution.script(NO_VARIABLES, "shutdown.sh");
            assertThat(stop.status()).isZero();
            assertThat(stop.text()).startsWith("stopped: pid " + pid);
            assertThatThrownBy(() -> readiness(port)).isInstanceOf(ConnectException.class);
        } finally {
            distribution.script(NO_VARIABLES, "shutdown.sh");
        }
        assertThat(distribution.script(NO_VARIABLES, "shutdown.sh").text())
                .startsWith("no node runs on ");
    }

    @Test
    void runsSeveralNodesWithTheirOwnHomeFolders(@TempDir Path one, @TempDir Path other)
            throws Exception {
        String home = "-Dnacos.home=" + one;
        Map<String, String> variables =
                Map.of("MODE", "standalone", "JAVA_OPT", "-Xmx100m " + home + " -Dlarge=2g");
        String port = String.valueOf(FreePorts.forNode());
        try {
            String script = distribution.folder().resolve("bin/startup.sh").toString();
            String piped = "\"$0\" \"$@\" | cat";
            ProcessResult result =
                    UnpackedDistribution.run(
                            Path.of("/"), variables, "sh", "-c", piped, script, "--port", port);
            assertThat(result.text()).contains(PASSWORD);
            assertThat(one.resolve("data/pharos.lock")).exists();
            long pid = UnpackedDistribution.pid(one);
            // ProcessHandle does not return arguments that are longer than a page of memory.
            assertThat(Files.readString(Path.of("/proc", String.valueOf(pid), "cmdline")))
                    .as("only a heap setting changes the collector")
                    .contains("-XX:+UseSerialGC");

            ProcessResult stop =
                    distribution.script(NO_VARIABLES, "shutdown.sh", "--home", other.toString());
            assertThat(stop.text()).startsWith("no node runs on ");
            assertThat(ProcessHandle.of(pid)).isPresent();
        } finally {
            ProcessResult stop = distribution.script(Map.of("JAVA_OPT", home), "shutdown.sh");
            assertThat(stop.text()).startsWith("stopped: pid ");
        }
    }

    @Test
    void keepsChineseArgumentsIfTheLocaleIsNotInstalled() throws Exception {
        String pharos = distribution.folder().resolve("bin/pharos").toString();
        // The shell creates the bytes of 订单, so the locale of this JVM cannot change them.
        String command = "\"$0\" config \"$(printf '\\350\\256\\242\\345\\215\\225')\"";
        ProcessResult result =
                UnpackedDistribution.run(
                        Path.of("/"), Map.of("LC_ALL", "zh_XX.UTF-8"), "sh", "-c", command, pharos);
        assertThat(result.text()).contains("订单");
    }

    @Test
    void explainsAMissingMode(@TempDir Path home) throws Exception {
        refused(
                home,
                NO_VARIABLES,
                "the mode is cluster",
                "cluster.conf",
                "sh '" + distribution.folder().resolve("bin/startup.sh") + "' -m standalone");
    }

    @Test
    void namesTheInvalidLineOfTheNodeList(@TempDir Path home) throws Exception {
        Files.createDirectories(home.resolve("conf"));
        Files.writeString(home.resolve("conf/cluster.conf"), "10.0.0.1:8848\n10.0.0.2:x\n");

        refused(home, NO_VARIABLES, "cluster.conf line 2: 10.0.0.2:x (expected: ");
    }

    @Test
    void namesATakenPortWithItsSetting(@TempDir Path home) throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            Map<String, String> variables =
                    Map.of("SERVER_PORT", String.valueOf(port), "SERVER_ADDRESS", "127.0.0.1");

            refused(home, standalone(variables), "port " + port + " is taken", "server.port");
        }
    }

    @Test
    void suggestsTheRightKeyForAnUnknownOne(@TempDir Path home) throws Exception {
        Files.createDirectories(home.resolve("conf"));
        Files.writeString(
                home.resolve("conf/application.properties"), "pharos.htp.idle-timeout=3s\n");

        refused(
                home,
                standalone(NO_VARIABLES),
                "pharos.htp.idle-timeout: unknown setting, in " + home,
                "did you mean pharos.http.idle-timeout?");
    }

    @Test
    void warnsOfSettingsWithoutEffect(@TempDir Path home) throws Exception {
        Files.createDirectories(home.resolve("conf"));
        Files.writeString(home.resolve("conf/cluster.conf"), "# ours\n10.0.0.1:8848\n");
        Files.createDirectories(home.resolve("init.d"));
        Files.writeString(
                home.resolve("init.d/custom.properties"),
                "server.servlet.contextPath=/custom\nserver.address=127.0.0.1\n");
        Map<String, String> variables =
                standalone(
                        Map.of(
                                "SERVER_PORT", String.valueOf(FreePorts.forNode()),
                                "FUNCTION_MODE", "naming",
                                "PHAROS_COLOUR", "blue"));
        ProcessResult result = start(variables, "--home", home.toString());
        distribution.script(NO_VARIABLES, "shutdown.sh", "--home", home.toString());

        assertThat(result.status()).as(result.text()).isZero();
        assertThat(result.text().lines().filter(line -> line.contains("WARN")))
                .hasSize(3)
                .anyMatch(line -> line.contains("function mode naming has no effect"))
                .anyMatch(line -> line.contains("PHAROS_COLOUR: unknown variable"))
                .anyMatch(line -> line.contains("cluster.conf lists nodes but is ignored"));
        assertThat(result.text()).contains("/custom");

        refused(
                home,
                standalone(Map.of("PHAROS_REGISTRY_SWEP", "1s")),
                "PHAROS_REGISTRY_EXPIRY_CHECK_INTERVAL?");
        refused(
                home,
                standalone(Map.of("FUNCTION_MODE", "foo")),
                "function mode foo is not valid (expected: ");
    }

    @Test
    void containsTheDocumentsAndThoseTheyLinkTo() throws IOException {
        Path folder = distribution.folder();
        assertThat(folder.resolve("README.md"))
                .content()
                .contains("sh bin/startup.sh -m standalone");
        assertThat(folder.resolve("docs/reference/settings.md")).content().startsWith("# Settings");
        assertThat(folder.resolve("docs/reference/endpoints.md")).isNotEmptyFile();
        assertThat(folder.resolve("deploy/pharos.service")).isNotEmptyFile();
        try (Stream<Path> documents = Files.walk(folder.resolve("docs"))) {
            for (Path document :
                    documents.filter(file -> file.toString().endsWith(".md")).toList()) {
                LINK.matcher(Files.readString(document))
                        .results()
                        .forEach(
                                link ->
                                        assertThat(document.resolveSibling(link.group(1)))
                                                .as("link in " + document)
                                                .exists());
            }
        }
    }

    @Test
    void namesADataFolderThatCannotBeWritten(@TempDir Path home) throws Exception {
        Files.writeString(home.resolve("data"), "a file\n");

        refused(
                home,
                standalone(NO_VARIABLES),
                "the folder " + home.resolve("data") + " cannot be written",
                "--home");
    }

    @Test
    void reportsAFullDisk(@TempDir Path home) throws Exception {
        String full = "(trap '' XFSZ; ulimit -f 0; sh startup.sh -m standalone --home \"$0\")";
        ProcessResult result =
                UnpackedDistribution.run(
                        distribution.folder().resolve("bin"),
                        NO_VARIABLES,
                        "sh",
                        "-c",
                        "{ " + full + "; echo status $?; } 2>&1 | cat",
                        home.toString());

        assertThat(result.text())
                .startsWith("pharos: nothing can be written in " + home.toRealPath() + "/logs: ")
                .contains("the disk is full (disk-full; remedy: free space", "; df ")
                .endsWith("\nstatus 1")
                .hasLineCount(2);
    }

    @Test
    void reportsADamagedLogWithPlaceAndRemedy(@TempDir Path home) throws Exception {
        String port = String.valueOf(FreePorts.forNode());
        Map<String, String> variables = standalone(Map.of("SERVER_PORT", port));
        try {
            assertThat(start(variables, "--home", home.toString()).status()).isZero();
            for (int i = 0; i < 10; i++) {
                Curl curl = Curl.withoutKeepAlive("127.0.0.1:" + port);
                assertThat(curl.tryPublish("g", "k" + i, "x").body()).isEqualTo("true");
            }
        } finally {
            distribution.script(NO_VARIABLES, "shutdown.sh", "--home", home.toString());
        }
        Path segment = home.resolve("data/raft/log/000000001-000000000000000001.log");
        byte[] bytes = Files.readAllBytes(segment);
        bytes[FIRST_RECORD] ^= 1;
        Files.write(segment, bytes);

        refused(
                home,
                variables,
                segment + " is damaged at byte ",
                "cannot be read, although later data is readable (record ",
                "restore the whole data folder from a backup");
    }

    @Test
    void reportsTooLittleMemoryWithItsVariable(@TempDir Path home) throws Exception {
        refused(
                home,
                standalone(Map.of("JVM_XMX", "20m")),
                "too little memory: the maximum heap is",
                "JVM_XMX");
    }

    @Test
    void reportsInvalidJvmFlagsInOneLine(@TempDir Path home) throws Exception {
        Map<String, String> variables = Map.of("JAVA_OPT", "-XX:+UseConcMarkSweepGC");

        refused(
                home,
                standalone(variables),
                "does not start: Unrecognized VM option 'UseConcMarkSweepGC'",
                "JAVA_OPT");
    }

    @Test
    void reportsAnOldJava(@TempDir Path home, @TempDir Path old) throws Exception {
        Files.createDirectories(old.resolve("bin"));
        Files.createFile(old.resolve("bin/java")).toFile().setExecutable(true);
        Files.writeString(old.resolve("release"), "JAVA_VERSION=\"17.0.9\"\n");

        refused(
                home,
                standalone(Map.of("PHAROS_JAVA_HOME", old.toString())),
                "PHAROS_JAVA_HOME is " + old,
                "a JDK 25 or newer");
    }

    /** Checks for a message of one line, exit status 1, and the same line in start.out. */
    private void refused(Path home, Map<String, String> variables, String... parts)
            throws Exception {
        ProcessResult result = start(variables, "--home", home.toString());

        assertThat(result.status()).as(result.text()).isEqualTo(1);
        assertThat(result.text()).startsWith("pharos: ").contains(parts).doesNotContain("\n");
        Path startOut = home.resolve("logs/start.out");
        assertThat(startOut).content().contains(result.text());
    }

    private ProcessResult start(Map<String, String> variables, String... flags)
            throws IOException, InterruptedException {
        String[] words = new String[flags.length + 1];
        words[0] = "startup.sh";
        System.arraycopy(flags, 0, words, 1, flags.length);
        return distribution.script(variables, words);
    }

    private static Map<String, String> standalone(Map<String, String> others) {
        Map<String, String> variables = new TreeMap<>(others);
        variables.put("MODE", "standalone");
        return variables;
    }

    private static int readiness(String port) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + port + "/nacos/v1/console/health/readiness");

        return TestHttp.sendOnce(HttpRequest.newBuilder(uri)).statusCode();
    }
}
