package dev.pharos.server.cluster.agreement;

/**
 * A setting that must have the same value on all members.
 *
 * @param guardsAccess whether a difference lets somebody in at one member whom the others refuse
 */
public record SharedSetting(String name, String value, Secrecy secrecy, boolean guardsAccess) {
    /** Tells who may see the value. */
    public enum Secrecy {
        /** Findings show the value, although they need no login. */
        PUBLIC,
        /** The other members get the value, but findings do not show it. */
        MEMBERS,
        /** The value never leaves this node. */
        SECRET
    }

    @Override
    public String toString() {
        return name; // the value may be a secret
    }
}
