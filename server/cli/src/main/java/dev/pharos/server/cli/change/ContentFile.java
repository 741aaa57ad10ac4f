package dev.pharos.server.cli.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.text.TextEncoding;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * Reads the content of a configuration from a file or standard input, and converts its encoding.
 */
public final class ContentFile {
    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "The encoding of the file if it is not UTF-8, such as GBK or UTF-16LE.")
    private Optional<String> option = Optional.empty();

    /**
     * Returns the text of a file, or of standard input if the name is {@code -}. Fails if the text
     * is not in the requested encoding.
     */
    public String read(Path file) throws IOException {
        boolean isInput = file.toString().equals("-");

        Charset requested = requested();
        byte[] bytes;
        try {
            bytes = isInput ? System.in.readAllBytes() : Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            throw new PhrasedException(new Phrase("there is no file {file}").with("file", file), e);
        } catch (IOException e) {
            throw new PhrasedException(
                    new Phrase("{file} cannot be read: {reason}")
                            .with("file", file)
                            .with("reason", Phrase.messageOf(e)),
                    e);
        }
        return decode(name(file), bytes, requested);
    }

    /** Returns the name of a file for a message. The name {@code -} stands for standard input. */
    public static Phrase name(Path file) {
        return file.toString().equals("-") ? new Phrase("standard input") : Phrase.of(file);
    }

    /** Describes a syntax error in the content that has this name. */
    public static Phrase syntaxError(Phrase name, SyntaxProblem problem) {
        return new Phrase("{name} is not valid {format} at line {line}, column {column}: {reason}")
                .with("name", name)
                .with("format", problem.format())
                .with("line", problem.line())
                .with("column", problem.column())
                .with("reason", problem.reasonText());
    }

    /**
     * Decodes one file of a folder. Refuses a file that has another meaning in UTF-8, because a
     * pull writes UTF-8 into the same folder.
     */
    public String decodeOneOfMany(String name, byte[] bytes) throws IOException {
        Charset requested = requested();
        String text = decode(Phrase.of(name), bytes, requested);
        if (TextEncoding.text(bytes, UTF_8).filter(other -> !other.equals(text)).isPresent()) {
            throw new PhrasedException(
                    new Phrase(
                                    "{name} is valid both in UTF-8 and in {encoding}, so Pharos"
                                            + " cannot tell which encoding is right (save all files"
                                            + " of the folder in UTF-8, and leave out --encoding)")
                            .with("name", name)
                            .with("encoding", requested));
        }
        return text;
    }

    private String decode(Phrase name, byte[] bytes, Charset requested) throws IOException {
        Charset encoding = TextEncoding.marked(bytes, requested);
        Phrase refusal =
                new Phrase(
                        "{name} is not valid {encoding} text (name its encoding with"
                                + " an option such as --encoding GBK)");
        boolean allowsNul = option.isPresent() && encoding.equals(UTF_8);
        String text =
                (allowsNul
                                ? TextEncoding.decode(bytes, encoding)
                                : TextEncoding.text(bytes, encoding))
                        .orElseThrow(
                                () ->
                                        new PhrasedException(
                                                refusal.with("name", name)
                                                        .with("encoding", encoding)));
        return encoding.equals(UTF_8) ? text : TextEncoding.withoutMark(text);
    }

    private Charset requested() throws IOException {
        try {
            return option.map(Charset::forName).orElse(UTF_8);
        } catch (IllegalArgumentException e) {
            throw new PhrasedException(
                    new Phrase(
                                    "--encoding: {value} (expected: the name of an encoding, such"
                                            + " as GBK, UTF-16LE or windows-1252)")
                            .with("value", option.orElseThrow()),
                    e);
        }
    }
}
