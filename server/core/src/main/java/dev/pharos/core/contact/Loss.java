package dev.pharos.core.contact;

/** A lost contact with a client: how it was lost, and since when. */
public record Loss(LossCause cause, long sinceMillis) {
    /** A time that is earlier than any time of the clock. */
    public static final long NEVER = Long.MIN_VALUE / 2;
}
