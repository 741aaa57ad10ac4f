package dev.pharos.server.remote.link;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.link.side.RefusedException;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Spreads the batches of copies over gRPC connections by their size. Thread-safe, but only one
 * thread at a time may work on the same service. Its methods block.
 *
 * <p>At each change, a Nacos cluster replicates all instances of a connection in one message, and
 * its nodes accept at most 10 MiB.
 */
final class BatchConnections {
    /** A connection gets further services up to this size, so that each change stays cheap. */
    private static final long FILLED_BYTES = 1 << 20;

    /** A growing batch moves to another connection when its connection would exceed this size. */
    private static final long FULL_BYTES = 2 * FILLED_BYTES;

    /** The largest batch. Nacos encodes it in Base64, which adds a third. */
    private static final long BATCH_BYTES_MAX = 7 << 20;

    /**
     * The fields that Nacos adds to each instance, and to each service, when it replicates them.
     */
    private static final int OVERHEAD_BYTES = 300;

    private record Placement(NamingConnection connection, long bytes) {}

    private final NamingConnections connections;
    private final Map<ServiceName, Placement> placements = new HashMap<>();
    private final Map<NamingConnection, Long> loads = new LinkedHashMap<>();

    BatchConnections(NamingConnections connections) {
        this.connections = connections;
    }

    /**
     * Replaces the copies of a service. If a batch cannot leave its old connection, the session
     * ends, because the old copies would otherwise stay.
     */
    void send(ServiceName service, List<Instance> batch, Collection<Instance> before)
            throws IOException {
        long bytes = batch.stream().mapToLong(one -> bytes(service, one)).sum();
        if (bytes > BATCH_BYTES_MAX) {
            throw new RefusedException(
                    new Phrase(
                                    "the copies of this service exceed {limit} MB, which is the"
                                            + " most that a Nacos cluster can replicate for one"
                                            + " connection")
                            .with("limit", BATCH_BYTES_MAX >> 20));
        }
        Optional<Placement> old = find(service);
        NamingConnection connection = place(service, bytes);
        Optional<NamingConnection> left =
                old.map(Placement::connection).filter(one -> !one.equals(connection));
        try {
            connection.registerBatch(service, batch, before);
        } catch (RefusedException e) {
            put(service, old);
            throw e;
        } catch (IOException e) {
            left.ifPresent(one -> one.fail(Phrase.messageOf(e)));
            throw e;
        }
        // Both connections have the copies for a moment, so the server never lacks them.
        if (left.isPresent()) {
            try {
                left.get().registerBatch(service, List.of(), before);
            } catch (IOException e) {
                left.get().fail(Phrase.messageOf(e));
                throw e;
            }
        }
        if (batch.isEmpty()) {
            put(service, Optional.empty());
        }
    }

    private static long bytes(ServiceName service, Instance instance) {
        // An instance id repeats the name of the service, and the metadata is escaped as JSON.
        byte[] metadata = JsonWriter.object(json -> instance.metadata().forEach(json::text));
        return OVERHEAD_BYTES + 2L * service.grouped().length() + metadata.length;
    }

    private synchronized Optional<Placement> find(ServiceName service) {
        return Optional.ofNullable(placements.get(service));
    }

    private synchronized NamingConnection place(ServiceName service, long bytes)
            throws IOException {
        Placement old = placements.get(service);
        NamingConnection connection =
                old != null && mayStay(old, bytes) ? old.connection() : withRoom(service, bytes);
        put(service, Optional.of(new Placement(connection, bytes)));
        return connection;
    }

    private boolean mayStay(Placement old, long bytes) {
        long others = loads.getOrDefault(old.connection(), 0L) - old.bytes();
        return bytes <= old.bytes() || fits(others, bytes, FULL_BYTES);
    }

    private static boolean fits(long load, long bytes, long limit) {
        return load == 0 || load + bytes <= limit;
    }

    private NamingConnection withRoom(ServiceName service, long bytes) throws IOException {
        loads.putIfAbsent(connections.of(service), 0L);
        for (var load : loads.entrySet()) {
            if (load.getKey().namespace().equals(service.namespace())
                    && fits(load.getValue(), bytes, FILLED_BYTES)) {
                return load.getKey();
            }
        }
        return connections.open(service.namespace());
    }

    private synchronized void put(ServiceName service, Optional<Placement> placement) {
        find(service).ifPresent(old -> loads.merge(old.connection(), -old.bytes(), Long::sum));
        placement.ifPresent(now -> loads.merge(now.connection(), now.bytes(), Long::sum));
        placements.compute(service, (_, _) -> placement.orElse(null));
    }
}
