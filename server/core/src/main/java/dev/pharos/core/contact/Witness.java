package dev.pharos.core.contact;

import dev.pharos.core.model.ClientId;

/**
 * A provider that is in contact with its node. Its contact shows that its path works, and that it
 * can take calls.
 *
 * @param sinceMillis the start of the contact, which has not been interrupted since then
 * @param heardMillis the latest time at which the contact certainly worked
 * @param hasReturned whether the contact began with a return after a loss
 */
public record Witness(
        ClientId client, String path, long sinceMillis, long heardMillis, boolean hasReturned) {
    public Witness heardAt(long otherMillis) {
        return new Witness(client, path, sinceMillis, otherMillis, hasReturned);
    }
}
