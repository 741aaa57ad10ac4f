package dev.pharos.server.cli.change;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.text.TextEncoding;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/**
 * Reads the content of a configuration from a file or standard input, and converts its encoding.
 */
public final class ContentFile {
    /**
     * Matches Latin, Greek and Cyrillic text. The UTF-8 bytes of such text are often valid GBK too,
     * where they stand for Chinese characters. So the bytes alone do not show which encoding is
     * meant.
     */
    private static final Pattern EUROPEAN_TEXT =
            Pattern.compile("[\\x{00}-\\x{17F}\\x{386}-\\x{3CE}\\x{400}-\\x{45F}]*");

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "The encoding of the file if it is not UTF-8, such as GBK or UTF-16LE.")
    private String encoding = UTF_8.name();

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
     * Decodes one file of a folder whose files may have different encodings.
     *
     * <p>A byte-order mark decides the encoding if there is one. Otherwise a file that is clearly
     * UTF-8 is decoded as UTF-8, and any other file is decoded with {@code --encoding}. Fails if it
     * is unclear which of the two encodings is right.
     */
    public String decodeOneOfMany(String name, byte[] bytes) throws IOException {
        Charset requested = requested();
        Charset likely = TextEncoding.detect(bytes);
        String text = new String(bytes, likely);
        if (text.startsWith("\uFEFF")) {
            return decode(Phrase.of(name), bytes, likely);
        }
        if (!likely.equals(UTF_8)) {
            return decode(Phrase.of(name), bytes, requested);
        }
        String converted = new String(bytes, requested);
        if (wouldGarble(bytes, requested)
                || converted.equals(text)
                || converted.contains("\uFFFD")) {
            return text;
        }
        if (EUROPEAN_TEXT.matcher(text).matches()) {
            throw new PhrasedException(
                    new Phrase(
                                    "{name} is valid both in UTF-8 and in {encoding}, so Pharos"
                                            + " cannot tell which encoding is right (save all files"
                                            + " of the folder in UTF-8, and leave out --encoding)")
                            .with("name", name)
                            .with("encoding", requested));
        }
        return converted;
    }

    private static String decode(Phrase name, byte[] bytes, Charset requested) throws IOException {
        Charset likely = TextEncoding.detect(bytes);
        if (!requested.equals(UTF_8) && likely.equals(UTF_8) && wouldGarble(bytes, requested)) {
            throw new PhrasedException(
                    new Phrase("{name} is text in UTF-8 already (leave out --encoding)")
                            .with("name", name));
        }
        // For "--encoding UTF-16", use the detected byte order. Java always assumes big-endian if
        // the file has no byte-order mark.
        boolean isUtf16 = requested.equals(UTF_16) && likely.name().startsWith("UTF-16");
        Charset expected = isUtf16 ? likely : requested;
        CharBuffer text =
                CharBuffer.allocate((int) (bytes.length * expected.newDecoder().maxCharsPerByte()));
        ByteBuffer in = ByteBuffer.wrap(bytes);
        boolean isOther = expected.newDecoder().decode(in, text, true).isError();
        if (isOther || (expected.equals(UTF_8) && !likely.equals(UTF_8))) {
            int wrong = isOther ? in.position() : firstZero(bytes);
            Phrase remedy =
                    TextEncoding.recommend(bytes)
                            .filter(other -> !other.equals(expected))
                            .map(ContentFile::remedy)
                            .orElse(new Phrase(" (give its encoding with --encoding NAME)"));
            throw new PhrasedException(
                    new Phrase(
                                    "{name} is not valid {encoding} text: byte {position} of the"
                                            + " file is 0x{value}")
                            .with("name", name)
                            .with("encoding", expected)
                            .with("position", wrong + 1)
                            .with("value", HexFormat.of().toHexDigits(bytes[wrong]))
                            .plus(remedy));
        }
        String content = text.flip().toString();
        return expected.equals(UTF_8) ? content : TextEncoding.withoutMark(content);
    }

    private static Phrase remedy(Charset likely) {
        return new Phrase("; it looks like {encoding} (--encoding {encoding} converts it)")
                .with("encoding", likely);
    }

    /**
     * Returns whether the bytes are almost certainly UTF-8, so that decoding them with {@code
     * other} would garble the text. The bytes must be valid UTF-8.
     *
     * <p>A three-byte UTF-8 character counts as proof. A two-byte character counts only if {@code
     * other} is a single-byte encoding, because GBK text can look like two-byte UTF-8 by chance.
     */
    private static boolean wouldGarble(byte[] utf8, Charset other) {
        boolean isSingleByte = other.canEncode() && other.newEncoder().maxBytesPerChar() == 1;
        int firstCertain = isSingleByte ? 0x80 : 0x800;
        return other.name().startsWith("UTF-")
                || new String(utf8, UTF_8).chars().anyMatch(c -> c >= firstCertain);
    }

    private static int firstZero(byte[] bytes) {
        int index = 0;
        while (bytes[index] != 0) {
            index++;
        }
        return index;
    }

    private Charset requested() throws IOException {
        try {
            return Charset.forName(encoding);
        } catch (IllegalArgumentException e) {
            throw new PhrasedException(
                    new Phrase(
                                    "--encoding: {value} (expected: the name of an encoding, such"
                                            + " as GBK, UTF-16LE or windows-1252)")
                            .with("value", encoding),
                    e);
        }
    }
}
