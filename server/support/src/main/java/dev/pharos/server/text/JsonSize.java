package dev.pharos.server.text;

/**
 * Estimates the memory that a JSON text takes when it is parsed into a tree. A text of many tiny
 * values takes 50 times its length.
 */
public final class JsonSize {
    /** The largest number of values that the parser of the APIs accepts. */
    public static final int VALUES_MAX = 500_000;

    /** The size of a value with its entry in an object, without their characters. */
    private static final long VALUE_BYTES = 160;

    private JsonSize() {}

    /** Returns the size of the tree and of its strings. The bytes need not be valid JSON. */
    public static long parsed(byte[] json) {
        int values = 0;
        boolean isInString = false;
        boolean isWide = false;
        for (int i = 0; i < json.length; i++) {
            byte next = json[i];
            if (next == '"') {
                isInString = !isInString;
            } else if (next <= 0) {
                // A zero byte means UTF-16 or UTF-32, in which this loop cannot find the strings.
                isInString &= next < 0;
                isWide = true;
            } else if (!isInString) {
                values += beginsValue(next) ? 1 : 0;
            } else if (next == '\\' && ++i < json.length) {
                isWide |= json[i] == 'u';
            }
        }
        return (isWide ? 2L : 1L) * json.length + tree(values);
    }

    /**
     * Returns the largest size that the tree of a parameter can have, without its strings. Commas
     * within strings count too, so the result also covers a list that is split at its commas.
     */
    public static long tree(String text) {
        int values = 0;
        for (int i = 0; i < text.length(); i++) {
            values += beginsValue(text.charAt(i)) ? 1 : 0;
        }
        return tree(values);
    }

    private static long tree(int values) {
        return Math.min(values, VALUES_MAX) * VALUE_BYTES;
    }

    private static boolean beginsValue(int character) {
        return character == ',' || character == '[' || character == '{';
    }
}
