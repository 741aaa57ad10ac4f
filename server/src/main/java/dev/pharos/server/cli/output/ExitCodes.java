package dev.pharos.server.cli.output;

/** The exit codes of commands that do not succeed. */
public final class ExitCodes {
    /** Exit code for a negative answer, such as an absent configuration. */
    public static final int NEGATIVE = 1;

    /** Exit code for a failed command. */
    public static final int FAILED = 2;

    /** Exit code when no node answers. */
    public static final int NO_NODE = 3;

    private ExitCodes() {}
}
