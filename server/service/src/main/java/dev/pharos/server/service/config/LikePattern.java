package dev.pharos.server.service.config;

import dev.pharos.core.model.CommaList;
import java.util.List;

/** A pattern for SQL's LIKE operator, in which {@code *} means the same as {@code %}. */
public final class LikePattern {
    /**
     * The parts of the pattern between the {@code *} and {@code %} wildcards. In a part, {@code _}
     * matches any single character.
     */
    private final List<String> parts;

    public LikePattern(String pattern) {
        this.parts = CommaList.split(pattern, "[*%]");
    }

    public boolean matches(String value) {
        String first = parts.getFirst();
        String last = parts.getLast();
        if (parts.size() == 1) {
            return value.length() == first.length() && isAt(value, 0, first);
        }
        int end = value.length() - last.length();
        if (end < first.length() || !isAt(value, 0, first) || !isAt(value, end, last)) {
            return false;
        }
        int from = first.length();
        for (int i = 1; i < parts.size() - 1; i++) {
            int at = find(value, from, end, parts.get(i));
            if (at < 0) {
                return false;
            }
            from = at + parts.get(i).length();
        }
        return true;
    }

    private static int find(String value, int from, int end, String part) {
        if (part.indexOf('_') < 0) {
            return value.indexOf(part, from, end);
        }
        for (int at = from; at <= end - part.length(); at++) {
            if (isAt(value, at, part)) {
                return at;
            }
        }
        return -1;
    }

    private static boolean isAt(String value, int at, String part) {
        for (int i = 0; i < part.length(); i++) {
            if (part.charAt(i) != '_' && part.charAt(i) != value.charAt(at + i)) {
                return false;
            }
        }
        return true;
    }
}
