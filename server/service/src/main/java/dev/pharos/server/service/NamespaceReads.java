package dev.pharos.server.service;

import dev.pharos.core.model.Namespace;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Collects the addresses of clients that read from the watched namespaces. A read from any other
 * namespace costs only one lookup in a small set.
 *
 * <p>At most {@value #KEPT_MAX} readers are kept between two calls of {@link #drain}. The class is
 * thread-safe.
 */
public final class NamespaceReads {
    private static final int KEPT_MAX = 1000;

    private final Set<Reader> readers = ConcurrentHashMap.newKeySet();
    private volatile Set<Namespace> watched = Set.of();

    /** A client that has read from a namespace. */
    public record Reader(Namespace namespace, String ip) {}

    public void record(Namespace namespace, Caller caller) {
        if (watched.contains(namespace) && readers.size() < KEPT_MAX) {
            readers.add(new Reader(namespace, caller.claimedIp()));
        }
    }

    /**
     * Returns the clients that have read from a watched namespace since the last call. From now on,
     * the namespaces in {@code next} are watched.
     */
    List<Reader> drain(Set<Namespace> next) {
        watched = Set.copyOf(next);
        List<Reader> drained = List.copyOf(readers);
        drained.forEach(readers::remove);
        return drained;
    }
}
