package dev.pharos.server.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The lines of a text file that was written in an editor.
 *
 * <p>Invalid bytes become U+FFFD, so that a comment in another encoding does no harm.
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
        String text = new String(bytes, TextEncoding.marked(bytes, UTF_8));
        return new TextLines(List.of(TextEncoding.withoutMark(text).split(LINE_END, -1)));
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
