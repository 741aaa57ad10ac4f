package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.machine.CacheFolder;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.JvmFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The class caches of the node and of the command line, which all unpacked distributions share. */
final class DistributionCaches {
    private static final Path FOLDER =
            Path.of("target", "class-caches", "distribution").toAbsolutePath();
    private static final Map<String, String> RECORDING = Map.of("MAKE_ARCHIVE", "yes");

    private DistributionCaches() {}

    /** Returns the caches. Records them first if the distribution has changed. */
    static synchronized List<Path> files() throws IOException, InterruptedException {
        Path packed = UnpackedDistribution.packed();
        String checksum =
                UnpackedDistribution.run(packed.getParent(), Map.of(), "cksum", packed.toString())
                        .text();
        CacheFolder.update(FOLDER, checksum + JvmFlags.shortLived(), DistributionCaches::record);
        return recorded();
    }

    private static List<Path> recorded() throws IOException {
        try (Stream<Path> files = Files.walk(FOLDER)) {
            return files.filter(file -> file.toString().endsWith(".aot")).toList();
        }
    }

    private static void record() throws IOException, InterruptedException {
        UnpackedDistribution home = UnpackedDistribution.withoutCache(FOLDER);
        int port = FreePorts.forNode();
        Files.writeString(
                home.folder().resolve("conf/application.properties"), "server.port=" + port);
        Files.writeString(home.folder().resolve("conf/cluster.conf"), "127.0.0.1:" + port);
        var started = home.script(RECORDING, "startup.sh");
        assertThat(started.status()).as(started.text()).isZero();
        var status = home.script(RECORDING, "pharos", "status");
        // The JVM writes the cache while it stops, which may take longer than shutdown.sh waits.
        ProcessHandle node =
                ProcessHandle.of(UnpackedDistribution.pid(home.folder())).orElseThrow();
        node.destroy();
        node.onExit().orTimeout(UnpackedDistribution.TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        assertThat(recorded())
                .as("the class caches after: %s%n%s", started.text(), status.text())
                .hasSize(2);
    }
}
