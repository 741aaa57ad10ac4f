package dev.pharos.server.folder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * File in the data folder that asks its node to stop. It stands in for SIGTERM, which Windows
 * lacks.
 */
public record StopFile(Path folder) {
    /** How often a node looks for the file. */
    public static final Duration INTERVAL = Duration.ofMillis(200);

    public void create() throws IOException {
        Files.write(file(), new byte[0]);
    }

    public boolean exists() {
        return Files.exists(file());
    }

    public void delete() throws IOException {
        Files.deleteIfExists(file());
    }

    private Path file() {
        return folder.resolve("stop");
    }
}
