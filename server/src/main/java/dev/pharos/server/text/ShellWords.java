package dev.pharos.server.text;

/**
 * Writes paths and names into commands that messages name, so that the commands work when pasted.
 */
public final class ShellWords {
    private ShellWords() {}

    /** Returns a word that a POSIX shell reads as this text. */
    public static String quoted(String text) {
        return text.matches("[\\w/.:=@+,-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
