package dev.pharos.server.spi.store;

import dev.pharos.core.review.Safeguard;
import java.util.Set;

/**
 * Keeps a copy of the namespaces' safeguards in the database that holds their configurations.
 *
 * <p>Methods are thread-safe and block the caller. They throw a {@code FaultException} on failure.
 * The fault is {@code Denied} if the database account does not have a required privilege.
 */
public interface SafeguardStore {

    Set<Safeguard> read();

    void add(Safeguard safeguard);

    /** Removes a safeguard. Does nothing if the safeguard is not stored. */
    void remove(Safeguard safeguard);
}
