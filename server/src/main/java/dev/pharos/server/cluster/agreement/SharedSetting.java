package dev.pharos.server.cluster.agreement;

/**
 * A setting that must have the same value on all members.
 *
 * @param guardsAccess whether different values could make one member grant access that the other
 *     members deny
 */
public record SharedSetting(String name, String value, Secrecy secrecy, boolean guardsAccess) {
    /** Defines who may see the value. */
    public enum Secrecy {
        /** Findings show the value. Anyone can read findings without logging in. */
        PUBLIC,
        /** The other members get the value, but findings do not show it. */
        MEMBERS,
        /** The value never leaves this node. */
        SECRET
    }

    @Override
    public String toString() {
        return name; // The value is omitted because it may be a secret.
    }
}
