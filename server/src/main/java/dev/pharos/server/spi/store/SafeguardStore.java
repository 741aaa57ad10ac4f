package dev.pharos.server.spi.store;

import dev.pharos.core.review.Safeguard;
import java.util.Set;

/**
 * Copy of the safeguards of namespaces, in the database that holds their configurations.
 *
 * <p>Fails: throws {@code FaultException}; {@code Denied} if the account of the database lacks a
 * right. Thread: any; blocks.
 */
public interface SafeguardStore {

    Set<Safeguard> read();

    void add(Safeguard safeguard);

    /** Removes a safeguard; no effect if it is not stored. */
    void remove(Safeguard safeguard);
}
