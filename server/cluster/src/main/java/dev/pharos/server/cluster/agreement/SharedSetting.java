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
        /**
         * The value appears in warnings for the operator. Anyone can read these warnings without
         * logging in.
         */
        PUBLIC,
        /**
         * The value is sent to the other members, but does not appear in warnings for the operator.
         */
        MEMBERS,
        /** The value never leaves this node. */
        SECRET
    }

    @Override
    public String toString() {
        return name; // Return only the name, because the value may be a secret.
    }
}
