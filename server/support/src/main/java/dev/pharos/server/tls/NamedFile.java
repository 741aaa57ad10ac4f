package dev.pharos.server.tls;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A file together with the name of the setting that refers to it, so that error messages can show
 * both.
 */
public record NamedFile(Phrase setting, Path path) {
    public NamedFile(String setting, Path path) {
        this(Phrase.of(setting), path);
    }

    byte[] read() throws IOException {
        try {
            return Files.readAllBytes(path);
        } catch (NoSuchFileException _) {
            throw refused(new Phrase("the file does not exist"));
        } catch (AccessDeniedException _) {
            throw refused(new Phrase("the current user has no permission to read the file"));
        } catch (IOException e) {
            throw refused(new Phrase("the file cannot be read: {reason}"), e);
        }
    }

    /** Returns the error for a file that cannot be used. */
    IOException refused(Phrase why) {
        return new PhrasedException(
                new Phrase("{setting}: {file}: {reason}")
                        .with("setting", setting)
                        .with("file", this)
                        .with("reason", why));
    }

    /** Works like {@link #refused(Phrase)}, and fills {@code {reason}} with the cause's message. */
    IOException refused(Phrase why, Throwable cause) {
        return refused(why.with("reason", Phrase.messageOf(cause)));
    }

    @Override
    public String toString() {
        return path.toAbsolutePath().normalize().toString();
    }
}
