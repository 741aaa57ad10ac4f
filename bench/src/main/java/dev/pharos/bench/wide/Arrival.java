package dev.pharos.bench.wide;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Measures the time until all receivers have got a message that shows a change. Thread-safe. */
final class Arrival {
    private final long beginNanos = System.nanoTime();
    private final Predicate<byte[]> isCurrent;
    private final Set<Integer> current = ConcurrentHashMap.newKeySet();
    private final CountDownLatch missing;

    Arrival(int receivers, Predicate<byte[]> isCurrent) {
        this.isCurrent = isCurrent;
        this.missing = new CountDownLatch(receivers);
    }

    void received(int receiver, byte[] message) {
        if (isCurrent.test(message) && current.add(receiver)) {
            missing.countDown();
        }
    }

    /** Waits for the last receiver, and returns the time since this object was created. */
    double awaitSeconds() throws InterruptedException {
        if (!missing.await(1, TimeUnit.MINUTES)) {
            throw new IllegalStateException(missing.getCount() + " receivers lack the change");
        }
        return (System.nanoTime() - beginNanos) / 1e9;
    }
}
