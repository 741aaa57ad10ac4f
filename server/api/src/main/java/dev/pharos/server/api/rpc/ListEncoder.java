package dev.pharos.server.api.rpc;

import dev.pharos.core.model.ServiceName;
import dev.pharos.server.api.json.naming.ServiceJson;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.spi.client.ServiceList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Reads and encodes long instance lists for pushes, on its own thread.
 *
 * <p>All waiting pushes for the same service share one encoded list. Without this sharing, a
 * service that changes constantly would be encoded again for each subscriber.
 */
final class ListEncoder {
    private final InstanceService instances;
    private final Executor thread;

    // Only the encoder's thread uses these fields.
    private @Nullable ServiceName service;
    private @Nullable ServiceList newest;
    private long readNanos;

    /** Creates an encoder. The executor must run only one task at a time. */
    ListEncoder(InstanceService instances, Executor thread) {
        this.instances = instances;
        this.thread = thread;
    }

    /**
     * Encodes the instance list of a service. The list includes all changes that were made before
     * this call.
     */
    CompletionStage<ServiceList> encode(
            ServiceName wanted, String clusters, ConnectedClient receiver) {
        long sinceNanos = System.nanoTime();
        return CompletableFuture.supplyAsync(
                () -> {
                    ServiceList list = read(wanted, sinceNanos);
                    receiver.prepare(ServiceJson.grpcEnd(list.view(), clusters, false));
                    return list;
                },
                thread);
    }

    private ServiceList read(ServiceName wanted, long sinceNanos) {
        ServiceList list = newest;
        if (list == null || !wanted.equals(service) || readNanos - sinceNanos < 0) {
            readNanos = System.nanoTime();
            list = instances.list(wanted);
            newest = list;
            service = wanted;
        }
        return list;
    }
}
