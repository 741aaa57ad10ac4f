package dev.pharos.core.contact;

/**
 * The time that a living client needs to register again, once it can reach a node. No other part of
 * {@link RetentionRule} knows an SDK.
 */
public enum ReturnTime {
    /** The Java client tries to connect at least every 5 s, and then registers within 3 s. */
    STANDARD(10_000),

    /** The Python SDK 3.2 registers again on a timer of 30 s, and not when it reconnects. */
    PYTHON_GRPC(40_000);

    static final ReturnTime LONGEST = PYTHON_GRPC;

    private final long millis;

    ReturnTime(long millis) {
        this.millis = millis;
    }

    public long millis() {
        return millis;
    }
}
