package dev.pharos.core.model;

import java.util.Arrays;
import java.util.List;

/** Parses comma-separated lists that users type, such as lists of tags. */
public final class CommaList {
    private CommaList() {}

    /** Splits a list at its commas. Trims each item, and drops empty items and duplicates. */
    public static List<String> parse(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .distinct()
                .toList();
    }
}
