package dev.pharos.bench.storm;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Application in a restart storm: it provides one service, subscribes to ten, and listens to ten
 * configurations. Like a client of 2.x it checks its connection every five seconds, and after a
 * failure tries the next node, with pauses that grow. Thread: a virtual one of its own.
 */
final class StormClient implements Runnable {
    /** Configuration to which all clients listen; its content tells whether a client is current. */
    static final String SHARED = "storm";

    static final int INSTANCES = 10;
    private static final int PORT = 18_080;
    private static final int SUBSCRIPTIONS = 10;
    private static final long CHECK_SECONDS = 5;
    private static final long PAUSE_STEP_MILLIS = 100;
    private static final int PAUSE_STEPS_MAX = 50;

    private final StormConnector connector;
    private final int number;
    private final int services;
    private final Semaphore events = new Semaphore(0);
    private final Map<String, String> md5ByDataId = new TreeMap<>();
    private final Map<String, KnownList> lists = new ConcurrentHashMap<>();
    private final AtomicInteger shortLists = new AtomicInteger();
    private volatile String content = "";
    private volatile boolean isConnected;
    private int failures;

    private record KnownList(long refMillis, boolean isComplete) {}

    StormClient(StormConnector connector, int number, int services) {
        this.connector = connector;
        this.number = number;
        this.services = services;
        md5ByDataId.put(SHARED, "");
        for (int i = 1; i < SUBSCRIPTIONS; i++) {
            md5ByDataId.put(name(number + i), "");
        }
    }

    /** Returns the name of a service, and of the configuration that goes with it. */
    private String name(int index) {
        return SHARED + "-" + index % services;
    }

    /** Returns the loopback address of a client's instance. */
    static String ip(int client) {
        return "127.6." + client / 250 + "." + (client % 250 + 1);
    }

    /** Returns whether the client is registered, and has complete lists and this shared content. */
    boolean isCurrent(String published) {
        return isConnected
                && content.equals(published)
                && lists.values().stream().allMatch(KnownList::isComplete);
    }

    /** Returns how many lists lacked a healthy instance since the last call. */
    int drainShortLists() {
        return shortLists.getAndSet(0);
    }

    @Override
    public String toString() {
        return "client "
                + number
                + ": connected "
                + isConnected
                + ", has "
                + content
                + ", "
                + lists;
    }

    @Override
    public void run() {
        for (int attempt = 0; ; attempt++) {
            try (GrpcLoadConnection connection = connector.connect(number, attempt, this::pushed)) {
                serve(connection);
            } catch (Exception _) { // the node is gone, or not ready
                LockSupport.parkNanos(
                        TimeUnit.MILLISECONDS.toNanos(
                                PAUSE_STEP_MILLIS * Math.min(++failures, PAUSE_STEPS_MAX)));
            }
        }
    }

    private void serve(GrpcLoadConnection connection) throws Exception {
        CompletableFuture<Void> ended = connection.ended().toCompletableFuture();
        var _ = ended.thenRun(events::release);
        try {
            insist(connection, EncodedRequests.register(name(number), ip(number), PORT, 0));
            for (int i = 1; i <= SUBSCRIPTIONS; i++) {
                check(insist(connection, EncodedRequests.subscribe(name(number + i))));
            }
            fetchChanged(connection);
            failures = 0;
            isConnected = true;
            while (!ended.isDone()) {
                if (events.tryAcquire(CHECK_SECONDS, TimeUnit.SECONDS)) {
                    fetchChanged(connection);
                } else {
                    insist(connection, EncodedRequests.healthCheck());
                }
            }
        } finally {
            isConnected = false;
        }
    }

    /** Repeats a request as long as the connection lasts, which a refusal does not end. */
    private static byte[] insist(GrpcLoadConnection connection, byte[] request) throws Exception {
        while (!connection.ended().toCompletableFuture().isDone()) {
            try {
                return connection.require(request);
            } catch (IOException | TimeoutException _) {
                TimeUnit.SECONDS.sleep(1);
            }
        }
        throw new IOException("the connection has ended");
    }

    private void fetchChanged(GrpcLoadConnection connection) throws Exception {
        events.drainPermits();
        byte[] changed = insist(connection, EncodedRequests.listen(md5ByDataId));
        for (Map.Entry<String, String> known : md5ByDataId.entrySet()) {
            if (ResponseBytes.contains(changed, '"' + known.getKey() + '"')) {
                byte[] answer = insist(connection, EncodedRequests.get(known.getKey()));
                known.setValue(ResponseBytes.quotedAfter(answer, "\"md5\":\""));
                if (known.getKey().equals(SHARED)) {
                    content = ResponseBytes.quotedAfter(answer, "\"content\":\"");
                }
                events.release(); // listens again, with the new md5
            }
        }
    }

    private void pushed(byte[] message) {
        if (ResponseBytes.isType(message, "NotifySubscriberRequest")) {
            check(message);
        } else if (ResponseBytes.isType(message, "ConfigChangeNotifyRequest")) {
            events.release();
        }
    }

    /** Like real clients, keeps the list with the later timestamp. */
    private void check(byte[] list) {
        boolean isComplete = ResponseBytes.count(list, "\"healthy\":true") == INSTANCES;
        lists.merge(
                ResponseBytes.quotedAfter(list, "\"name\":\""),
                new KnownList(ResponseBytes.numberAfter(list, "\"lastRefTime\":"), isComplete),
                (known, fresh) -> fresh.refMillis() < known.refMillis() ? known : fresh);
        if (!isComplete) {
            shortLists.incrementAndGet();
        }
    }
}
