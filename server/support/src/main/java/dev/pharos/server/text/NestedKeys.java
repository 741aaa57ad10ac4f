package dev.pharos.server.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds a dotted key such as {@code a.b.c} where YAML or JSON nests it over several levels. The key
 * may match any part of the full path, ignoring case. List indexes are not part of a path.
 *
 * <p>This class scans the text without parsing it. So it also works on contents with syntax errors,
 * and is fast enough to search all contents of a node. It does not look into YAML flow mappings
 * such as {@code {a: b}}, and does not follow aliases.
 */
final class NestedKeys {
    /**
     * The position of a match in the content. For the key {@code a.b.c}, it is the position of
     * {@code c}.
     */
    record Match(int start, int length) {}

    /**
     * A key in the content. Its level is its indentation in YAML, or the number of open braces in
     * JSON.
     */
    private record Key(int level, int start, int end) {}

    private final String wanted;
    private final int[] dots;
    private final String text;
    private final List<Match> matches = new ArrayList<>();
    private final List<Key> path = new ArrayList<>();

    private NestedKeys(String wanted, int[] dots, String text) {
        this.wanted = wanted;
        this.dots = dots;
        this.text = text;
    }

    /**
     * Returns the indexes of the dots in a key. The result is empty if the text is not a dotted
     * key.
     */
    static int[] dots(String wanted) {
        boolean isKey = Arrays.stream(wanted.split("\\.", -1)).noneMatch(String::isBlank);
        return IntStream.range(0, isKey ? wanted.length() : 0)
                .filter(at -> wanted.charAt(at) == '.')
                .toArray();
    }

    /**
     * Finds the dotted key {@code wanted} in {@code text}, and returns the matches in order.
     *
     * @param dots the indexes of the dots in {@code wanted}
     * @param from the start of the range to search. The range must include the parent keys of each
     *     match.
     * @param to the end of the range to search
     */
    static List<Match> find(String wanted, int[] dots, String text, int from, int to) {
        NestedKeys scan = new NestedKeys(wanted, dots, text);
        if (scan.isJson()) {
            scan.readJson(to);
        } else {
            scan.readYaml(from, to);
        }
        return scan.matches;
    }

    private boolean isJson() {
        int first = skipWhitespace(text.startsWith("\uFEFF") ? 1 : 0);
        return text.startsWith("{", first) || text.startsWith("[", first);
    }

    private int skipWhitespace(int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) <= ' ') {
            at++;
        }
        return at;
    }

    private void readJson(int to) {
        int braces = 0;
        int at = 0;
        while (at < to) {
            char next = text.charAt(at++);
            if (next == '{') {
                braces++;
            } else if (next == '}') {
                braces--;
            } else if (next == '"') {
                int end = closingQuote(at);
                if (text.startsWith(":", skipWhitespace(end + 1))) {
                    enter(new Key(braces, at, end));
                }
                at = end + 1;
            }
        }
    }

    private int closingQuote(int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) != '"') {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        return at;
    }

    private void readYaml(int from, int to) {
        int begin = text.lastIndexOf('\n', from) + 1;
        while (begin < to) {
            int lineFeed = text.indexOf('\n', begin);
            int end = lineFeed < 0 ? text.length() : lineFeed;
            readYamlLine(begin, end);
            begin = end + 1;
        }
    }

    private void readYamlLine(int begin, int end) {
        int start = begin;
        // The dash of a list item counts as indentation.
        while (start < end && (text.charAt(start) <= ' ' || isIndicator('-', start, end))) {
            start++;
        }
        if (start == end || text.charAt(start) == '#') {
            return;
        }
        int colon = text.indexOf(':', start, end);
        while (colon >= 0 && !isIndicator(':', colon, end)) {
            colon = text.indexOf(':', colon + 1, end);
        }
        if (colon < 0) {
            return;
        }
        int keyEnd = colon;
        while (keyEnd > start && text.charAt(keyEnd - 1) <= ' ') {
            keyEnd--;
        }
        char first = text.charAt(start);
        int quote = (first == '"' || first == '\'') && keyEnd - start >= 2 ? 1 : 0;
        enter(new Key(start - begin, start + quote, keyEnd - quote));
    }

    /**
     * Returns whether the dash or colon at this position is YAML syntax and not part of a value.
     * That is the case if a space or the end of the line follows it.
     */
    private boolean isIndicator(char indicator, int at, int lineEnd) {
        return text.charAt(at) == indicator && (at + 1 == lineEnd || text.charAt(at + 1) <= ' ');
    }

    private void enter(Key key) {
        while (!path.isEmpty() && path.getLast().level() >= key.level()) {
            path.removeLast();
        }
        for (int dot : dots) {
            int length = wanted.length() - dot - 1;
            if (length <= key.end() - key.start()
                    && mayBeEqual(text.charAt(key.start()), wanted.charAt(dot + 1))
                    && text.regionMatches(true, key.start(), wanted, dot + 1, length)
                    && pathEndsWith(dot)) {
                matches.add(new Match(key.start(), length));
                break;
            }
        }
        path.add(key);
    }

    /**
     * Quickly tests whether two characters could be equal, ignoring case. It uses the fact that the
     * upper and lower case of an ASCII letter differ in only one bit. The result is always true for
     * non-ASCII characters.
     */
    private static boolean mayBeEqual(char one, char other) {
        return (one | other) >= 0x80 || (one | 0x20) == (other | 0x20);
    }

    /**
     * Returns whether the current path, joined with dots, ends with the first {@code count}
     * characters of the wanted key.
     */
    private boolean pathEndsWith(int count) {
        int left = count;
        for (Key key : path.reversed()) {
            int length = Math.min(left, key.end() - key.start());
            left -= length;
            if (!text.regionMatches(true, key.end() - length, wanted, left, length)) {
                return false;
            }
            if (left == 0) {
                return true;
            }
            if (wanted.charAt(--left) != '.') {
                return false;
            }
        }
        return false;
    }
}
