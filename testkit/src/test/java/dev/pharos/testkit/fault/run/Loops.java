package dev.pharos.testkit.fault.run;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/** Threads that each repeat a step, with pauses, until they are closed. */
final class Loops implements AutoCloseable {
    private final CountDownLatch over = new CountDownLatch(1);
    private final List<CompletableFuture<Void>> running = new ArrayList<>();

    /** Starts a loop; {@code step} receives the number of the repetition. */
    void start(Duration pause, IntConsumer step) {
        running.add(
                CompletableFuture.runAsync(() -> repeat(pause, step), Thread::startVirtualThread));
    }

    private void repeat(Duration pause, IntConsumer step) {
        try {
            int number = 0;
            do {
                step.accept(number++);
            } while (!over.await(pause.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the faults that remain when there are none any more, or the time is over. */
    static <T> List<T> awaitNone(Duration time, Supplier<List<T>> faults) {
        long endNanos = System.nanoTime() + time.toNanos();
        return await().forever()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .until(faults::get, found -> found.isEmpty() || System.nanoTime() > endNanos);
    }

    /** Waits for the steps in progress. Fails: if a step has failed. */
    @Override
    public void close() {
        over.countDown();
        // Removes each loop, so that a second close does not throw its failure again.
        while (!running.isEmpty()) {
            running.removeFirst().join();
        }
    }
}
