package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;

/** Tests that the JDK's flight recorder works on a node. */
final class FlightRecorderTest {
    private static final int REQUESTS = 200;

    private final Path folder = Path.of("target", "rec orded").toAbsolutePath();

    @Test
    void recordsExecutionSamples() throws Exception {
        UnpackedDistribution distribution = UnpackedDistribution.into(folder);
        String address = "127.0.0.1:" + FreePorts.forNode();
        String port = address.substring(address.indexOf(':') + 1);
        try (Curl curl = new Curl(address)) {
            ProcessResult result =
                    distribution.script(Map.of(), "startup.sh", "-m", "standalone", "--port", port);
            assertThat(result.status()).as(result.text()).isZero();
            String pid = String.valueOf(UnpackedDistribution.pid(distribution.folder()));
            jcmd(pid, "JFR.start", "name=all", "settings=profile");
            await().until(
                            () -> {
                                for (int i = 0; i < REQUESTS; i++) {
                                    curl.ask("GET", "/v1/ns/instance/list", "serviceName", "any");
                                }
                                Path file = folder.resolve("node.jfr");
                                jcmd(pid, "JFR.dump", "name=all", "filename='" + file + "'");
                                return hasSamples(file);
                            });
        } finally {
            distribution.script(Map.of(), "shutdown.sh");
        }
    }

    private void jcmd(String... words) throws IOException, InterruptedException {
        String[] command = new String[words.length + 1];
        command[0] = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        System.arraycopy(words, 0, command, 1, words.length);
        ProcessResult result = UnpackedDistribution.run(folder, Map.of(), command);
        assertThat(result.status()).as(result.text()).isZero();
    }

    private static boolean hasSamples(Path file) throws IOException {
        return RecordingFile.readAllEvents(file).stream()
                .anyMatch(event -> event.getEventType().getName().equals("jdk.ExecutionSample"));
    }
}
