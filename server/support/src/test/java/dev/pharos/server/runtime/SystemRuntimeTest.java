package dev.pharos.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.spi.NodeRuntime;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SystemRuntimeTest {
    private final List<String> broken = new CopyOnWriteArrayList<>();
    private final SystemRuntime runtime =
            new SystemRuntime((loop, failure) -> broken.add(loop + ": " + failure.getMessage()));

    @AfterEach
    void close() {
        runtime.close();
    }

    @Test
    void loopRunsTasksInOrderOnItsOwnThread() {
        Executor loop = runtime.loop("one");
        List<Integer> ran = new CopyOnWriteArrayList<>();
        CompletableFuture<String> thread = new CompletableFuture<>();

        IntStream.range(0, 100).forEach(i -> loop.execute(() -> ran.add(i)));
        loop.execute(() -> thread.complete(Thread.currentThread().getName()));

        assertThat(thread.join()).isEqualTo("pharos-one");
        assertThat(ran).isEqualTo(IntStream.range(0, 100).boxed().toList());
    }

    /** A named pipe without a reader blocks a writer in the kernel, as a hanging disk does. */
    @Test
    void runsTasksWhileOtherTasksWaitForAFile(@TempDir Path folder) throws Exception {
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        int writers = Runtime.getRuntime().availableProcessors() + 2;
        AtomicInteger started = new AtomicInteger();
        CountDownLatch ended = new CountDownLatch(writers);
        Callable<Void> writer =
                () -> {
                    started.incrementAndGet();
                    Files.writeString(pipe, "x");
                    ended.countDown();
                    return null;
                };

        try {
            for (int i = 0; i < writers; i++) {
                runtime.tasks().execute(new FutureTask<>(writer));
            }
            await().until(() -> started.get(), seen -> seen == writers);
            assertThat(ended.getCount()).isEqualTo(writers);
        } finally {
            try (var _ = new RandomAccessFile(pipe.toFile(), "rw")) {
                await().until(() -> ended.getCount(), seen -> seen == 0);
            }
        }
    }

    @Test
    void timerRunsOnItsExecutorUnlessCancelled() {
        Executor loop = runtime.loop("timed");
        CompletableFuture<String> thread = new CompletableFuture<>();
        AtomicInteger cancelled = new AtomicInteger();

        CompletableFuture<Void> isCancelled = new CompletableFuture<>();
        loop.execute(isCancelled::join);

        runtime.after(Duration.ofMillis(1), loop, cancelled::incrementAndGet).cancel();
        isCancelled.complete(null);
        runtime.after(
                Duration.ofMillis(20),
                loop,
                () -> thread.complete(Thread.currentThread().getName()));

        assertThat(thread.join()).isEqualTo("pharos-timed");
        assertThat(cancelled).hasValue(0);
    }

    @Test
    void acceptsDelaysThatOverflowNanoseconds() {
        NodeRuntime.Timer timer =
                runtime.after(Duration.ofMillis(Long.MAX_VALUE), runtime.loop("late"), () -> {});
        timer.cancel();
    }

    @Test
    void failedLoopStopsAndIsReported() {
        Executor loop = runtime.loop("bad");
        AtomicInteger after = new AtomicInteger();

        loop.execute(
                () -> {
                    throw new IllegalStateException("an invariant");
                });
        loop.execute(after::incrementAndGet);

        await().untilAsserted(() -> assertThat(broken).containsExactly("bad: an invariant"));
        runtime.close();
        assertThat(after).hasValue(0);
    }

    @Test
    void tasksMayBlock() {
        CompletableFuture<Boolean> isVirtual = new CompletableFuture<>();

        runtime.tasks().execute(() -> isVirtual.complete(Thread.currentThread().isVirtual()));

        assertThat(isVirtual.join()).isTrue();
    }

    @Test
    void failedTaskIsReported() {
        runtime.tasks()
                .execute(
                        () -> {
                            throw new IllegalStateException("an invariant");
                        });

        await().untilAsserted(() -> assertThat(broken).containsExactly("tasks: an invariant"));
    }

    @Test
    void taskInterruptedByCloseIsNotReported() {
        CountDownLatch begun = new CountDownLatch(1);
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        runtime.tasks()
                .execute(
                        () -> {
                            begun.countDown();
                            try {
                                new CountDownLatch(1).await();
                            } catch (InterruptedException failure) {
                                over.complete(true);
                                throw new IllegalStateException(failure);
                            }
                        });
        await().until(() -> begun.getCount(), seen -> seen == 0);

        runtime.close();

        assertThat(over.join()).isTrue();
        await().during(Duration.ofMillis(200)).until(broken::isEmpty);
    }

    @Test
    void dropsTasksAfterClose() {
        Executor loop = runtime.loop("late");
        runtime.close();
        AtomicInteger ran = new AtomicInteger();

        loop.execute(ran::incrementAndGet);
        runtime.tasks().execute(ran::incrementAndGet);
        runtime.after(Duration.ZERO, loop, ran::incrementAndGet).cancel();

        assertThat(ran).hasValue(0);
        assertThat(broken).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"253, 250", "380, 500", "-10, 0", "-130, -250"})
    void roundsTimesToAQuarterOfASecond(long millis, long expectedMillis) {
        assertThat(SystemRuntime.rounded(millis * 1_000_000)).isEqualTo(expectedMillis * 1_000_000);
    }

    @Test
    void blockedPeriodicTasksDoNotStopOtherPeriodicTasks() {
        CompletableFuture<Void> released = new CompletableFuture<>();
        AtomicInteger runs = new AtomicInteger();
        runtime.every(AwakeClock.TICK, runtime.tasks(), released::join);
        runtime.every(AwakeClock.TICK, runtime.tasks(), released::join);
        runtime.every(AwakeClock.TICK, runtime.tasks(), runs::incrementAndGet);

        await().until(runs::get, seen -> seen >= 3);
        released.complete(null);
    }
}
