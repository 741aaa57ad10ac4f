package dev.pharos.core.model;

import java.util.List;

/** Parses comma-separated lists that users type, such as lists of tags. */
public final class CommaList {
    /** A short item takes 25 times its length in memory, so the number of items has a limit. */
    private static final int ITEMS_MAX = 100_000;

    private static final Phrase ITEMS = new Phrase("number of items in a list");

    private CommaList() {}

    /**
     * Splits a text from a caller at a regular expression, and keeps empty items. Fails with {@code
     * TooLarge} above {@value #ITEMS_MAX} items.
     */
    public static List<String> split(String text, String separator) {
        String[] items = text.split(separator, ITEMS_MAX + 1);
        FaultException.requireAtMost(ITEMS, items.length, ITEMS_MAX);
        return List.of(items);
    }

    /** Splits a list at its commas. Trims each item, and drops empty items and duplicates. */
    public static List<String> parse(String list) {
        return split(list, ",").stream()
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .distinct()
                .toList();
    }
}
