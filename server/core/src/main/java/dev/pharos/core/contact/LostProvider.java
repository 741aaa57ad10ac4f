package dev.pharos.core.contact;

import java.util.Set;

/**
 * A provider that is out of contact.
 *
 * @param clusters the Nacos clusters of its instances
 * @param sinceMillis the start of the loss. Its cause may have changed since then.
 * @param overdueMillis the time at which a heartbeat was missing
 * @param timeoutMillis the end of the heartbeat timeout
 */
public record LostProvider(
        Provider provider,
        Set<String> clusters,
        ClientInfo.Kind kind,
        Loss loss,
        long sinceMillis,
        long overdueMillis,
        long timeoutMillis,
        Absence absence) {

    /** Returns the earliest time at which another provider's contact counts as evidence. */
    long evidenceFromMillis() {
        return switch (loss.cause()) {
            case NO_HEARTBEAT -> overdueMillis;
            case CONNECTION_BROKE, RECONNECTING ->
                    loss.sinceMillis() + RetentionRule.CLOSING_MILLIS;
            case CONNECTION_TIMED_OUT ->
                    Math.max(sinceMillis, loss.sinceMillis() - RetentionRule.LIVENESS_CHECK_MILLIS);
            case CONNECTION_SILENT, NODE_RESTARTED, NODE_AWAY, NODE_UNREACHABLE ->
                    loss.sinceMillis();
        };
    }
}
