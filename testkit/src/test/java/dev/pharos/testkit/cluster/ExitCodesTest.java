package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.bootstrap.Main;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.JvmFlags;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Output and exit code of the node process. */
final class ExitCodesTest {
    @TempDir private Path data;

    @Test
    void exitsWithZeroAfterSigterm() throws Exception {
        Process node = start("--port", String.valueOf(FreePorts.forNode()));
        try (BufferedReader output = node.inputReader()) {
            assertThat(untilReady(output))
                    .contains("standalone")
                    .containsPattern("http +http://127\\.0\\.0\\.1:\\d+/nacos")
                    .contains("pid     " + node.pid());
            assertThat(output.readLine()).startsWith("administrator: user nacos, password ");

            Process second = start("--port", "0");
            assertThat(exitCode(second)).isEqualTo(1);
            assertThat(text(second.errorReader()))
                    .startsWith("pharos: another node is already running on the data folder ")
                    .contains("pid " + node.pid() + ", http 127.0.0.1:");

            node.toHandle()
                    .destroy(); // SIGTERM; unlike Process.destroy this keeps its output readable
            assertThat(exitCode(node)).isZero();
            assertThat(output.lines()).containsExactly("stopped");
        } finally {
            node.destroyForcibly();
        }
    }

    @Test
    void writesNoPasswordToAFile() throws Exception {
        Path output = data.resolve("output");
        ProcessBuilder builder = builder("--port", String.valueOf(FreePorts.forNode()));
        Process node = builder.redirectOutput(output.toFile()).start();
        try {
            await("administrator")
                    .until(
                            () -> Files.readString(output),
                            seen -> seen.contains("administrator: user nacos; "));
            assertThat(output).content().doesNotContain(", password ");
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    @Test
    void invalidSettingPrintsOneLineAndExitsWithOne() throws Exception {
        Process node = start("--port", "70000");

        assertThat(exitCode(node)).isEqualTo(1);
        assertThat(text(node.errorReader()))
                .isEqualTo(
                        "pharos: server.port: 70000 (expected: a whole number, 0..65535; set on the"
                                + " command line)");
    }

    @Test
    void memoryLimitsAboveTheHeapPrintOneLineAndExitWithOne() throws Exception {
        Process node = start("--port", "0", "--set", "pharos.registry.memory-max=100MB");

        assertThat(exitCode(node)).isEqualTo(1);
        assertThat(text(node.errorReader()))
                .startsWith("pharos: pharos.registry.memory-max + pharos.config.memory-max + ")
                .contains("MB together (expected: at most 80 % of the heap, which is ")
                .doesNotContain("\n");
    }

    @Test
    void errorNamesAFileInPlaceOfAFolder() throws Exception {
        Path inTheWay = Files.createFile(data.resolve("raft"));
        Process node = start("--port", "0");

        assertThat(exitCode(node)).isEqualTo(1);
        assertThat(text(node.errorReader()))
                .isEqualTo(
                        "pharos: "
                                + inTheWay
                                + ": a file with this name exists (expected: a folder, or"
                                + " nothing)");
    }

    @Test
    void unknownFlagPrintsOneLineAndExitsWithTwo() throws Exception {
        Process node = start("--prot", "1");

        assertThat(exitCode(node)).isEqualTo(2);
        assertThat(text(node.errorReader())).isEqualTo("pharos: unknown flag: --prot (see --help)");
    }

    private Process start(String... flags) throws IOException {
        return builder(flags).start();
    }

    private static int exitCode(Process node) throws InterruptedException {
        assertThat(node.waitFor(1, TimeUnit.MINUTES)).as("the node has ended").isTrue();
        return node.exitValue();
    }

    private ProcessBuilder builder(String... flags) {
        List<String> command = new ArrayList<>(JvmFlags.java("128m"));
        command.addAll(NodeProcess.CLASSES.flags());
        command.addAll(List.of("-cp", ServerBuild.current().classpath()));
        command.addAll(List.of(Main.class.getName(), "start", "--data", data.toString()));
        command.addAll(List.of("--set", "server.address=127.0.0.1"));
        command.add("--set=" + SettingKeys.ALLOWED_NETWORKS + "=" + AllowedNetworks.LOOPBACK);
        command.add("--set=pharos.webhooks.allowed-networks=" + AllowedNetworks.LOOPBACK);
        command.addAll(List.of(flags));
        return new ProcessBuilder(command).directory(data.toFile());
    }

    private static String untilReady(BufferedReader output) throws IOException {
        StringBuilder text = new StringBuilder();
        String line = output.readLine();
        while (line != null && !line.startsWith("ready after ")) {
            text.append(line).append('\n');
            line = output.readLine();
        }
        assertThat(line).as("the node has ended with the output: %s", text).isNotNull();
        return text.toString();
    }

    private static String text(BufferedReader output) throws IOException {
        try (output) {
            return String.join("\n", output.lines().toList());
        }
    }
}
