package dev.pharos.server.cli.output;

/** The exit codes of commands that do not succeed. */
public final class ExitCodes {
    /** The answer is negative, for example because a configuration does not exist. */
    public static final int NEGATIVE = 1;

    /** The command has failed. */
    public static final int FAILED = 2;

    /** No node answers. */
    public static final int NO_NODE = 3;

    private ExitCodes() {}
}
