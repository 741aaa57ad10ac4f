package dev.pharos.core.memory;

/**
 * Deduplicates short strings to save memory. Long strings are not cached, so that the cache stays
 * small.
 */
public final class SharedTexts {
    private static final int LENGTH_MAX = 128;
    private static final SharedValues<String> TEXTS = new SharedValues<>();

    private SharedTexts() {}

    public static String share(String text) {
        return text.length() > LENGTH_MAX ? text : TEXTS.share(text);
    }
}
