package dev.pharos.server.remote.link;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import java.io.IOException;
import java.util.Optional;

/** Registers and removes single instances on the other side. Thread-safe. Its methods block. */
interface InstanceApi {
    /**
     * Registers a copy.
     *
     * @param old the link's copy that the server lists at the same address
     */
    void register(ServiceName service, Instance copy, Optional<Instance> old) throws IOException;

    void deregister(ServiceName service, Instance copy) throws IOException;

    /**
     * Returns whether the copies end with the connection. Otherwise ephemeral copies need {@link
     * #keepAlive}.
     */
    boolean endsWithConnection();

    /**
     * Sends a heartbeat for an ephemeral copy. Returns false if the copy must be registered again
     * instead.
     */
    boolean keepAlive(ServiceName service, Instance copy) throws IOException;
}
