package dev.pharos.bench.fleet;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import dev.pharos.bench.load.Providers;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * One process of an application. It provides one service, subscribes to ten services, and listens
 * to five configurations. Like the Java client, it sends a health check after five seconds without
 * a message, and it moves to the next node when its connection ends.
 */
final class FleetClient {
    private static final int SUBSCRIPTIONS = 10;
    private static final int LISTENERS = 5;
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final String VERSION = "\"v\":\"";

    private final Fleet fleet;
    private final int number;
    private final int service;
    private final int version;
    private final String token;
    private final Semaphore notifications = new Semaphore(0);
    private final Map<String, String> md5ByDataId = new TreeMap<>();

    /** How many changes of each subscribed service this client knows. */
    private final Map<Integer, Integer> serviceChanges = new ConcurrentHashMap<>();

    private volatile GrpcLoadConnection connection;
    private volatile boolean isMoving;
    private int moves;
    private volatile int configChanges;
    private volatile long activeNanos;
    private volatile boolean isStopped;

    /**
     * Connects to a node. {@code version} is the number of this replacement within its service, or
     * 0 for an original instance.
     */
    FleetClient(Fleet fleet, int number, int version, String token) throws Exception {
        this.fleet = fleet;
        this.number = number;
        this.service = number / Fleet.INSTANCES;
        this.version = version;
        this.token = token;
        this.connection = connect();
        this.activeNanos = System.nanoTime();
    }

    private GrpcLoadConnection connect() throws Exception {
        GrpcLoadConnection opened =
                fleet.retry(() -> fleet.cluster().connect(number + moves++, this::pushed));
        var _ =
                opened.ended()
                        .thenRun(
                                () -> {
                                    isMoving = true;
                                    notifications.release();
                                });
        return opened;
    }

    /** Reads the configurations, and starts to listen to them. */
    void listen() throws Exception {
        fetch(Fleet.SHARED_CONFIG);
        for (int i = 0; i < LISTENERS - 1; i++) {
            fetch(fleet.name(service + i));
        }
        fetchChanged();
        Thread.startVirtualThread(this::run);
    }

    void subscribe() throws Exception {
        for (int i = 1; i <= SUBSCRIPTIONS; i++) {
            byte[] list = ask(EncodedRequests.subscribe(fleet.name(service + i)));
            // A push that has arrived in the meantime is newer.
            serviceChanges.putIfAbsent((service + i) % fleet.services().size(), changesIn(list));
        }
    }

    void register() throws Exception {
        ask(
                EncodedRequests.register(
                        fleet.name(service), Providers.ip(number), 80 + version, version));
    }

    void stop() throws Exception {
        ask(
                EncodedRequests.deregister(
                        fleet.name(service), Providers.ip(number), 80 + version, version));
        isStopped = true;
        connection.close();
    }

    boolean isCurrent() {
        return !isMoving
                && configChanges == fleet.sharedConfig().changes()
                && serviceChanges.entrySet().stream()
                        .allMatch(
                                known ->
                                        known.getValue()
                                                == fleet.services().get(known.getKey()).changes());
    }

    private void run() {
        try {
            while (!isStopped) {
                long leftNanos = activeNanos + CHECK_NANOS - System.nanoTime();
                if (isMoving) {
                    move();
                } else if (leftNanos <= 0) {
                    send(EncodedRequests.healthCheck());
                } else if (notifications.tryAcquire(leftNanos, TimeUnit.NANOSECONDS) && !isMoving) {
                    fetchChanged();
                }
            }
        } catch (Exception e) {
            fleet.failures().add("client " + number + " has given up: " + e);
        }
    }

    /** Connects to the next node, and repeats the registration, subscriptions and listeners. */
    private void move() throws Exception {
        connection.close();
        connection = connect();
        register();
        subscribe();
        fetchChanged();
        isMoving = false;
    }

    private void fetchChanged() throws Exception {
        byte[] changed = ask(EncodedRequests.listen(md5ByDataId));
        if (ResponseBytes.contains(changed, '"' + Fleet.SHARED_CONFIG + '"')) {
            fetch(Fleet.SHARED_CONFIG);
            notifications.release(); // listens again, with the new md5
        }
    }

    private void fetch(String dataId) throws Exception {
        byte[] response = ask(EncodedRequests.get(dataId));
        md5ByDataId.put(dataId, ResponseBytes.quotedAfter(response, "\"md5\":\""));
        if (dataId.equals(Fleet.SHARED_CONFIG)) {
            int changes = (int) ResponseBytes.numberAfter(response, "\"content\":\"");
            fleet.sharedConfig().received(configChanges, changes);
            configChanges = changes;
        }
    }

    private byte[] ask(byte[] request) throws Exception {
        return send(EncodedRequests.withToken(request, token));
    }

    private byte[] send(byte[] request) throws Exception {
        byte[] response = fleet.retry(() -> isGone() ? new byte[0] : connection.require(request));
        activeNanos = System.nanoTime();
        return response;
    }

    private boolean isGone() {
        return isStopped || connection.ended().toCompletableFuture().isDone();
    }

    private void pushed(byte[] message) {
        activeNanos = System.nanoTime();
        if (ResponseBytes.isType(message, "NotifySubscriberRequest")) {
            readList(message);
        } else if (ResponseBytes.isType(message, "ConfigChangeNotifyRequest")) {
            notifications.release();
        }
    }

    /**
     * Counts the changes that a list contains. Each new instance is a change, and so is each old
     * instance that is gone.
     */
    private static int changesIn(byte[] list) {
        int replacements = (int) ResponseBytes.largestAfter(list, VERSION);
        return 2 * replacements + Fleet.INSTANCES - ResponseBytes.count(list, VERSION);
    }

    private void readList(byte[] list) {
        int listed = (int) ResponseBytes.numberAfter(list, Fleet.PREFIX);
        int changes = changesIn(list);
        Integer before = serviceChanges.put(listed, changes);
        if (before != null) {
            fleet.services().get(listed).received(before, changes);
        }
    }
}
