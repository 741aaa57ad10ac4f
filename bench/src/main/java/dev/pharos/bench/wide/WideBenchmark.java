package dev.pharos.bench.wide;

import dev.pharos.bench.connection.Traffic;
import dev.pharos.bench.load.ResultPrinter;
import dev.pharos.bench.server.BenchmarkServers;
import dev.pharos.bench.server.PharosNodes;
import dev.pharos.bench.server.ProcessStats;
import dev.pharos.bench.server.ThreeMembers;
import dev.pharos.server.diagnosis.PortOwner;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures the places where one thing goes to many clients. Run by {@code bench/wide}. */
public final class WideBenchmark {
    private static final int SETTLE_SECONDS = 3;
    private static final int CHANGES = 3;

    private final Clients clients;
    private final List<Long> pids = new ArrayList<>();

    private WideBenchmark(Clients clients, List<Integer> ports) throws Exception {
        this.clients = clients;
        for (int port : ports) {
            var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
            pids.add(PortOwner.find(address).orElseThrow().pid());
        }
    }

    /**
     * Takes {@code SCRIPT FOLDER NODES PORTS INSTANCES SUBSCRIBERS OLD_CLIENTS LISTENERS}. If the
     * ports are empty, starts the nodes.
     */
    public static void main(String[] arguments) {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
        Path folder = Path.of(arguments[1]);
        int code = 0;
        try (var single = new BenchmarkServers(loops, folder);
                var three = new PharosNodes(loops, arguments[0], folder)) {
            List<Integer> ports;
            if (!arguments[3].isEmpty()) {
                ports = Stream.of(arguments[3].split(",", -1)).map(Integer::valueOf).toList();
            } else if (arguments[2].equals("1")) {
                ports = List.of(single.node(arguments[0]).target().httpPort());
            } else {
                three.startAll();
                ports =
                        IntStream.range(0, ThreeMembers.SIZE)
                                .mapToObj(PharosNodes::httpPort)
                                .toList();
            }
            List<Integer> sizes = Stream.of(arguments).skip(4).map(Integer::valueOf).toList();
            try (Clients clients = new Clients(loops, ports)) {
                new WideBenchmark(clients, ports).service(sizes.get(0), sizes.get(1), sizes.get(2));
            }
            try (Clients clients = new Clients(loops, ports)) {
                new WideBenchmark(clients, ports).config(sizes.get(3));
            }
        } catch (Exception e) {
            System.err.println("bench/wide has failed: " + e);
            code = 1;
        }
        System.exit(code); // ends the clients
    }

    private void service(int instances, int subscribers, int oldClients) throws Exception {
        WideService service = new WideService(clients, instances);
        service.subscribe(subscribers);
        ResultPrinter.print("%d instances, %d gRPC subscribers:", List.of(instances, subscribers));
        repeat("a deployment of 20 s, and its last change", service::deploy);
        repeat("one change", service::change);
        service.unsubscribe();
        if (oldClients == 0) {
            return;
        }
        try (OldClients old = new OldClients(clients, service, oldClients)) {
            ResultPrinter.print("%d clients of the generation 1.x:", List.of(oldClients));
            measure(
                    "each reads the list over HTTP",
                    () -> {
                        long beginNanos = System.nanoTime();
                        old.poll();
                        return (System.nanoTime() - beginNanos) / 1e9;
                    });
            repeat("one change over UDP", old::change);
        }
    }

    private void config(int listeners) throws Exception {
        if (listeners > 0) {
            SharedConfig config = new SharedConfig(clients, listeners);
            ResultPrinter.print("a configuration of 100 KB, %d listeners:", List.of(listeners));
            repeat("one change", config::change);
        }
    }

    private void repeat(String name, Callable<Double> phase) throws Exception {
        for (int i = 0; i < CHANGES; i++) {
            measure(name, phase);
        }
    }

    /** Runs a phase, which returns the seconds until all clients were current. */
    private void measure(String name, Callable<Double> phase) throws Exception {
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        double cpuBefore = ProcessStats.cpuSeconds(pids);
        long bytesBefore = Traffic.bytes();
        double seconds = phase.call();
        ResultPrinter.print(
                "  %s: all current after %.2f s, %.2f s of CPU, %.1f MB sent",
                List.of(
                        name,
                        seconds,
                        ProcessStats.cpuSeconds(pids) - cpuBefore,
                        (Traffic.bytes() - bytesBefore) / 1e6));
    }
}
