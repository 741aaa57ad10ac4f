package dev.pharos.core.config;

/**
 * Records whether the last attempt to publish a change request was applied or cancelled.
 *
 * <p>This record is written atomically with the configurations, so it is reliable even after a
 * crash. Only one attempt runs at a time, so older attempts need no record.
 */
public record PublicationReceipt(long number, boolean isApplied) {

    public static final PublicationReceipt NONE = new PublicationReceipt(0, false);
}
