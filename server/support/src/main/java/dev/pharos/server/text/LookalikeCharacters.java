package dev.pharos.server.text;

/**
 * Handles invisible characters, and characters that look like ASCII but are not. Keyboards and
 * editors often insert them unnoticed.
 */
public final class LookalikeCharacters {
    private static final char WIDE_FIRST = '\uFF01';
    private static final char WIDE_LAST = '\uFF5E';
    private static final int WIDE_TO_ASCII = WIDE_FIRST - '!';

    private LookalikeCharacters() {}

    /** Returns whether the character is any kind of white space, including zero-width spaces. */
    public static boolean isBlank(char character) {
        return Character.isWhitespace(character)
                || Character.isSpaceChar(character)
                || character == '\uFEFF'
                || character == '\u200B';
    }

    /** Removes invisible characters from both ends of a text. */
    public static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isBlank(text.charAt(start))) {
            start++;
        }
        while (start < end && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    /**
     * Replaces full-width characters with their ASCII equivalents, and Unicode spaces with ordinary
     * spaces. Line breaks are kept. Chinese and Japanese input methods insert such characters.
     */
    public static String ascii(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character >= WIDE_FIRST && character <= WIDE_LAST) {
                plain.append((char) (character - WIDE_TO_ASCII));
            } else if (character == '\u3002') {
                plain.append('.');
            } else if (character == '\u3001') {
                plain.append(',');
            } else if (character > ' ' && isBlank(character)) {
                plain.append(' ');
            } else {
                plain.append(character);
            }
        }
        return plain.toString();
    }

    /**
     * Replaces control characters and unusual spaces with Java escapes, so that they are visible in
     * a one-line message.
     */
    public static String visible(String text) {
        StringBuilder shown = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            boolean isHidden =
                    Character.isISOControl(character) || (character != ' ' && isBlank(character));
            shown.append(isHidden ? "\\u%04x".formatted((int) character) : character);
        }
        return shown.toString();
    }
}
