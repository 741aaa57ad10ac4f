package dev.pharos.core.contact;

/** The decision of {@link RetentionRule} about an instance whose client is lost. */
public enum Verdict {
    /** The instance stays, because its usual timeout or grace period is still running. */
    NOT_DUE,

    /** The instance stays for a moment, because more evidence is about to arrive. */
    UNDECIDED,

    /** The instance stays beyond its usual timeout, and is shown as unconfirmed. */
    KEEP,

    /** The instance leaves at its usual time, because nothing points to a shared fault. */
    LOST_ALONE,

    /** The instance leaves, because its port refuses connections. */
    PORT_REFUSES,

    /** The instance leaves, because its service has enough confirmed instances. */
    ENOUGH_CONFIRMED,

    /** The instance leaves, because it has been unconfirmed for the longest allowed time. */
    TIME_OVER,

    /**
     * A new connection has replaced the registration, or the instance has been unhealthy for long
     * enough.
     */
    OBSOLETE,

    /** The instance leaves, because an operator has asked for that. */
    DISMISSED;

    public boolean keepsListed() {
        return this == NOT_DUE || this == UNDECIDED || this == KEEP;
    }
}
