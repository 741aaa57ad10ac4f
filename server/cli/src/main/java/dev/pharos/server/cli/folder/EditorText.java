package dev.pharos.server.cli.folder;

import dev.pharos.server.text.TextEncoding;

/**
 * Ignores or reverts the changes that editors and Git make to a file automatically: the byte-order
 * mark and the line endings.
 */
final class EditorText {
    private static final String MARK = "\uFEFF";

    private EditorText() {}

    /** Returns whether two texts are equal apart from their byte-order marks and line endings. */
    static boolean isSame(String one, String other) {
        return plain(one).equals(plain(other));
    }

    /**
     * Converts {@code text} so that it has the same byte-order mark and line endings as {@code
     * model}.
     */
    static String like(String model, String text) {
        String plain = plain(text);
        boolean hasCrlf = model.contains("\r\n") && !model.replace("\r\n", "").contains("\n");
        return (model.startsWith(MARK) ? MARK : "")
                + (hasCrlf ? plain.replace("\n", "\r\n") : plain);
    }

    private static String plain(String text) {
        return TextEncoding.withoutMark(text).replace("\r\n", "\n");
    }
}
