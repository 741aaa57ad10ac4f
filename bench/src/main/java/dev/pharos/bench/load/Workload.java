package dev.pharos.bench.load;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.HttpLoadConnection;
import dev.pharos.bench.connection.LoadConnection;
import dev.pharos.bench.server.BenchmarkTarget;
import io.netty.channel.EventLoopGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/**
 * One operation under load.
 *
 * @param before requests that set up the data, sent once
 * @param requests sent again and again
 * @param expected text that every correct answer contains
 */
record Workload(
        String name, boolean grpc, List<byte[]> before, List<byte[]> requests, String expected) {
    /**
     * Instances of each queried service. Over gRPC, each is registered by a connection of its own.
     */
    static final int HOSTS = 10;

    private static final int HTTP_CONNECTIONS = 16;
    private static final int GRPC_CONNECTIONS = 8;
    private static final int GRPC_IN_FLIGHT = 4;
    private static final int SERVICES = 96;
    private static final int INSTANCES = 960;
    private static final String CONTENT = "0123456789".repeat(100);

    /** Connections that set up the data at the first server, and those that load all servers. */
    record Clients(
            List<BenchmarkTarget> targets, List<LoadConnection> owners, List<LoadConnection> load)
            implements AutoCloseable {
        @Override
        public void close() {
            load.forEach(LoadConnection::close);
            owners.forEach(LoadConnection::close);
        }
    }

    Clients connect(EventLoopGroup loops, List<BenchmarkTarget> targets) throws Exception {
        return new Clients(
                targets,
                connect(loops, targets.subList(0, 1), grpc ? HOSTS : 1),
                connect(loops, targets, grpc ? GRPC_CONNECTIONS : HTTP_CONNECTIONS));
    }

    /** Measures with connections that last for this measurement. */
    Sample measure(
            EventLoopGroup loops, List<BenchmarkTarget> targets, int warmUpSeconds, int seconds)
            throws Exception {
        try (Clients clients = connect(loops, targets)) {
            return measure(clients, warmUpSeconds, seconds);
        }
    }

    /** Sets up the data, and measures the load; the connections stay open. */
    Sample measure(Clients clients, int warmUpSeconds, int seconds) throws Exception {
        for (int i = 0; i < before.size(); i++) {
            clients.owners.get(i % clients.owners.size()).ask(before.get(i));
        }
        int lanes = clients.load.size() * (grpc ? GRPC_IN_FLIGHT : 1);
        String answer = clients.targets.getFirst().bare() ? "" : expected;
        ClosedLoop load = new ClosedLoop(clients.load, lanes, requests, answer);
        try {
            TimeUnit.SECONDS.sleep(warmUpSeconds);
            return load.window(
                    seconds, clients.targets.stream().map(BenchmarkTarget::pid).toList());
        } finally {
            load.stop();
        }
    }

    private List<LoadConnection> connect(
            EventLoopGroup loops, List<BenchmarkTarget> targets, int count) throws Exception {
        List<LoadConnection> connections = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            BenchmarkTarget target = targets.get(i % targets.size());
            connections.add(
                    grpc
                            ? GrpcLoadConnection.open(loops, target.grpcPort(), _ -> {})
                            : new HttpLoadConnection(loops, target.httpPort()));
        }
        return connections;
    }

    /** Returns registrations over gRPC that repeat themselves after the first round. */
    static Workload grpcRegister() {
        return new Workload(
                "gRPC register",
                true,
                List.of(),
                many(INSTANCES, Workload::registered),
                EncodedRequests.SUCCESS);
    }

    /**
     * Returns registrations over gRPC of which each changes the metadata, so all nodes hear of it.
     */
    static Workload grpcChange() {
        return new Workload(
                "gRPC change",
                true,
                List.of(),
                many(
                        2 * INSTANCES,
                        k ->
                                EncodedRequests.register(
                                        "gc-" + k % INSTANCES,
                                        "10.1.0.1",
                                        8000,
                                        1 + k / INSTANCES)),
                EncodedRequests.SUCCESS);
    }

    static List<Workload> all() {
        List<byte[]> none = List.of();
        return List.of(
                grpcRegister(),
                grpcChange(),
                new Workload(
                        "gRPC query",
                        true,
                        hosts((s, h) -> EncodedRequests.register("gq-" + s, "10.2.0." + h, 80, 1)),
                        many(SERVICES, s -> EncodedRequests.query("gq-" + s)),
                        "\"ip\""),
                new Workload(
                        "gRPC publish",
                        true,
                        none,
                        many(INSTANCES, Workload::published),
                        EncodedRequests.SUCCESS),
                new Workload(
                        "gRPC get",
                        true,
                        many(SERVICES, s -> EncodedRequests.publish("gg-" + s, CONTENT)),
                        many(SERVICES, s -> EncodedRequests.get("gg-" + s)),
                        CONTENT),
                new Workload(
                        "HTTP register",
                        false,
                        none,
                        many(INSTANCES, Workload::httpRegistered),
                        "ok"),
                new Workload(
                        "HTTP beat",
                        false,
                        many(INSTANCES, Workload::httpRegistered),
                        many(INSTANCES, k -> EncodedRequests.httpBeat("hr-" + k % SERVICES, ip(k))),
                        "clientBeatInterval"),
                new Workload(
                        "HTTP query",
                        false,
                        hosts((s, h) -> EncodedRequests.httpRegister("hq-" + s, "10.3.0." + h)),
                        many(SERVICES, s -> EncodedRequests.httpQuery("hq-" + s)),
                        "\"ip\""),
                new Workload(
                        "HTTP publish",
                        false,
                        none,
                        many(
                                INSTANCES,
                                k -> EncodedRequests.httpPublish("hp-" + k % 48, k + CONTENT)),
                        "true"),
                new Workload(
                        "HTTP get",
                        false,
                        many(SERVICES, s -> EncodedRequests.httpPublish("hg-" + s, CONTENT)),
                        many(SERVICES, s -> EncodedRequests.httpGet("hg-" + s)),
                        CONTENT));
    }

    private static byte[] registered(int k) {
        return EncodedRequests.register("gr-" + k, "10.1.0.1", 8000, 1);
    }

    private static byte[] published(int k) {
        return EncodedRequests.publish("gp-" + k % 48, k + CONTENT);
    }

    private static byte[] httpRegistered(int k) {
        return EncodedRequests.httpRegister("hr-" + k % SERVICES, ip(k));
    }

    private static String ip(int k) {
        return "10.4." + k / 250 + "." + (k % 250 + 1);
    }

    static List<byte[]> many(int count, IntFunction<byte[]> request) {
        List<byte[]> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add(request.apply(i));
        }
        return List.copyOf(all);
    }

    private static List<byte[]> hosts(BiFunction<Integer, Integer, byte[]> request) {
        return many(SERVICES * HOSTS, i -> request.apply(i / HOSTS, i % HOSTS + 1));
    }
}
