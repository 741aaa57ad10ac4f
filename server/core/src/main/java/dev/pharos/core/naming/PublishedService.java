package dev.pharos.core.naming;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import java.util.List;

/**
 * The instances that one client has registered for a service.
 *
 * @param heardMillis the time of the client's last heartbeat or registration, on the clock of
 *     {@link EphemeralCommand#atMillis}
 */
public record PublishedService(
        ClientId client, ServiceName service, List<Instance> instances, long heardMillis) {
    public PublishedService {
        instances = List.copyOf(instances);
    }
}
