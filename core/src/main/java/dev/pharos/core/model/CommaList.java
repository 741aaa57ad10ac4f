package dev.pharos.core.model;

import java.util.Arrays;
import java.util.List;

/** Lists that people type, such as tags. */
public final class CommaList {
    private CommaList() {}

    /** Returns the items between the commas, each once and without the blanks around it. */
    public static List<String> parse(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .distinct()
                .toList();
    }
}
