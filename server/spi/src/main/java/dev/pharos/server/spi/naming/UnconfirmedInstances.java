package dev.pharos.server.spi.naming;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.UnconfirmedInstance;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The unconfirmed instances that this node lists. Thread-safe and non-blocking. */
public interface UnconfirmedInstances {
    /**
     * Returns the unconfirmed instances as of the last expiry check, ordered by service. The result
     * includes the instances that other reachable nodes keep.
     */
    List<UnconfirmedInstance> list();

    /**
     * Removes the unconfirmed instances that this node has decided to keep, and returns them. Each
     * node decides for its own clients, so call this on every node. Several nodes can return the
     * same instance.
     *
     * @param service the only service to change, or empty for all services
     */
    CompletionStage<List<UnconfirmedInstance>> remove(Optional<ServiceName> service);
}
