package dev.pharos.core.config;

/**
 * Records the last publication of a change request that the configuration store has applied or
 * cancelled. The receipt is written atomically with the configurations, so after a crash it shows
 * whether they were published. A single receipt is enough, because change requests are published
 * one at a time.
 */
public record PublicationReceipt(long number, boolean isApplied) {

    public static final PublicationReceipt NONE = new PublicationReceipt(0, false);
}
