package dev.pharos.core.access;

/**
 * Matches patterns in which {@code *} matches any characters. Every other character matches only
 * itself.
 */
public final class Wildcard {
    private Wildcard() {}

    /**
     * Returns whether the pattern matches the whole text. In the worst case, the time is
     * proportional to the pattern length times the text length.
     */
    public static boolean matches(String pattern, String text) {
        int at = 0;
        int in = 0;
        int star = -1;
        int retry = 0;
        while (in < text.length()) {
            if (at < pattern.length() && pattern.charAt(at) == '*') {
                star = at++;
                retry = in;
            } else if (at < pattern.length() && pattern.charAt(at) == text.charAt(in)) {
                at++;
                in++;
            } else if (star >= 0) {
                at = star + 1;
                in = ++retry;
            } else {
                return false;
            }
        }
        while (at < pattern.length() && pattern.charAt(at) == '*') {
            at++;
        }
        return at == pattern.length();
    }
}
