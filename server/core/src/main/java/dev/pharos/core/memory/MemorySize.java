package dev.pharos.core.memory;

import java.util.Map;

/**
 * Estimates the memory size of values on a 64-bit JVM, in bytes. The estimates depend only on the
 * values, so all nodes compute the same numbers.
 */
public final class MemorySize {
    /** The size of a small object with a few references, including its entry in a map. */
    public static final long NODE = 128;

    private static final long TEXT = 48;
    private static final long ENTRY = 48;
    private static final char LATIN1_MAX = 0xff;
    private static final char ASCII_MAX = 0x7f;
    private static final char TWO_BYTES_MAX = 0x7ff;

    private MemorySize() {}

    /**
     * Estimates the size of a string. Each character counts as one byte, or as two bytes if the
     * string contains any character outside Latin-1.
     */
    public static long of(String text) {
        return TEXT + (usedBits(text) > LATIN1_MAX ? 2L : 1L) * text.length();
    }

    /**
     * Works like {@link #of(String)} for a text whose length in UTF-8 is known. An ASCII text is
     * then not read at all. The text must not contain a lone surrogate.
     */
    public static long of(String text, int utf8Bytes) {
        return utf8Bytes == text.length() ? TEXT + utf8Bytes : of(text);
    }

    /**
     * Returns the bitwise OR of all characters. The loop has no branch, so the JVM can process many
     * characters at once.
     */
    private static int usedBits(String text) {
        int bits = 0;
        for (int i = 0; i < text.length(); i++) {
            bits |= text.charAt(i);
        }
        return bits;
    }

    /**
     * Returns the length in UTF-8. A lone surrogate, which UTF-8 cannot encode, counts as two
     * bytes.
     */
    public static long utf8(String text) {
        long sum = text.length();
        if (usedBits(text) <= ASCII_MAX) {
            return sum;
        }
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > ASCII_MAX) {
                sum += c > TWO_BYTES_MAX && !Character.isSurrogate(c) ? 2 : 1;
            }
        }
        return sum;
    }

    public static long of(Map<String, String> texts) {
        long sum = 0;
        for (Map.Entry<String, String> entry : texts.entrySet()) {
            sum += ENTRY + of(entry.getKey()) + of(entry.getValue());
        }
        return sum;
    }
}
