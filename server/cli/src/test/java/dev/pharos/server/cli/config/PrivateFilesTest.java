package dev.pharos.server.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
final class PrivateFilesTest {
    @Test
    void onlyTheUserCanReadPulledAndExportedContents(@TempDir Path folder) throws Exception {
        try (CliNode node = new CliNode(folder)) {
            node.running().publish("g", "a", "secret");
            node.as("ann", "config pull % --namespace public", folder.resolve("pulled")).exits(0);
            node.as("ann", "config export %", folder.resolve("a.zip")).exits(0);
        }
        var modes = Map.of("pulled", "rwx------", "pulled/g/a", "rw-------", "a.zip", "rw-------");
        for (var mode : modes.entrySet()) {
            assertThat(Files.getPosixFilePermissions(folder.resolve(mode.getKey())))
                    .as(mode.getKey())
                    .isEqualTo(PosixFilePermissions.fromString(mode.getValue()));
        }
    }
}
