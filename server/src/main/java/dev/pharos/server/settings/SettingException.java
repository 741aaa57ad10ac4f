package dev.pharos.server.settings;

/**
 * Thrown when an invalid setting prevents the node from starting. The message is a single line for
 * the operator.
 */
public final class SettingException extends Exception {
    private static final long serialVersionUID = 1;

    public SettingException(String line) {
        super(line);
    }
}
