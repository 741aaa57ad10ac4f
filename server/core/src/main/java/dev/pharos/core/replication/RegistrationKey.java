package dev.pharos.core.replication;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;

/** The key of a replicated entry. It identifies one client's registration for one service. */
public record RegistrationKey(ServiceName service, ClientId client)
        implements Comparable<RegistrationKey> {
    @Override
    public int compareTo(RegistrationKey other) {
        int byService = service.compareTo(other.service);
        return byService != 0 ? byService : client.compareTo(other.client);
    }
}
