package dev.pharos.server.files;

import java.io.Console;
import java.io.File;

/** Detects the properties of the operating system that affect files and processes. */
public final class Platform {
    public static final boolean IS_WINDOWS = File.separatorChar == '\\';

    private Platform() {}

    /** Returns whether standard input and output are a terminal. */
    @SuppressWarnings("SystemConsoleNull") // System.console() can return null since JDK 25.
    public static boolean hasTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }
}
