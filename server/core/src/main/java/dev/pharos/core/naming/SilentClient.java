package dev.pharos.core.naming;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import java.util.Optional;

/**
 * The report of a client's owner that the client is silent. Times are on the clock of {@link
 * EphemeralCommand#atMillis}.
 *
 * @param sinceMillis the time of the client's last sign of life
 * @param isOneOff whether the client is a script. Only release 0.7.0 reads this.
 * @param kept present if the owner keeps the instances beyond their usual timeout
 */
public record SilentClient(
        ServiceName service,
        ClientId client,
        long sinceMillis,
        boolean isOneOff,
        Optional<Kept> kept) {

    /** Why instances are unconfirmed, and until when they stay listed at most. */
    public record Kept(UnconfirmedInstance.Reason reason, long untilMillis) {}
}
