package dev.pharos.server.bootstrap;

import static java.util.Objects.requireNonNull;

import dev.pharos.server.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that passes the first administrator's login to the start script. The script waits while
 * the file is empty. It then prints the login and deletes the file.
 */
final class FirstLoginFile {
    private static final Logger LOG = LoggerFactory.getLogger(FirstLoginFile.class);

    private final Path file;

    FirstLoginFile(Path file) {
        this.file = file.toAbsolutePath();
    }

    /**
     * Creates the empty file if the script should wait for a login. Call this before printing the
     * banner, because the script looks for the file as soon as it sees the banner.
     */
    void announce(boolean isExpected) throws IOException {
        Files.deleteIfExists(file);
        if (isExpected) {
            Files.createFile(file);
        }
    }

    /**
     * Writes the login to the file, or deletes the file if there is no login. Both end the script's
     * wait.
     */
    void pass(Optional<String> login) {
        try {
            // Do not recreate a file that the script has deleted, or the password would stay on
            // disk.
            if (login.isPresent() && Files.exists(file)) {
                AtomicFile.writeSecret(
                        requireNonNull(file.getParent()),
                        requireNonNull(file.getFileName()).toString(),
                        login.get());
            } else {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            LOG.warn(
                    "cannot show the password of the first administrator: {}; run pharos user reset"
                            + " to get a new password",
                    e.toString());
            file.toFile().delete();
        }
    }
}
