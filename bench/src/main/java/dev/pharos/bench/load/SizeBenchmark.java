package dev.pharos.bench.load;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import dev.pharos.bench.server.BenchmarkServers;
import dev.pharos.bench.server.BenchmarkTarget;
import dev.pharos.bench.server.ProcessStats;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Benchmark of one node with long lists and many instances. Run by {@code bench/size}. */
public final class SizeBenchmark {
    private static final int LIST_INSTANCES = 1_000;
    private static final int SUBSCRIBERS = 500;
    private static final int PUSH_ROUNDS = 10;
    private static final int CLIENTS = 1_000;
    private static final int SERVICE_INSTANCES = 10;

    private SizeBenchmark() {}

    /** Arguments: {@code SCRIPT FOLDER INSTANCES}. */
    public static void main(String[] arguments) throws Exception {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
        try (BenchmarkServers servers = new BenchmarkServers(loops, Path.of(arguments[1]))) {
            ResultPrinter.print("load average before: %s", List.of(ProcessStats.loadAverage()));
            BenchmarkServers.Started node = servers.node(arguments[0]);
            measureLongList(loops, node.target());
            node.launch().end();
            measureMemory(
                    loops, servers.node(arguments[0]).target(), Integer.parseInt(arguments[2]));
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    static void measureLongList(EventLoopGroup loops, BenchmarkTarget node) throws Exception {
        Semaphore pushes = new Semaphore(0);
        List<GrpcLoadConnection> subscribers = new ArrayList<>();
        try (Providers providers = Providers.connect(loops, node, LIST_INSTANCES)) {
            providers.register("long-", 1);
            for (int i = 0; i < SUBSCRIBERS; i++) {
                subscribers.add(
                        GrpcLoadConnection.open(
                                loops,
                                node.grpcPort(),
                                push ->
                                        pushes.release(
                                                ResponseBytes.isType(
                                                                push, "NotifySubscriberRequest")
                                                        ? 1
                                                        : 0)));
                subscribers.getLast().require(EncodedRequests.subscribe("long-0"));
            }
            awaitPushes(pushes); // a new subscriber gets the list once more
            GrpcLoadConnection changing = providers.connections().getFirst();
            double cpu = 0;
            long begin = 0;
            for (int round = 1; round <= 2 * PUSH_ROUNDS; round++) {
                if (round == PUSH_ROUNDS + 1) { // the first half warms up
                    cpu = ProcessStats.cpuSeconds(node.pid());
                    begin = System.nanoTime();
                }
                changing.require(EncodedRequests.register("long-0", Providers.ip(0), 80, -round));
                awaitPushes(pushes);
            }
            ResultPrinter.print(
                    "push of %d instances to %d subscribers: %.2f ms CPU a push, %.0f ms"
                            + " until all have it",
                    List.of(
                            LIST_INSTANCES,
                            SUBSCRIBERS,
                            (ProcessStats.cpuSeconds(node.pid()) - cpu)
                                    * 1e3
                                    / PUSH_ROUNDS
                                    / SUBSCRIBERS,
                            (System.nanoTime() - begin) / 1e6 / PUSH_ROUNDS));
        } finally {
            subscribers.forEach(GrpcLoadConnection::close);
        }
    }

    private static void awaitPushes(Semaphore pushes) throws InterruptedException {
        if (!pushes.tryAcquire(SUBSCRIBERS, 1, TimeUnit.MINUTES)) {
            throw new IllegalStateException(
                    pushes.availablePermits() + " of " + SUBSCRIBERS + " pushes arrived");
        }
    }

    static void measureMemory(EventLoopGroup loops, BenchmarkTarget node, int instances)
            throws Exception {
        try (Providers providers = Providers.connect(loops, node, CLIENTS)) {
            long before = ProcessStats.heapBytes(node.pid());
            int each = instances / CLIENTS;
            double perSecond =
                    providers.register(
                            each,
                            (client, service) ->
                                    "service-" + client / SERVICE_INSTANCES + "-" + service);
            double peak = ProcessStats.peakMegabytes(node.pid());
            ResultPrinter.print(
                    "%d instances, %d in a service: %.0f registrations a second, %d bytes"
                            + " of heap each, highest RSS %.0f MB",
                    List.of(
                            each * CLIENTS,
                            SERVICE_INSTANCES,
                            perSecond,
                            (ProcessStats.heapBytes(node.pid()) - before) / each / CLIENTS,
                            peak));
        }
    }
}
