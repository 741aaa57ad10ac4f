package dev.pharos.bench.load;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.LoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import dev.pharos.bench.server.BenchmarkTarget;
import io.netty.channel.EventLoopGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;

/** Time from the start of a registration until a subscriber receives a push that includes it. */
record PushLatency(double p50Millis, double p99Millis, int awaited, int arrived) {
    private static final int SUBSCRIBERS = 20;
    private static final int WARM_UP_ROUNDS = 10;
    private static final long ROUND_MILLIS = 200;

    /**
     * Each round registers another port: not every server takes new metadata for a known address.
     */
    private static final int FIRST_PORT = 10_000;

    static PushLatency measure(EventLoopGroup loops, BenchmarkTarget target, int measured)
            throws Exception {
        return measure(loops, target, target, measured);
    }

    /** Measures with registrations at one server and subscriptions at another. */
    static PushLatency measure(
            EventLoopGroup loops,
            BenchmarkTarget registered,
            BenchmarkTarget subscribed,
            int measured)
            throws Exception {
        int rounds = WARM_UP_ROUNDS + measured;
        AtomicLongArray sentAt = new AtomicLongArray(rounds);
        ConcurrentLinkedQueue<Long> nanos = new ConcurrentLinkedQueue<>();
        List<GrpcLoadConnection> connections = new ArrayList<>();
        for (int i = 0; i < SUBSCRIBERS; i++) {
            Watch watch = new Watch(sentAt, new AtomicInteger(WARM_UP_ROUNDS), nanos);
            GrpcLoadConnection connection =
                    GrpcLoadConnection.open(loops, subscribed.grpcPort(), watch::pushed);
            connections.add(connection);
            connection.ask(EncodedRequests.subscribe("push"));
        }
        GrpcLoadConnection registrar =
                GrpcLoadConnection.open(loops, registered.grpcPort(), _ -> {});
        connections.add(registrar);
        for (int round = 0; round < rounds; round++) {
            sentAt.set(round, System.nanoTime());
            registrar.ask(EncodedRequests.register("push", "10.5.0.1", FIRST_PORT + round, 0));
            TimeUnit.MILLISECONDS.sleep(ROUND_MILLIS);
        }
        TimeUnit.SECONDS.sleep(1);
        connections.forEach(LoadConnection::close);
        List<Double> sorted = nanos.stream().sorted().map(n -> n / 1e6).toList();
        int last = sorted.size() - 1;
        return new PushLatency(
                last < 0 ? -1 : sorted.get(last / 2),
                last < 0 ? -1 : sorted.get(last * 99 / 100),
                SUBSCRIBERS * measured,
                sorted.size());
    }

    /**
     * Subscriber that records the latency of each round, given the next round that it waits for.
     */
    private record Watch(AtomicLongArray sentAt, AtomicInteger next, Queue<Long> nanos) {
        void pushed(byte[] push) {
            long now = System.nanoTime();
            int round = sentAt.length() - 1;
            while (round >= next.get()
                    && !ResponseBytes.contains(push, "\"port\":" + (FIRST_PORT + round))) {
                round--;
            }
            while (next.get() <= round) {
                nanos.add(now - sentAt.get(next.getAndIncrement()));
            }
        }
    }
}
