package dev.pharos.server.service.link.instances;

import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.link.Link;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.link.side.CopyRules;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.service.link.side.ThisSide;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.StageFailures;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Registers the copies from the other side in this cluster. To the cluster, the link looks like a
 * gRPC client of the node that runs it. So the copies are replicated like any ephemeral instances,
 * and they stay listed for the failover grace period if that node fails. Thread-safe.
 */
final class LocalCopies {
    private final ThisSide here;
    private final Caller caller;
    private final CopyMark mark;
    private final ClientId client;
    private volatile boolean isClosed;

    LocalCopies(ThisSide here, Link link) {
        this.here = here;
        this.caller = ThisSide.caller(link, "");
        this.mark = link.importMark();
        this.client =
                ClientId.connection(
                        "link-%s-%08x".formatted(link.name(), here.runtime().random().nextInt()));
    }

    /**
     * Returns the writer for the copies of a service. Copies of persistent instances are ephemeral
     * too, so that they keep the health that the other side has determined.
     */
    BatchWriter writer(ServiceName service) {
        return new BatchWriter(here.runtime(), batch -> write(service, batch));
    }

    private void write(ServiceName service, List<Instance> batch) throws IOException {
        register(service, batch.stream().map(one -> one.withEphemeral(true)).toList());
        if (isClosed) {
            close(); // this registration may have arrived after the first close
        }
    }

    /**
     * Removes the unwanted copies that a failed node has left. Returns whether there were any. The
     * caller must then try again, because they are removed only once the cluster has noticed the
     * failure.
     */
    boolean removeLeftovers(ServiceName service, List<Instance> wanted) throws RefusedException {
        Set<Instance.Address> leftovers = CopyRules.addresses(listed(service));
        wanted.forEach(one -> leftovers.remove(one.address()));
        if (!leftovers.isEmpty()) {
            // A deregistration also removes all instances of its own client, so it uses a client
            // without instances.
            ClientId cleaner = ClientId.connection(client + "-cleanup");
            ThisSide.await(
                    () ->
                            here.instances()
                                    .deregister(caller, service, cleaner, List.copyOf(leftovers)));
        }
        return !leftovers.isEmpty();
    }

    /**
     * Registers a batch. A lack of memory is not reported as a refusal, because a search for
     * invalid instances would not help.
     */
    private void register(ServiceName service, List<Instance> batch) throws IOException {
        try {
            StageFailures.await(here.instances().register(caller, service, client, batch));
        } catch (FaultException e) {
            Fault fault = e.fault();
            throw fault instanceof Fault.Unavailable || fault instanceof Fault.Busy
                    ? new PhrasedException(fault.phrase(), e)
                    : new RefusedException(fault.phrase());
        }
    }

    /** Returns the link's copies of a service that this cluster lists now. */
    List<Instance> listed(ServiceName service) {
        return here.instancesOf(service).stream().filter(mark::isOn).toList();
    }

    void close() {
        isClosed = true;
        here.instances().disconnect(client, ConnectionEnd.ORDERLY);
    }
}
