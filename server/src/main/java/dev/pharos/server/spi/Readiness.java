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
     * Like {@link #unreadyReason}, but ignores a drain, a database outage and a wrongly configured
     * store. In those cases the node can still serve all services.
     */
    default Optional<Fault> outageReason() {
        return unreadyReason();
    }

    /**
     * Returns a fault if this node was removed from its cluster. Such a node serves no clients at
     * all.
     */
    default Optional<Fault> removedReason() {
        return Optional.empty();
    }
}
