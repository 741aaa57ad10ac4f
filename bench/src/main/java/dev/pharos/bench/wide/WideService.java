package dev.pharos.bench.wide;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** One service with many instances, and its gRPC subscribers. */
final class WideService {
    /** A deployment replaces this many instances, ten a second. */
    static final int REPLACED = 200;

    private static final int BATCH = 40;
    private static final int PORT = 8080;

    private final String name = "wide" + System.currentTimeMillis();
    private final Clients clients;
    private final int instances;
    private final List<GrpcLoadConnection> providers;
    private final List<GrpcLoadConnection> subscribers = new ArrayList<>();
    private volatile Optional<Arrival> arrival = Optional.empty();
    private int added;

    /** The instances that are never replaced share connections, which saves file descriptors. */
    WideService(Clients clients, int instances) throws Exception {
        this.clients = clients;
        this.instances = instances;
        this.providers = Clients.startAll(2 * REPLACED + 1, i -> clients.connect(i, _ -> {}));
        Clients.startAll(REPLACED, i -> providers.get(i).require(register(i)));
        Clients.startAll(
                Math.ceilDiv(instances - REPLACED, BATCH),
                i -> {
                    int first = REPLACED + i * BATCH;
                    List<String> ips =
                            IntStream.range(first, Math.min(instances, first + BATCH))
                                    .mapToObj(WideService::ip)
                                    .toList();
                    return clients.connect(i, _ -> {})
                            .require(EncodedRequests.registerAll(name, ips, PORT));
                });
    }

    String name() {
        return name;
    }

    void subscribe(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            int number = i;
            GrpcLoadConnection subscriber =
                    clients.connect(
                            i, push -> arrival.ifPresent(one -> one.received(number, push)));
            subscriber.setSkimming(true);
            subscriber.require(EncodedRequests.subscribe(name));
            subscribers.add(subscriber);
        }
    }

    /** Replaces instances for 20 s, and returns the seconds until all know the last change. */
    double deploy() throws Exception {
        long beginNanos = System.nanoTime();
        for (int i = 0; i < REPLACED; i++) {
            sleepUntil(beginNanos, 100L * i);
            providers.get(REPLACED + i).require(register(instances + i));
            sleepUntil(beginNanos, 100L * i + 50);
            if (i < REPLACED - 1) {
                providers.get(i).require(deregister(i));
            }
        }
        String gone = quoted(REPLACED - 1);
        String last = quoted(instances + REPLACED - 1);
        return await(
                providers.get(REPLACED - 1),
                deregister(REPLACED - 1),
                list -> ResponseBytes.contains(list, last) && !ResponseBytes.contains(list, gone));
    }

    /** Makes one change, and returns the seconds until all subscribers know it. */
    double change() throws Exception {
        Predicate<byte[]> isCurrent = showsNextChange();
        return await(providers.getLast(), register(instances + REPLACED + added++), isCurrent);
    }

    /** Makes one change without waiting for the gRPC subscribers. */
    void changeQuietly() throws Exception {
        providers.getLast().require(register(instances + REPLACED + added++));
    }

    Predicate<byte[]> showsNextChange() {
        String ip = ip(instances + REPLACED + added);
        return list ->
                ResponseBytes.contains(list, ip + '"') || ResponseBytes.contains(list, ip + '\\');
    }

    void unsubscribe() {
        subscribers.forEach(GrpcLoadConnection::close);
    }

    private double await(GrpcLoadConnection provider, byte[] request, Predicate<byte[]> isCurrent)
            throws Exception {
        subscribers.forEach(one -> one.setSkimming(false));
        Arrival awaited = new Arrival(subscribers.size(), isCurrent);
        arrival = Optional.of(awaited);
        provider.require(request);
        double seconds = awaited.awaitSeconds();
        arrival = Optional.empty();
        subscribers.forEach(one -> one.setSkimming(true));
        return seconds;
    }

    private static void sleepUntil(long beginNanos, long millis) {
        LockSupport.parkNanos(
                beginNanos + TimeUnit.MILLISECONDS.toNanos(millis) - System.nanoTime());
    }

    private byte[] register(int number) {
        return EncodedRequests.register(name, ip(number), PORT, 1);
    }

    private byte[] deregister(int number) {
        return EncodedRequests.deregister(name, ip(number), PORT, 1);
    }

    private static String quoted(int number) {
        return '"' + ip(number) + '"';
    }

    private static String ip(int number) {
        return "10.7." + number / 250 + "." + (number % 250 + 1);
    }
}
