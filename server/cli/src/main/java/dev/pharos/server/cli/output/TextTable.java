package dev.pharos.server.cli.output;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.logging.LogText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A text table whose columns are as wide as their widest cell. Control characters in the cells are
 * escaped, because the cells contain names from clients and are printed to a terminal.
 */
public final class TextTable {
    private static final int GAP = 2;

    /**
     * The table is printed in blocks of this many characters. Printing it line by line would be
     * slow, because println flushes after each line.
     */
    private static final int BLOCK_CHARACTERS = 32_768;

    private final List<List<Phrase>> rows = new ArrayList<>();

    /** Creates a table. Each title is a {@link Phrase}, or a name that needs no translation. */
    public TextTable(Object... titles) {
        row(titles);
    }

    /** Adds a row. Each cell is a {@link Phrase}, or a value that needs no translation. */
    public void row(Object... cells) {
        rows.add(Arrays.stream(cells).map(Phrase::of).toList());
    }

    public void print(PrintWriter out, Language language) {
        List<List<String>> texts = new ArrayList<>();
        int[] widths = new int[rows.getFirst().size()];
        for (List<Phrase> row : rows) {
            List<String> cells = row.stream().map(language::text).map(LogText::escape).toList();
            texts.add(cells);
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], width(cells.get(i)) + GAP);
            }
        }
        StringBuilder text = new StringBuilder();
        for (List<String> cells : texts) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(padded(cells.get(i), widths[i]));
            }
            text.append(line.toString().stripTrailing()).append(System.lineSeparator());
            if (text.length() > BLOCK_CHARACTERS) {
                out.print(text);
                text.setLength(0);
            }
        }
        out.print(text);
        out.flush();
    }

    /** Appends spaces until the text fills this many columns of a terminal. */
    public static String padded(String text, int columns) {
        return text + " ".repeat(Math.max(0, columns - width(text)));
    }

    /** Returns how many columns a terminal uses for the text. A Chinese character takes two. */
    private static int width(String text) {
        return text.codePoints().map(c -> isWide(c) ? 2 : 1).sum();
    }

    private static boolean isWide(int c) {
        boolean isPunctuation = (c >= '　' && c <= '〿') || (c >= '！' && c <= '｠');
        return isPunctuation || Character.isIdeographic(c);
    }
}
