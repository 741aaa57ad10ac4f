package dev.pharos.server.bootstrap.process;

import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.client.ClientDirectory.NodeResources;
import dev.pharos.server.spi.client.ClientDirectory.Usage;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Measures the resources of this process. */
public final class OwnResources {
    private OwnResources() {}

    /**
     * Returns the current heap and disk usage.
     *
     * @param stored any file in the data folder, or empty if the node has no data folder
     */
    public static NodeResources now(NodeAddress self, Optional<Path> stored) {
        Runtime process = Runtime.getRuntime();
        return new NodeResources(
                self,
                ProductVersion.current(),
                Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime()),
                new Usage(process.totalMemory() - process.freeMemory(), process.maxMemory()),
                stored.flatMap(file -> Optional.ofNullable(file.getParent()))
                        .map(folder -> usage(folder.toFile()))
                        .orElse(new Usage(0, 0)));
    }

    private static Usage usage(File folder) {
        return new Usage(folder.getTotalSpace() - folder.getUsableSpace(), folder.getTotalSpace());
    }
}
