package dev.pharos.server.cli.output;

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

    private final List<List<String>> rows = new ArrayList<>();

    public TextTable(String... titles) {
        row(titles);
    }

    public void row(String... cells) {
        rows.add(Arrays.stream(cells).map(LogText::escape).toList());
    }

    public void print(PrintWriter out) {
        int columns = rows.getFirst().size();
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length() + GAP);
            }
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                line.append(row.get(i)).repeat(' ', widths[i] - row.get(i).length());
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
}
