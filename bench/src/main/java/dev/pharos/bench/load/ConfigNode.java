package dev.pharos.bench.load;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.HttpLoadConnection;
import dev.pharos.bench.server.BenchmarkServers;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A running node to which a database benchmark publishes configurations of 1 KB. */
record ConfigNode(EventLoopGroup loops, BenchmarkServers.Launch launch, int port)
        implements AutoCloseable {
    static final String CONTENT = "0123456789abcdef".repeat(63);
    private static final int FILLING_CLIENTS = 64;

    /** Starts a node without waiting for it. */
    static ConfigNode start(
            EventLoopGroup loops, String script, Path data, int port, List<String> flags)
            throws IOException {
        List<String> command =
                new ArrayList<>(List.of(script, "start", "--data=" + data, "--port=" + port));
        command.addAll(flags);
        return new ConfigNode(
                loops,
                BenchmarkServers.Launch.of(new ProcessBuilder(command), Path.of(data + ".log")),
                port);
    }

    /**
     * Waits until the node acknowledges a publish, and returns the milliseconds since its start.
     */
    double awaitFirstPublish() throws IOException, InterruptedException {
        byte[] request = EncodedRequests.httpPublish("c-0", System.nanoTime() + CONTENT);
        return launch.millisUntil(() -> HttpLoadConnection.accepts(loops, port, request));
    }

    /** Publishes this many configurations, named {@code c-0}, {@code c-1} and so on. */
    void fill(int configs) throws InterruptedException {
        AtomicInteger left = new AtomicInteger(configs);
        int done =
                new ConcurrentWriters(loops, port, FILLING_CLIENTS)
                        .send(
                                i -> EncodedRequests.httpPublish("c-" + i, i + CONTENT),
                                () -> left.decrementAndGet() < 0);
        if (done != configs) {
            throw new IllegalStateException(done + " of " + configs + " were acknowledged");
        }
    }

    /** Changes the configurations of {@link #fill} in turn, for the given time. */
    LatencyRecorder publish(int configs, int writers, long windowNanos)
            throws InterruptedException {
        LatencyRecorder latencies = new LatencyRecorder();
        String text = System.nanoTime() + CONTENT;
        AtomicLong end = new AtomicLong(); // It is set when all clients are connected.
        new ConcurrentWriters(loops, port, writers)
                .send(
                        i -> EncodedRequests.httpPublish("c-" + i % configs, text),
                        () -> {
                            long now = System.nanoTime();
                            end.compareAndSet(0, now + windowNanos);
                            return now > end.get();
                        },
                        latencies);
        return latencies;
    }

    @Override
    public void close() {
        launch.end();
    }
}
