package dev.pharos.server.cli.options;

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
    public static String password(String user, Optional<Path> file) throws IOException {
        if (file.isPresent()) {
            return read("--password-file", file.get()).strip();
        }
        return Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .map(console -> console.readPassword("Password of %s: ", user))
                .map(String::new)
                .orElseThrow(
                        () ->
                                new IOException(
                                        "no password was given (use --password-file FILE, or run"
                                                + " the command in a terminal)"));
    }

    /** Returns the text of the file that an option names, in any common encoding. */
    public static String read(String option, Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(FILE_MAX_BYTES + 1);
        } catch (IOException e) {
            throw new IOException(
                    option
                            + " "
                            + file
                            + (e instanceof NoSuchFileException
                                    ? " does not exist"
                                    : " cannot be read"),
                    e);
        }
        if (bytes.length > FILE_MAX_BYTES) {
            throw new IOException(
                    option + " " + file + " is larger than 64 KB; check that it is the right file");
        }
        return TextEncoding.withoutMark(new String(bytes, TextEncoding.detect(bytes)));
    }
}
