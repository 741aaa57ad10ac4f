package dev.pharos.server.spi;

import dev.pharos.core.model.Fault;
import java.util.Optional;

/** Reports whether clients should use this node. Thread-safe and non-blocking. */
public interface Readiness {
    /** The readiness of a standalone node, which is always ready. */
    Readiness ALWAYS = Optional::empty;

    /**
     * Returns the reason why clients should use another node, or empty if this node is ready. A
     * node is not ready if it is unhealthy, drained or removed.
     */
    Optional<Fault> unreadyReason();

    /**
     * Returns the reason why this node cannot serve service discovery, or empty if it can. Unlike
     * {@link #unreadyReason}, this ignores a drain, a database outage and wrong database settings,
     * because service discovery still works in those cases.
     */
    default Optional<Fault> outageReason() {
        return unreadyReason();
    }

    /**
     * Returns whether a majority of the nodes does not answer, but may still be running. Clients
     * may then have a better node. This node stays ready, because it may also be the last node that
     * works.
     */
    default boolean isCutOff() {
        return false;
    }

    /**
     * Returns a fault if this node was removed from its cluster. Such a node serves no clients at
     * all.
     */
    default Optional<Fault> removedReason() {
        return Optional.empty();
    }
}
