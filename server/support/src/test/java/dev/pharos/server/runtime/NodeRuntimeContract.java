package dev.pharos.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.fixtures.StageAwait;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Contract test of {@code spi.NodeRuntime}; {@link Kind} lists the implementations. */
@ParameterizedClass
@EnumSource(NodeRuntimeContract.Kind.class)
final class NodeRuntimeContract {
    private static final int CALLERS = 4;
    private static final int TASKS_EACH = 1000;

    enum Kind {
        SYSTEM;

        NodeRuntime start(List<Throwable> broken) {
            return switch (this) {
                case SYSTEM -> new SystemRuntime((_, failure) -> broken.add(failure));
            };
        }
    }

    private final List<Throwable> broken = new CopyOnWriteArrayList<>();
    private final NodeRuntime runtime;
    private final Executor loop;

    NodeRuntimeContract(Kind kind) {
        this.runtime = kind.start(broken);
        this.loop = runtime.loop("one");
    }

    @AfterEach
    void close() throws Exception {
        if (runtime instanceof AutoCloseable closing) {
            closing.close();
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void runsALoopOnOneThreadInTheOrderOfEachCaller() throws Exception {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        List<List<Integer>> ran = new ArrayList<>();
        List<CompletableFuture<Void>> callers = new ArrayList<>();
        for (int i = 0; i < CALLERS; i++) {
            List<Integer> mine = Collections.synchronizedList(new ArrayList<>());
            ran.add(mine);
            callers.add(CompletableFuture.runAsync(() -> giveAll(mine, threads), runtime.tasks()));
        }
        for (CompletableFuture<Void> caller : callers) {
            StageAwait.answer(caller);
        }
        settle(loop);
        List<Integer> all = IntStream.range(0, TASKS_EACH).boxed().toList();
        assertThat(ran).allSatisfy(each -> assertThat(each).isEqualTo(all));
        assertThat(threads).hasSize(1);
    }

    @Test
    void runsTasksThatALoopSubmitsToItselfAfterwards() throws Exception {
        List<String> ran = new CopyOnWriteArrayList<>();
        loop.execute(
                () -> {
                    loop.execute(() -> ran.add("waits"));
                    loop.execute(() -> ran.add("later"));
                    ran.add("now");
                });
        settle(loop);
        settle(loop);
        assertThat(ran).containsExactly("now", "waits", "later");
    }

    @Test
    void runsATimerOnItsExecutorAndNotEarly() throws Exception {
        Thread own = CompletableFuture.supplyAsync(Thread::currentThread, loop).get();
        for (int millis : List.of(0, 1, 5, 20, 60)) {
            Duration delay = Duration.ofMillis(millis);
            CompletableFuture<Long> ranNanos = new CompletableFuture<>();
            CompletableFuture<Thread> thread = new CompletableFuture<>();
            long askedNanos = runtime.nanos();
            runtime.after(
                    delay,
                    loop,
                    () -> {
                        ranNanos.complete(runtime.nanos());
                        thread.complete(Thread.currentThread());
                    });
            assertThat(StageAwait.answer(ranNanos) - askedNanos)
                    .isGreaterThanOrEqualTo(delay.toNanos());
            assertThat(StageAwait.answer(thread)).isEqualTo(own);
        }
    }

    /** A busy machine may delay single timers, so their planned times are compared. */
    @Test
    void runsTimersInTheOrderOfTheirTimes() throws Exception {
        List<Integer> delays = List.of(200, 100, 150, 50);
        Map<Integer, Long> notBefore = new HashMap<>();
        Map<Integer, Long> notAfter = new HashMap<>();
        List<Integer> ran = new CopyOnWriteArrayList<>();
        CountDownLatch all = new CountDownLatch(delays.size());
        for (int millis : delays) {
            Duration delay = Duration.ofMillis(millis);
            notBefore.put(millis, runtime.nanos() + delay.toNanos());
            runtime.after(
                    delay,
                    loop,
                    () -> {
                        ran.add(millis);
                        all.countDown();
                    });
            notAfter.put(millis, runtime.nanos() + delay.toNanos());
        }
        assertThat(all.await(1, TimeUnit.MINUTES)).isTrue();
        for (int i = 1; i < ran.size(); i++) {
            assertThat(notBefore.get(ran.get(i - 1)))
                    .as("order: %s", ran)
                    .isLessThanOrEqualTo(notAfter.get(ran.get(i)));
        }
    }

    @Test
    void doesNotRunACancelledTimer() throws Exception {
        AtomicInteger ran = new AtomicInteger();
        NodeRuntime.Timer timer = runtime.after(Duration.ofSeconds(3), loop, ran::incrementAndGet);
        CompletableFuture<Void> later = new CompletableFuture<>();
        runtime.after(Duration.ofMillis(3100), loop, () -> later.complete(null));
        timer.cancel();
        timer.cancel();
        StageAwait.answer(later);
        assertThat(ran).hasValue(0);
    }

    /** The timer is due, but its loop is still busy with the task that cancels it. */
    @Test
    void cancelsATimerThatIsDueFromItsOwnLoop() throws Exception {
        AtomicInteger ran = new AtomicInteger();
        Executor other = runtime.loop("other");
        loop.execute(
                () -> {
                    NodeRuntime.Timer timer =
                            runtime.after(Duration.ZERO, loop, ran::incrementAndGet);
                    CountDownLatch due = new CountDownLatch(1);
                    runtime.after(Duration.ofMillis(20), other, due::countDown);
                    await(due);
                    timer.cancel();
                });
        settle(loop);
        settle(loop);
        assertThat(ran).hasValue(0);
    }

    @Test
    void ignoresCancellingARunningTimer() throws Exception {
        AtomicReference<NodeRuntime.Timer> timer = new AtomicReference<>();
        CompletableFuture<String> ran = new CompletableFuture<>();
        loop.execute(
                () ->
                        timer.set(
                                runtime.after(
                                        Duration.ZERO,
                                        loop,
                                        () -> {
                                            timer.get().cancel();
                                            ran.complete("to its end");
                                        })));
        assertThat(StageAwait.answer(ran)).isEqualTo("to its end");
        timer.get().cancel();
    }

    @Test
    void runsTimersAndOtherLoopsWhileALoopIsBusy() throws Exception {
        CountDownLatch busy = new CountDownLatch(1);
        loop.execute(() -> await(busy));
        AtomicInteger behind = new AtomicInteger();
        runtime.after(Duration.ZERO, loop, behind::incrementAndGet);
        Executor other = runtime.loop("other");
        CompletableFuture<Void> timed = new CompletableFuture<>();
        runtime.after(Duration.ofMillis(20), other, () -> timed.complete(null));
        StageAwait.answer(timed);
        settle(other);
        assertThat(behind).hasValue(0);
        busy.countDown();
        settle(loop);
        settle(loop);
        assertThat(behind).hasValue(1);
    }

    @Test
    void letsTasksBlock() throws Exception {
        CountDownLatch all = new CountDownLatch(TASKS_EACH);
        for (int i = 0; i < TASKS_EACH; i++) {
            runtime.tasks()
                    .execute(
                            () -> {
                                all.countDown();
                                await(all);
                            });
        }
        assertThat(all.await(1, TimeUnit.MINUTES)).as("each task waits for all others").isTrue();
        settle(runtime.tasks());
    }

    @Test
    void neverDecreasesNanos() {
        long before = runtime.nanos();
        for (int i = 0; i < 100_000; i++) {
            long now = runtime.nanos();
            assertThat(now - before).isNotNegative();
            before = now;
        }
    }

    private void giveAll(List<Integer> mine, Set<Thread> threads) {
        for (int i = 0; i < TASKS_EACH; i++) {
            int number = i;
            loop.execute(
                    () -> {
                        mine.add(number);
                        threads.add(Thread.currentThread());
                    });
        }
    }

    /** Waits until all earlier tasks have run. */
    private static void settle(Executor executor) throws Exception {
        StageAwait.answer(CompletableFuture.runAsync(() -> {}, executor));
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the runtime ends with the test
        }
    }
}
