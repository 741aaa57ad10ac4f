package dev.pharos.bench.wide;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import io.netty.channel.EventLoopGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The gRPC connections of one run, spread over the nodes. They send health checks. */
final class Clients implements AutoCloseable {
    private static final int GRPC_OFFSET = 1000;
    private static final int CONCURRENT = 32;

    private final EventLoopGroup loops;
    private final List<Integer> httpPorts;
    private final Queue<GrpcLoadConnection> all = new ConcurrentLinkedQueue<>();
    private final Future<?> checks;

    interface Start<T> {
        T run(int number) throws Exception;
    }

    Clients(EventLoopGroup loops, List<Integer> httpPorts) {
        this.loops = loops;
        this.httpPorts = httpPorts;
        byte[] check = EncodedRequests.healthCheck();
        this.checks =
                loops.scheduleAtFixedRate(
                        () -> all.forEach(one -> one.send(check, (_, _) -> {})),
                        5,
                        5,
                        TimeUnit.SECONDS);
    }

    EventLoopGroup loops() {
        return loops;
    }

    int httpPort(int client) {
        return httpPorts.get(client % httpPorts.size());
    }

    GrpcLoadConnection connect(int client, Consumer<byte[]> pushes) throws Exception {
        GrpcLoadConnection opened =
                GrpcLoadConnection.open(loops, httpPort(client) + GRPC_OFFSET, pushes);
        all.add(opened);
        return opened;
    }

    /** Starts so many clients, several at a time, and returns them in their order. */
    static <T> List<T> startAll(int count, Start<T> start) throws Exception {
        List<Callable<T>> tasks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int number = i;
            tasks.add(() -> start.run(number));
        }
        List<T> started = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(CONCURRENT)) {
            for (Future<T> one : pool.invokeAll(tasks)) {
                started.add(one.get());
            }
        }
        return started;
    }

    @Override
    public void close() {
        checks.cancel(false);
        all.forEach(GrpcLoadConnection::close);
    }
}
