package dev.pharos.server.tls;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A file together with the name of the setting that refers to it, so that error messages can show
 * both.
 */
public record NamedFile(String setting, Path path) {
    byte[] read() throws IOException {
        try {
            return Files.readAllBytes(path);
        } catch (NoSuchFileException _) {
            throw refused("the file does not exist");
        } catch (AccessDeniedException _) {
            throw refused("the current user has no permission to read the file");
        } catch (IOException e) {
            throw refused("the file cannot be read: " + e.getMessage());
        }
    }

    /** Returns the error for a file that cannot be used. */
    IOException refused(String why) {
        return new IOException(setting + ": " + this + ": " + why);
    }

    @Override
    public String toString() {
        return path.toAbsolutePath().normalize().toString();
    }
}
