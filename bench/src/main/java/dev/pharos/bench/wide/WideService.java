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
    private final List<GrpcLoadConnection> providers;
    private final List<GrpcLoadConnection> subscribers = new ArrayList<>();
    private volatile Optional<Arrival> arrival = Optional.empty();
    private int deployments;

    /** The number of the next new instance. */
    private int next;

    /** The instances that are never replaced share connections, which saves file descriptors. */
    WideService(Clients clients, int instances) throws Exception {
        this.clients = clients;
        this.next = instances;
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
            GrpcLoadConnection subscriber = clients.connect(i, push -> pushed(number, push));
            subscriber.skimPushes();
            subscribers.add(subscriber);
            subscriber.require(EncodedRequests.subscribe(name));
        }
    }

    private void pushed(int number, byte[] push) {
        if (ResponseBytes.isType(push, "NotifySubscriberRequest")) {
            arrival.ifPresent(one -> one.received(number, subscribers.get(number).wholePush()));
        }
    }

    /** Replaces instances for 20 s, and returns the seconds until all know the last change. */
    double deploy() throws Exception {
        int leaving = deployments % 2 * REPLACED;
        int coming = REPLACED - leaving;
        int firstOld = deployments == 0 ? 0 : next - REPLACED;
        deployments++;
        long beginNanos = System.nanoTime();
        for (int i = 0; i < REPLACED; i++) {
            sleepUntil(beginNanos, 100L * i);
            providers.get(coming + i).require(register(next++));
            sleepUntil(beginNanos, 100L * i + 50);
            if (i < REPLACED - 1) {
                providers.get(leaving + i).require(deregister(firstOld + i));
            }
        }
        String gone = quoted(firstOld + REPLACED - 1);
        String last = quoted(next - 1);
        return await(
                providers.get(leaving + REPLACED - 1),
                deregister(firstOld + REPLACED - 1),
                list -> ResponseBytes.contains(list, last) && !ResponseBytes.contains(list, gone));
    }

    /** Makes one change, and returns the seconds until all subscribers know it. */
    double change() throws Exception {
        Predicate<byte[]> isCurrent = showsNextChange();
        return await(providers.getLast(), register(next++), isCurrent);
    }

    /** Makes one change without waiting for the gRPC subscribers. */
    void changeQuietly() throws Exception {
        providers.getLast().require(register(next++));
    }

    Predicate<byte[]> showsNextChange() {
        String ip = ip(next);
        return list ->
                ResponseBytes.contains(list, ip + '"') || ResponseBytes.contains(list, ip + '\\');
    }

    void unsubscribe() {
        subscribers.forEach(GrpcLoadConnection::close);
    }

    private double await(GrpcLoadConnection provider, byte[] request, Predicate<byte[]> isCurrent)
            throws Exception {
        Arrival awaited = new Arrival(subscribers.size(), isCurrent);
        arrival = Optional.of(awaited);
        provider.require(request);
        double seconds = awaited.awaitSeconds();
        arrival = Optional.empty();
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
