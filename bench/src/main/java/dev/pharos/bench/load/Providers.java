package dev.pharos.bench.load;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.server.BenchmarkTarget;
import io.netty.channel.EventLoopGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;

/**
 * gRPC clients with an address and metadata of their own, whose instances stay until they are
 * closed.
 */
public record Providers(List<GrpcLoadConnection> connections) implements AutoCloseable {
    /** Clients that register at the same time. */
    private static final int CONCURRENT = 32;

    public static Providers connect(EventLoopGroup loops, BenchmarkTarget server, int count)
            throws Exception {
        List<GrpcLoadConnection> connections = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            connections.add(GrpcLoadConnection.open(loops, server.grpcPort(), _ -> {}));
        }
        return new Providers(connections);
    }

    /** Returns the address of a client. */
    public static String ip(int client) {
        return "10.6." + client / 250 + "." + (client % 250 + 1);
    }

    /** Lets each client register in so many services, and returns the registrations a second. */
    public double register(String prefix, int services) throws Exception {
        return register(services, (_, service) -> prefix + service);
    }

    /** As above; {@code names} returns the name for the numbers of a client and of its service. */
    public double register(int services, BiFunction<Integer, Integer, String> names)
            throws Exception {
        List<Callable<Void>> clients = new ArrayList<>();
        for (int i = 0; i < connections.size(); i++) {
            int client = i;
            clients.add(
                    () -> {
                        for (int service = 0; service < services; service++) {
                            connections
                                    .get(client)
                                    .require(
                                            EncodedRequests.register(
                                                    names.apply(client, service),
                                                    ip(client),
                                                    80,
                                                    client));
                        }
                        return null;
                    });
        }
        try (ExecutorService threads =
                Executors.newFixedThreadPool(CONCURRENT, Thread.ofVirtual().factory())) {
            long begin = System.nanoTime();
            for (Future<Void> done : threads.invokeAll(clients)) {
                done.get();
            }
            return clients.size() * (double) services * 1e9 / (System.nanoTime() - begin);
        }
    }

    @Override
    public void close() {
        connections.forEach(GrpcLoadConnection::close);
    }
}
