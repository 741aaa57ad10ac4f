package dev.pharos.server.text;

import dev.pharos.server.text.NestedKeys.Match;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the lines of a content that contain a search text, ignoring case.
 *
 * <p>A search for {@code server.port} also finds a key {@code port} that is nested under {@code
 * server}, as in YAML. The line with {@code port} is then the match. The class is thread-safe.
 */
public final class LineSearch {
    private static final int LINES_MAX = 5;

    /** The number of characters that are shown before and after a match. */
    private static final int CONTEXT_MAX = 100;

    private static final String CUT = "…";

    private final String wanted;
    private final CaselessText whole;
    private final int[] dots;

    /**
     * The first part of a dotted search key, such as {@code a} in {@code a.b.c}. To save time, the
     * search skips the text before the first {@code a} and after the last {@code c}.
     */
    private final CaselessText firstPart;

    private final CaselessText lastPart;

    /**
     * A line with its first match. Positions and lengths are in UTF-16 code units.
     *
     * @param number the line number, starting at 1
     * @param text the line, with an ellipsis where it was shortened
     * @param matchStart the index of the match in {@code text}
     */
    public record MatchingLine(int number, String text, int matchStart, int matchLength) {}

    /** The first few matching lines, and the total number of matching lines. */
    public record Lines(List<MatchingLine> first, int count) {
        public static final Lines NONE = new Lines(List.of(), 0);
    }

    /** Creates a search for {@code wanted}, which must be a single line and must not be empty. */
    public LineSearch(String wanted) {
        this.wanted = wanted;
        this.whole = new CaselessText(wanted);
        this.dots = NestedKeys.dots(wanted);
        boolean isKey = dots.length > 0;
        this.firstPart = isKey ? new CaselessText(wanted.substring(0, dots[0])) : whole;
        this.lastPart =
                isKey ? new CaselessText(wanted.substring(dots[dots.length - 1] + 1)) : whole;
    }

    public boolean isInName(String name) {
        return whole.isIn(name);
    }

    /** Returns whether a content has a matching line. This is much faster than {@link #lines}. */
    public boolean isIn(String content) {
        int from = firstPart.indexIn(content, 0, content.length());
        if (from < 0 || dots.length == 0) {
            return from >= 0;
        }
        int to = lastPart.lastEndIn(content, from);
        return to >= 0
                && (whole.indexIn(content, from, to) >= 0
                        || !NestedKeys.find(wanted, dots, content, from, to).isEmpty());
    }

    public Lines lines(String content) {
        List<Match> keys =
                dots.length == 0
                        ? List.of()
                        : NestedKeys.find(wanted, dots, content, 0, content.length());
        List<MatchingLine> first = new ArrayList<>();
        int count = 0;
        int nextKey = 0;
        int begin = 0;
        for (int number = 1; begin < content.length(); number++) {
            int lineFeed = content.indexOf('\n', begin);
            int end = lineFeed < 0 ? content.length() : lineFeed;
            while (nextKey < keys.size() && keys.get(nextKey).start() < begin) {
                nextKey++;
            }
            int at = whole.indexIn(content, begin, end);
            if (at >= 0 || (nextKey < keys.size() && keys.get(nextKey).start() < end)) {
                count++;
                if (count <= LINES_MAX) {
                    Match match = at >= 0 ? new Match(at, whole.length()) : keys.get(nextKey);
                    int textEnd = content.charAt(end - 1) == '\r' ? end - 1 : end;
                    first.add(line(number, content, begin, textEnd, match));
                }
            }
            begin = end + 1;
        }
        return new Lines(List.copyOf(first), count);
    }

    private static MatchingLine line(int number, String content, int begin, int end, Match match) {
        int from = Math.max(begin, match.start() - CONTEXT_MAX);
        int to = Math.min(end, match.start() + match.length() + CONTEXT_MAX);
        // Do not cut in the middle of a surrogate pair.
        if (from > begin && Character.isLowSurrogate(content.charAt(from))) {
            from--;
        }
        if (to < end && Character.isLowSurrogate(content.charAt(to))) {
            to++;
        }
        String before = from > begin ? CUT : "";
        return new MatchingLine(
                number,
                before + content.substring(from, to) + (to < end ? CUT : ""),
                before.length() + match.start() - from,
                match.length());
    }
}
