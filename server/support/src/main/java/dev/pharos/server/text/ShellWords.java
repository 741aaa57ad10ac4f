package dev.pharos.server.text;

/**
 * Quotes paths and names for the commands that messages suggest, so that users can paste these
 * commands into a shell.
 */
public final class ShellWords {
    private ShellWords() {}

    /** Quotes a text for a POSIX shell, if necessary. */
    public static String quoted(String text) {
        return text.matches("[\\w/.:=@+,-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
