package dev.pharos.server.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The lines of a text file that was written in an editor, in any encoding.
 *
 * <p>If the file is neither UTF-8 nor UTF-16, each line is decoded separately, so that a comment in
 * an old encoding does not affect the other lines.
 *
 * @param lines the lines, without their line breaks
 */
public record TextLines(List<String> lines) {
    private static final String LINE_END = "\r\n|\n|\r";

    public TextLines {
        lines = List.copyOf(lines);
    }

    /** Decodes the content of a file. */
    public static TextLines of(byte[] bytes) {
        Charset encoding = TextEncoding.detect(bytes);
        Optional<String> unicode =
                encoding.name().startsWith("UTF-16")
                        ? Optional.of(new String(bytes, encoding))
                        : TextEncoding.utf8(bytes);
        if (unicode.isPresent()) {
            return new TextLines(
                    List.of(TextEncoding.withoutMark(unicode.get()).split(LINE_END, -1)));
        }
        int start = TextEncoding.mark(bytes).map(TextEncoding.ByteOrderMark::length).orElse(0);
        String oneCharacterForEachByte = new String(bytes, start, bytes.length - start, ISO_8859_1);
        return new TextLines(
                Arrays.stream(oneCharacterForEachByte.split(LINE_END, -1))
                        .map(line -> decoded(line.getBytes(ISO_8859_1)))
                        .toList());
    }

    private static String decoded(byte[] line) {
        return TextEncoding.utf8(line).orElseGet(() -> new String(line, TextEncoding.legacy(line)));
    }

    /**
     * Returns the number of the first line that contains a NUL character, starting at 1. Such a
     * line is usually the result of a crash while the file was written.
     */
    public OptionalInt firstWithNul() {
        return IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).indexOf('\0') >= 0)
                .map(i -> i + 1)
                .findFirst();
    }

    /** Returns the lines joined with line feeds. */
    public String text() {
        return String.join("\n", lines);
    }
}
