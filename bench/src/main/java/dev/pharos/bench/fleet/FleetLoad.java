package dev.pharos.bench.fleet;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import dev.pharos.bench.load.ResultPrinter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Starts the clients of a fleet, deploys them again, and changes their shared configuration. */
final class FleetLoad {
    /** How long an old instance keeps running after its successor has registered. */
    private static final int OVERLAP_SECONDS = 2;

    private static final int CURRENT_SECONDS_MAX = 120;
    private static final int STARTING_MAX = 50;
    private static final String CONTENT = " limit=100".repeat(100);

    private final Fleet fleet;
    private final String token;

    /** Each service replaces one of its instances in this time. */
    private final Duration stepTime;

    private final Map<Integer, FleetClient> clients = new ConcurrentHashMap<>();
    private int stepsDone;

    private interface Task {
        void run(int number) throws Exception;
    }

    /**
     * Logs in once. All clients share that login, so that no password check is part of the load.
     */
    FleetLoad(Fleet fleet, Duration stepTime) throws Exception {
        this.fleet = fleet;
        this.stepTime = stepTime;
        this.token = fleet.retry(() -> fleet.cluster().logIn(0));
    }

    void startClients() throws Exception {
        try (GrpcLoadConnection admin = fleet.cluster().connect(0, _ -> {})) {
            publish(admin, Fleet.SHARED_CONFIG, 0);
            if (ResponseBytes.contains(
                    admin.ask(EncodedRequests.query(fleet.name(0))), EncodedRequests.SUCCESS)) {
                ResultPrinter.print("  warning: this cluster does not require logins", List.of());
            }
            for (int service = 0; service < fleet.services().size(); service++) {
                publish(admin, fleet.name(service), 0);
            }
        }
        TimeUnit.SECONDS.sleep(2); // Nacos acknowledges a publish before it serves the content.
        int count = fleet.services().size() * Fleet.INSTANCES;
        inParallel(
                count,
                STARTING_MAX,
                number -> {
                    var client = new FleetClient(fleet, number, 0, token);
                    client.listen();
                    client.register();
                    clients.put(number, client);
                });
        inParallel(
                count,
                STARTING_MAX,
                number -> Objects.requireNonNull(clients.get(number)).subscribe());
        awaitCurrent();
    }

    /** Replaces one instance of every service in each step, and waits until all clients know it. */
    void deploy(int steps) throws Exception {
        int services = fleet.services().size();
        long beginNanos = System.nanoTime();
        inParallel(
                services,
                services,
                service -> {
                    for (int step = 0; step < steps; step++) {
                        sleepUntil(
                                beginNanos
                                        + stepTime.toNanos() * step
                                        + stepTime.toNanos() * service / services);
                        replace(service, stepsDone + step);
                    }
                });
        stepsDone += steps;
        awaitCurrent();
    }

    /** Starts a new process, and then stops the old process. */
    private void replace(int service, int step) throws Exception {
        int number = service * Fleet.INSTANCES + step % Fleet.INSTANCES;
        Timeline changes = fleet.services().get(service);
        var successor = new FleetClient(fleet, number, step + 1, token);
        successor.listen();
        successor.subscribe();
        changes.addChange();
        successor.register();
        TimeUnit.SECONDS.sleep(OVERLAP_SECONDS);
        changes.addChange();
        Objects.requireNonNull(clients.put(number, successor)).stop();
    }

    /** Publishes the shared configuration at a node, and waits until all clients have it. */
    void changeSharedConfig(int node) throws Exception {
        try (GrpcLoadConnection admin = fleet.cluster().connect(node, _ -> {})) {
            fleet.sharedConfig().addChange();
            publish(admin, Fleet.SHARED_CONFIG, fleet.sharedConfig().changes());
        }
        awaitCurrent();
    }

    private void publish(GrpcLoadConnection admin, String dataId, int change) throws Exception {
        byte[] request =
                EncodedRequests.withToken(EncodedRequests.publish(dataId, change + CONTENT), token);
        fleet.retry(() -> admin.require(request));
    }

    /** Waits until all clients have all changes. Throws if that takes too long. */
    private void awaitCurrent() throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(CURRENT_SECONDS_MAX);
        while (!clients.values().stream().allMatch(FleetClient::isCurrent)) {
            if (System.nanoTime() - endNanos > 0) {
                throw new IllegalStateException(
                        "%d clients still lack a change after %d s; first failure: %s"
                                .formatted(
                                        clients.values().stream()
                                                .filter(client -> !client.isCurrent())
                                                .count(),
                                        CURRENT_SECONDS_MAX,
                                        Objects.requireNonNullElse(
                                                fleet.failures().peek(), "none")));
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    private static void inParallel(int count, int threadsMax, Task task) throws Exception {
        ExecutorService threads =
                Executors.newFixedThreadPool(threadsMax, Thread.ofVirtual().factory());
        try {
            List<Future<Integer>> results =
                    IntStream.range(0, count)
                            .mapToObj(
                                    number ->
                                            threads.submit(
                                                    () -> {
                                                        task.run(number);
                                                        return number;
                                                    }))
                            .toList();
            for (Future<Integer> result : results) {
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    static void sleepUntil(long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nanos - System.nanoTime());
    }
}
