package dev.pharos.server.spi;

import dev.pharos.core.model.Fault;
import java.util.Optional;

/** Tells whether clients should use this node. Thread: any; never blocks. */
public interface Readiness {
    /** Readiness of a node that runs alone. */
    Readiness ALWAYS = Optional::empty;

    /** Returns why clients should use another node: this one is sick, drained or removed. */
    Optional<Fault> unreadyReason();

    /**
     * Returns why this node is not ready. A drain, a database outage and a wrong store of
     * configurations do not count, because the node still has all services.
     */
    default Optional<Fault> outageReason() {
        return unreadyReason();
    }

    /** Returns why this node serves no client at all, if it was removed from its cluster. */
    default Optional<Fault> removedReason() {
        return Optional.empty();
    }
}
