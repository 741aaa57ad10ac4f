package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.Signals;
import dev.pharos.testkit.remedy.RunsRemedy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Starts nodes under tight process limits, and checks what a crashed node leaves. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProcessLimitsTest {
    private UnpackedDistribution distribution = new UnpackedDistribution(Path.of(""));

    @BeforeAll
    void unpack() throws IOException, InterruptedException {
        distribution =
                UnpackedDistribution.withoutCache(Path.of("target", "limits").toAbsolutePath());
    }

    @Test
    void reportsTooLittleAddressSpaceWithItsRemedy(@TempDir Path home) throws Exception {
        refused(
                limited("ulimit -v 1000000", Map.of(), home),
                home,
                "too little memory: ulimit -v limits a process to 976 MB of address space",
                "(too-little-memory; ",
                "ulimit -v unlimited");
    }

    @Test
    void reportsAHeapThatCannotBeReserved(@TempDir Path home) throws Exception {
        Map<String, String> large = Map.of("JVM_XMX", "4g");

        refused(
                limited("ulimit -v 3000000", large, home),
                home,
                "too little memory for the Java in ",
                "Could not reserve enough space",
                "(too-little-memory; ",
                "lower JVM_XMX");
    }

    @Test
    void leavesAddressSpaceBesideTheHeap(@TempDir Path home) throws Exception {
        ProcessResult result = limited("ulimit -v 3500000", Map.of(), home);
        distribution.script(Map.of(), "shutdown.sh", "--home", home.toString());

        assertThat(result.status()).as(result.text()).isZero();
    }

    @Test
    void refusesTooFewOpenFilesAndWarnsOfFew(@TempDir Path home) throws Exception {
        refused(
                limited("ulimit -n 100", Map.of(), home),
                home,
                "ulimit -n limits a process to 100 open files",
                "(too-few-open-files; ",
                "ulimit -n 65536");

        ProcessResult few = limited("ulimit -n 600", Map.of(), home);
        distribution.script(Map.of(), "shutdown.sh", "--home", home.toString());
        assertThat(few.status()).as(few.text()).isZero();
        assertThat(few.text()).contains("this process can open only 600 files and connections");
    }

    @Test
    @Tag("all")
    @RunsRemedy(FindingKind.FEW_OPEN_FILES)
    void startsWithoutAFindingAfterTheRemediesForLimits(@TempDir Path home) throws Exception {
        String few = limited("ulimit -n 600", Map.of(), home).text();
        distribution.script(Map.of(), "shutdown.sh", "--home", home.toString());
        assertThat(few).contains("too-few-open-files", "`ulimit ");
        String printed = few.replaceFirst("(?s).*`(ulimit [^`]*)`.*", "$1");

        // A process cannot raise its hard limits without a privilege that containers often lack.
        String limits =
                "ulimit -S -v 1000000 && ulimit -v unlimited && { "
                        + printed
                        + " || ulimit -n 4096; }";
        ProcessResult result = limited(limits, Map.of(), home);
        distribution.script(Map.of(), "shutdown.sh", "--home", home.toString());

        assertThat(result.status()).as(result.text()).isZero();
        assertThat(result.text()).doesNotContain("too-little-memory", "too-few-open-files");
    }

    @Test
    void writesTheReasonOfAFailedForegroundStartToItsFile(@TempDir Path home) throws Exception {
        Map<String, String> causes =
                Map.of(
                        "SERVER_PORT=70000", "SERVER_PORT: 70000",
                        "JVM_XMX=20m", "too little memory: the maximum heap",
                        "JAVA_OPT=-XX:+UseNoGC", "Unrecognized VM option 'UseNoGC'");
        for (var cause : causes.entrySet()) {
            String[] variable = cause.getKey().split("=", 2);
            Map<String, String> variables = Map.of("MODE", "standalone", variable[0], variable[1]);
            String[] words = {"startup.sh", "--foreground", "--home", home.toString()};

            refused(distribution.script(variables, words), home, cause.getValue());
        }
    }

    @Test
    void writesCrashReportsToTheLogFolder(@TempDir Path home) throws Exception {
        assertThat(limited("ulimit -c 0", Map.of(), home).status()).isZero();
        long pid = UnpackedDistribution.pid(home);

        Signals.send("-SEGV", pid);

        Path report = home.resolve("logs/hs_err_pid" + pid + ".log");
        Awaitility.await().until(() -> ProcessHandle.of(pid), seen -> seen.isEmpty());
        assertThat(report).isNotEmptyFile();
        assertThat(home).isDirectoryNotContaining("glob:**.log");
    }

    /** Checks for a message of one line, exit status 1, and the same line in start.out. */
    private static void refused(ProcessResult result, Path home, String... parts) {
        assertThat(result.status()).as(result.text()).isEqualTo(1);
        assertThat(result.text()).startsWith("pharos: ").contains(parts).doesNotContain("\n");
        assertThat(home.resolve("logs/start.out")).content().contains(result.text());
    }

    /** Starts a node in this home folder, from a shell that has set a limit for itself. */
    private ProcessResult limited(String limit, Map<String, String> others, Path home)
            throws Exception {
        Map<String, String> variables = new TreeMap<>(others);
        variables.put("MODE", "standalone");
        variables.put("SERVER_PORT", String.valueOf(FreePorts.forNode()));
        variables.put("NODE_HOME", home.toString());
        String typed = limit + " && exec sh startup.sh --home \"$NODE_HOME\"";
        return UnpackedDistribution.run(
                distribution.folder().resolve("bin"), variables, "sh", "-c", typed);
    }
}
