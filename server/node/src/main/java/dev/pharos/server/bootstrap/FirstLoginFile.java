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
 * The file that passes the first administrator's user name and password from the node to the start
 * script. The script waits while the file is empty. It then prints the content and deletes the
 * file.
 */
final class FirstLoginFile {
    private static final Logger LOG = LoggerFactory.getLogger(FirstLoginFile.class);

    private final Path file;

    FirstLoginFile(Path file) {
        this.file = file.toAbsolutePath();
    }

    /**
     * Creates the file without content, which tells the start script to wait for the password. If
     * no password is expected, deletes the file instead. Call this before printing the banner,
     * because the script looks for the file as soon as it sees the banner.
     */
    void announce(boolean isExpected) throws IOException {
        Files.deleteIfExists(file);
        if (isExpected) {
            Files.createFile(file);
        }
    }

    /**
     * Writes the user name and password to the file, or deletes the file if {@code login} is empty.
     * In both cases, the start script stops waiting.
     */
    void pass(Optional<String> login) {
        try {
            // If the start script has already deleted the file, do not create the file again.
            // Nobody would delete it, so the password would stay on disk.
            if (login.isPresent() && Files.exists(file)) {
                AtomicFile.write(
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
