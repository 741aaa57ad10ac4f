package dev.pharos.core.memory;

/**
 * Lets equal short texts be one object. Long ones are left alone, so that the cache stays small.
 */
public final class SharedTexts {
    private static final int LENGTH_MAX = 128;
    private static final SharedValues<String> TEXTS = new SharedValues<>();

    private SharedTexts() {}

    public static String share(String text) {
        return text.length() > LENGTH_MAX ? text : TEXTS.share(text);
    }
}
