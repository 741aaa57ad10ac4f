package dev.pharos.server.files;

import java.io.Console;
import java.io.File;

/** The operating system, where files and processes behave differently. */
public final class Platform {
    public static final boolean IS_WINDOWS = File.separatorChar == '\\';

    private Platform() {}

    /** Returns whether standard input and output are a terminal. */
    @SuppressWarnings("SystemConsoleNull") // JDK 25 has no console without a terminal
    public static boolean hasTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }
}
