package dev.pharos.server.spi.naming;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * One node's records of the instances of its services. All times are by the wall clock of the
 * calling node.
 *
 * <p>Fails: every stage, if the node does not answer. Thread: any; never blocks.
 */
public interface InstanceRecords {
    /** Most removals that a node returns. */
    int REMOVALS_MAX = 1_000;

    /**
     * Last heartbeat or health check of an instance.
     *
     * @param atMillis absent if it sends heartbeats, but none has reached this node
     * @param check absent for a heartbeat
     */
    record Contact(
            Instance.Address address, Optional<Long> atMillis, Optional<Prober.Outcome> check) {}

    /** Removal of an instance that has not registered again. */
    record Removal(ServiceName service, InstanceEvent event) {}

    /** Returns the latest events of a service, oldest first; also if the service is gone. */
    CompletionStage<List<InstanceEvent>> events(ServiceName service);

    /** Returns the removals at an address, in all services. Limit: {@link #REMOVALS_MAX}. */
    CompletionStage<List<Removal>> removals(AddressFilter filter);

    /** Returns the contacts of those instances that send heartbeats, or that this node checks. */
    CompletionStage<List<Contact>> contacts(ServiceName service, List<Instance.Address> addresses);
}
