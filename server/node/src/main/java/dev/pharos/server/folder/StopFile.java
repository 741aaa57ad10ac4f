package dev.pharos.server.folder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A file in the data folder that asks the node to stop. It replaces SIGTERM, which Windows does not
 * have.
 */
public record StopFile(Path folder) {
    /** The interval at which a node checks for the file. */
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
