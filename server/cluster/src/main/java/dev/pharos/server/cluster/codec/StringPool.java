package dev.pharos.server.cluster.codec;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

/**
 * A cache of short strings that occur often, such as group names. Equal strings share one object.
 * This saves memory, and speeds up map lookups because identical objects compare quickly.
 *
 * <p>The cache holds up to {@value #SIZE} strings of at most {@value #SIZE_MAX} bytes each. A new
 * string may replace an older string. Not thread-safe.
 */
public final class StringPool {
    private static final int SIZE = 1 << 10;
    private static final int SIZE_MAX = 64;

    private final @Nullable String[] known = new @Nullable String[SIZE];

    /** Decodes UTF-8 bytes, and returns the cached string if there is an equal one. */
    String text(byte[] utf8, int from, int size) {
        if (size > SIZE_MAX) {
            return new String(utf8, from, size, UTF_8);
        }
        int hash = 0;
        for (int i = from; i < from + size; i++) {
            if (utf8[i] < 0) {
                return new String(utf8, from, size, UTF_8); // Only ASCII is cached.
            }
            hash = 31 * hash + utf8[i];
        }
        int place = (hash ^ hash >>> 16) & SIZE - 1;
        String word = known[place];
        if (word == null || !isSame(word, utf8, from, size)) {
            word = new String(utf8, from, size, US_ASCII);
            known[place] = word;
        }
        return word;
    }

    private static boolean isSame(String word, byte[] ascii, int from, int size) {
        if (word.length() != size) {
            return false;
        }
        for (int i = 0; i < size; i++) {
            if (word.charAt(i) != ascii[from + i]) {
                return false;
            }
        }
        return true;
    }
}
