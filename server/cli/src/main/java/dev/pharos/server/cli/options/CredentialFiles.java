package dev.pharos.server.cli.options;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.text.TextEncoding;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the passwords and certificates with which a command connects to another server. */
public final class CredentialFiles {
    private static final int FILE_MAX_BYTES = 1 << 16;

    private CredentialFiles() {}

    /**
     * Returns the password from the file. Without a file, asks for the password in the terminal.
     */
    public static String password(String user, Optional<Path> file, Language language)
            throws IOException {
        if (file.isPresent()) {
            return read("--password-file", file.get()).strip();
        }
        String prompt = language.text(new Phrase("Password of {user}: ").with("user", user));
        return Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .map(console -> console.readPassword("%s", prompt))
                .map(String::new)
                .orElseThrow(
                        () ->
                                new PhrasedException(
                                        new Phrase(
                                                "no password was given (use --password-file FILE,"
                                                        + " or run the command in a terminal)")));
    }

    /** Returns the text of the file that an option names, in any common encoding. */
    public static String read(String option, Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(FILE_MAX_BYTES + 1);
        } catch (IOException e) {
            Phrase problem =
                    e instanceof NoSuchFileException
                            ? new Phrase("{option} {file} does not exist")
                            : new Phrase("{option} {file} cannot be read");
            throw new PhrasedException(problem.with("option", option).with("file", file), e);
        }
        if (bytes.length > FILE_MAX_BYTES) {
            throw new PhrasedException(
                    new Phrase(
                                    "{option} {file} is larger than 64 KB; check that it is the"
                                            + " right file")
                            .with("option", option)
                            .with("file", file));
        }
        Phrase invalid = new Phrase("{option} {file} is not valid UTF-8 text; save it as UTF-8");
        return TextEncoding.ofFile(bytes)
                .orElseThrow(
                        () ->
                                new PhrasedException(
                                        invalid.with("option", option).with("file", file)));
    }
}
