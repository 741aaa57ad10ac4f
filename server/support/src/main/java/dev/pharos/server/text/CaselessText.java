package dev.pharos.server.text;

import java.util.stream.IntStream;

/**
 * Searches for a fixed string in other strings, ignoring case like {@link String#equalsIgnoreCase}.
 *
 * <p>It first looks for the string's rarest character with {@link String#indexOf(int)}, which the
 * JVM runs with vector instructions. It compares the whole string only at those positions. This
 * copies nothing, and is fast even for short search strings. The class is thread-safe.
 */
public final class CaselessText {
    /**
     * The characters that are common in configurations, the most frequent first. All other
     * characters count as rare.
     */
    private static final String BY_FREQUENCY = " etaorsin.lc:d0pm1u-=\"/gh2fb,_vy385469w7kx";

    /**
     * The first code point after the first two Unicode planes. Characters from this code point on
     * have no upper or lower case.
     */
    private static final int CASED_END = 0x20000;

    private final String wanted;
    private final int anchorOffset;

    /**
     * All upper and lower case forms of the rarest character in the search string. For example, k
     * has three forms: k, K and the Kelvin sign.
     */
    private final int[] anchors;

    /** Creates a search for {@code wanted}, which must not be empty. */
    public CaselessText(String wanted) {
        this.wanted = wanted;
        int rarest = 0;
        for (int at = 0; at < wanted.length(); at = wanted.offsetByCodePoints(at, 1)) {
            if (rarity(wanted.codePointAt(at)) > rarity(wanted.codePointAt(rarest))) {
                rarest = at;
            }
        }
        this.anchorOffset = rarest;
        this.anchors = spellings(fold(wanted.codePointAt(rarest)));
    }

    private static int rarity(int codePoint) {
        int rank = BY_FREQUENCY.indexOf(fold(codePoint));
        return rank < 0 ? BY_FREQUENCY.length() : rank;
    }

    private static int[] spellings(int folded) {
        return folded >= CASED_END
                ? new int[] {folded}
                : IntStream.range(0, CASED_END).filter(one -> fold(one) == folded).toArray();
    }

    private static int fold(int codePoint) {
        return Character.toLowerCase(Character.toUpperCase(codePoint));
    }

    /**
     * Returns the length of a match in UTF-16 code units. All matches have this length, whatever
     * their case.
     */
    public int length() {
        return wanted.length();
    }

    public boolean isIn(String text) {
        return indexIn(text, 0, text.length()) >= 0;
    }

    /** Returns the start index of the first match between {@code begin} and {@code end}, or -1. */
    public int indexIn(String text, int begin, int end) {
        int first = -1;
        int startsEnd = end - wanted.length() + 1;
        for (int anchor : anchors) {
            int found = indexIn(text, anchor, begin, first < 0 ? startsEnd : first);
            first = found < 0 ? first : found;
        }
        return first;
    }

    /** Returns the end index of the last match that starts at or after {@code begin}, or -1. */
    public int lastEndIn(String text, int begin) {
        int last = -1;
        int startsEnd = text.length() - wanted.length() + 1;
        for (int anchor : anchors) {
            int found = indexIn(text, anchor, Math.max(begin, last), startsEnd);
            while (found >= 0) {
                last = found;
                found = indexIn(text, anchor, found + 1, startsEnd);
            }
        }
        return last < 0 ? -1 : last + wanted.length();
    }

    private int indexIn(String text, int anchor, int begin, int startsEnd) {
        int limit = startsEnd + anchorOffset + Character.charCount(anchor) - 1;
        int at = begin + anchorOffset;
        while (at < limit && (at = text.indexOf(anchor, at, limit)) >= 0) {
            if (text.regionMatches(true, at - anchorOffset, wanted, 0, wanted.length())) {
                return at - anchorOffset;
            }
            at++;
        }
        return -1;
    }
}
