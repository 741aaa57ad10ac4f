package dev.pharos.server.remote.link;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.link.side.Pace;
import dev.pharos.server.service.link.side.RefusedException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Registers single instances at r-nacos over gRPC. Unlike HTTP, gRPC cannot remove an instance that
 * another connection has registered since.
 */
record RNacosInstances(NamingConnections connections, Pace pace) implements InstanceApi {
    @Override
    public void register(ServiceName service, Instance copy, Optional<Instance> old)
            throws IOException {
        pace.await();
        NamingConnection connection = connections.of(service);
        // r-nacos keeps the old weight if the new weight is the default.
        boolean resetsWeight =
                copy.weight() == 1 && old.filter(one -> one.weight() != 1).isPresent();
        if (resetsWeight) {
            connection.deregister(service, copy);
        }
        if (old.isEmpty() || resetsWeight) {
            // r-nacos remembers the first metadata of an address, and gives it to later instances
            // there. They would look like copies, so the first registration has no metadata.
            connection.register(service, copy.withMetadata(Map.of()));
        }
        try {
            connection.register(service, copy);
        } catch (RefusedException e) {
            connection.deregister(
                    service, copy); // without its mark, it would look like an original
            throw e;
        }
    }

    @Override
    public void deregister(ServiceName service, Instance copy) throws IOException {
        pace.await();
        connections.of(service).deregister(service, copy);
    }

    @Override
    public boolean endsWithConnection() {
        return true;
    }

    /** Returns true, because the health checks of the connection keep all its copies alive. */
    @Override
    public boolean keepAlive(ServiceName service, Instance copy) {
        return true;
    }
}
