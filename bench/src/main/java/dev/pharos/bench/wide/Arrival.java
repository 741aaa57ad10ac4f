package dev.pharos.bench.wide;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Measures the time until all receivers have got a message that shows a change. Real clients read
 * their messages on their own machines, so the contents are checked only afterwards. Thread-safe.
 */
final class Arrival {
    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final long beginNanos = System.nanoTime();
    private final int receivers;
    private final Predicate<byte[]> isCurrent;
    private final Map<Integer, Supplier<byte[]>> newest = new ConcurrentHashMap<>();
    private volatile long lastNanos = beginNanos;

    Arrival(int receivers, Predicate<byte[]> isCurrent) {
        this.receivers = receivers;
        this.isCurrent = isCurrent;
    }

    void received(int receiver, Supplier<byte[]> message) {
        lastNanos = System.nanoTime();
        newest.put(receiver, message);
    }

    /** Returns the time from the creation of this object until the last message. */
    double awaitSeconds() throws InterruptedException {
        while (System.nanoTime() - lastNanos < QUIET_NANOS || !areAllCurrent()) {
            if (System.nanoTime() - beginNanos > LONGEST_NANOS) {
                throw new IllegalStateException("some receivers lack the change");
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
        return (lastNanos - beginNanos) / 1e9;
    }

    private boolean areAllCurrent() {
        return newest.size() == receivers
                && newest.values().stream().map(Supplier::get).allMatch(isCurrent);
    }
}
