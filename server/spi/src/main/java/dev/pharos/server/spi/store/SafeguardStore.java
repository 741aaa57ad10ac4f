package dev.pharos.server.spi.store;

import dev.pharos.core.review.Safeguard;
import java.util.Set;

/**
 * Records in the database which namespaces are protected and which check syntax. This is a copy of
 * the cluster's settings, kept in the same database as the configurations.
 *
 * <p>Methods are thread-safe and block the caller. They throw a {@code FaultException} on failure.
 * The fault is {@code Denied} if the database account does not have a required privilege.
 */
public interface SafeguardStore {

    Set<Safeguard> read();

    void add(Safeguard safeguard);

    /**
     * Removes the record of a namespace's protection or syntax check. Does nothing if there is no
     * such record.
     */
    void remove(Safeguard safeguard);
}
