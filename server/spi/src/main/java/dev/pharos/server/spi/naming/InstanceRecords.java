package dev.pharos.server.spi.naming;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The events, heartbeats and health checks of instances that one node has recorded. All times are
 * converted to the wall clock of the calling node.
 *
 * <p>A stage fails if the node does not respond. Thread-safe and non-blocking.
 */
public interface InstanceRecords {
    /** The maximum number of removed instances that {@link #removals} returns. */
    int REMOVALS_MAX = 1_000;

    /**
     * The last heartbeat or health check of an instance.
     *
     * @param atMillis the time of the heartbeat or check, or empty if no heartbeat has reached this
     *     node yet
     * @param check the outcome of the health check, or empty for a heartbeat
     */
    record Contact(
            Instance.Address address, Optional<Long> atMillis, Optional<Prober.Outcome> check) {}

    /** The event that removed an instance. The instance has not registered again since then. */
    record Removal(ServiceName service, InstanceEvent event) {}

    /**
     * Returns the latest events of a service, oldest first. This also works for a service that no
     * longer exists.
     */
    CompletionStage<List<InstanceEvent>> events(ServiceName service);

    /**
     * Returns the removed instances whose addresses match the filter, across all services. Returns
     * at most {@link #REMOVALS_MAX}.
     */
    CompletionStage<List<Removal>> removals(AddressFilter filter);

    /**
     * Returns the last heartbeat or health check of each given instance. The result includes only
     * instances that send heartbeats or that this node checks.
     */
    CompletionStage<List<Contact>> contacts(ServiceName service, List<Instance.Address> addresses);
}
