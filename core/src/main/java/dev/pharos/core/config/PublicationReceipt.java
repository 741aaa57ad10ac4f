package dev.pharos.core.config;

/**
 * Records the outcome of the last attempt to publish a change request: the attempt was either
 * applied or cancelled. This record is written atomically with the configurations. So after a
 * crash, it shows whether the configurations were published. Older attempts need no record, because
 * a new attempt begins only after the previous attempt has ended.
 */
public record PublicationReceipt(long number, boolean isApplied) {

    public static final PublicationReceipt NONE = new PublicationReceipt(0, false);
}
