package dev.pharos.server.remote.link;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The gRPC connections of a session. Each namespace has its own connections, and each connection
 * subscribes to a limited number of services. Thread-safe.
 */
final class NamingConnections implements AutoCloseable {
    /** Pharos allows 10,000 subscriptions for each connection. */
    private static final int SERVICES_MAX = 5_000;

    interface Opener {
        NamingConnection open(Namespace namespace) throws IOException;
    }

    private final Opener opener;
    private final Map<ServiceName, NamingConnection> byService = new ConcurrentHashMap<>();

    /** The number of services of each connection. */
    private final Map<NamingConnection, Integer> loads = new LinkedHashMap<>();

    private final Queue<NamingConnection> all = new ConcurrentLinkedQueue<>();
    private volatile boolean isClosed;

    NamingConnections(Opener opener) {
        this.opener = opener;
    }

    /** Returns the connection of a service. Blocks if a new connection is needed. */
    NamingConnection of(ServiceName service) throws IOException {
        NamingConnection known = byService.get(service);
        return known == null ? assign(service) : known;
    }

    private synchronized NamingConnection assign(ServiceName service) throws IOException {
        NamingConnection connection = withRoom(service.namespace());
        loads.merge(connection, 1, Integer::sum);
        byService.put(service, connection);
        return connection;
    }

    /**
     * Returns a connection that can take another service of a namespace. Opens one if necessary.
     */
    synchronized NamingConnection withRoom(Namespace namespace) throws IOException {
        for (var load : loads.entrySet()) {
            if (load.getKey().namespace().equals(namespace) && load.getValue() < SERVICES_MAX) {
                return load.getKey();
            }
        }
        NamingConnection opened = open(namespace);
        loads.put(opened, 0);
        return opened;
    }

    /** Opens a further connection, which is closed with the others. */
    NamingConnection open(Namespace namespace) throws IOException {
        NamingConnection opened = opener.open(namespace);
        all.add(opened);
        if (isClosed) {
            opened.close();
        }
        return opened;
    }

    /**
     * Returns whether a client's {@code IP:PORT} is one of these connections. r-nacos uses that
     * address as the end of the connection id.
     */
    boolean includes(String client) {
        return all.stream().anyMatch(one -> one.id().endsWith("_" + client));
    }

    synchronized void release(ServiceName service) {
        NamingConnection connection = byService.remove(service);
        if (connection != null) {
            loads.merge(connection, -1, Integer::sum);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        all.forEach(NamingConnection::close);
    }
}
