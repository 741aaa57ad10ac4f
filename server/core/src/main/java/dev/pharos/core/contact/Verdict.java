package dev.pharos.core.contact;

/** The decision of {@link RetentionRule} about an instance whose client is lost. */
public enum Verdict {
    /** The instance stays, because its usual timeout or grace period is still running. */
    NOT_DUE,

    /** The instance stays for a moment, because the answers to a roll call are about to arrive. */
    UNDECIDED,

    /** The instance stays beyond its usual timeout, and is shown as unconfirmed. */
    KEEP,

    /** The instance leaves, because no fault explains the loss of its client. */
    DEAD,

    /** The instance leaves, because other instances of its Nacos cluster are in contact. */
    ENOUGH_CONFIRMED,

    /** The instance leaves, because it has been unconfirmed for the longest allowed time. */
    TIME_OVER,

    /**
     * A new connection has replaced the registration, or the instance has been out of service for
     * long enough.
     */
    OBSOLETE,

    /** The instance leaves, because an operator has asked for that. */
    DISMISSED;

    public boolean keepsListed() {
        return this == NOT_DUE || this == UNDECIDED || this == KEEP;
    }
}
