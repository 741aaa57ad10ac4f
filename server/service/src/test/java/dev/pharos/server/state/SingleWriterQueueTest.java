package dev.pharos.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.FaultException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class SingleWriterQueueTest {
    private final List<Runnable> loop = new ArrayList<>();
    private final List<Integer> taken = new ArrayList<>();

    @Test
    void runsATaskOnTheThreadThatAddsItToAnIdleQueue() {
        Box box = new Box(2);
        assertThat(box.post(1)).isCompletedWithValue("1");
        assertThat(box.post(2)).isCompletedWithValue("2");
        assertThat(taken).containsExactly(1, 2);
        assertThat(loop).isEmpty();
    }

    @Test
    void publishesNothingForAnEmptyBatch() {
        Box box = new Box(2);
        List<List<Integer>> published = new ArrayList<>();
        box.writes = published::add;
        box.queue.batch(() -> {});
        assertThat(box.post(1)).isCompletedWithValue("1");
        assertThat(published).containsExactly(List.of(1));
    }

    @Test
    void refusesTasksWhenItIsFull() {
        Box box = new Box(2);
        box.writes =
                batch -> {
                    if (batch.contains(1)) {
                        assertThat(box.post(2)).isNotDone();
                        box.post(3);
                        assertThat(box.post(4))
                                .failsWithin(Duration.ZERO)
                                .withThrowableThat()
                                .withCauseInstanceOf(FaultException.class)
                                .withMessageContaining("the box queue is full (2 waiting)");
                    }
                };
        box.post(1);
        assertThat(loop).isEmpty();
        assertThat(taken).containsExactly(1, 2, 3);
    }

    @Test
    void passesRemainingTasksToTheLoop() {
        Box box = new Box(8);
        box.writes = _ -> box.post(0);
        box.post(0);
        assertThat(taken).hasSize(1024);
        loop.removeFirst().run();
        assertThat(taken).hasSize(2048);
        assertThat(loop).hasSize(1);
    }

    @Test
    void runsTasksOfABatchTogether() {
        Box box = new Box(2);
        List<List<Integer>> batches = new ArrayList<>();
        box.writes = batches::add;
        box.queue.batch(
                () -> {
                    CompletionStage<String> first = box.post(1);
                    box.post(2);
                    assertThat(first).isNotDone();
                });
        assertThat(batches).containsExactly(List.of(1, 2));
        assertThat(box.post(3)).isCompletedWithValue("3");
    }

    /** A batch is run by the thread that is writing already. */
    @Test
    void leavesABatchToTheThreadThatIsWriting() {
        Box box = new Box(8);
        box.writes =
                batch -> {
                    if (batch.contains(1)) {
                        box.queue.batch(() -> assertThat(box.post(2)).isNotDone());
                        assertThat(taken).containsExactly(1);
                    }
                };
        box.post(1);
        assertThat(taken).containsExactly(1, 2);
    }

    @Test
    void runsTheOtherTasksOfABatchAfterAFailure() {
        Box box = new Box(2);
        assertThatThrownBy(
                        () ->
                                box.queue.batch(
                                        () -> {
                                            box.post(1);
                                            throw new IllegalStateException("broken");
                                        }))
                .hasMessage("broken");
        assertThat(taken).containsExactly(1);
        assertThat(box.post(2)).isCompletedWithValue("2");
    }

    @Test
    void throwsFailuresOnTheLoopAndStops() {
        Box box = new Box(8);
        box.writes =
                _ -> {
                    throw new IllegalStateException("broken");
                };
        box.post(1);
        box.post(2);
        assertThat(taken).containsExactly(1);
        assertThatThrownBy(loop.removeFirst()::run).hasMessage("broken");
        assertThat(loop).isEmpty();
    }

    /** Queue that records its tasks, and calls the test when it publishes. */
    private final class Box {
        private final SingleWriterQueue queue;
        private final List<Integer> batch = new ArrayList<>();
        private Consumer<List<Integer>> writes = _ -> {};

        Box(int capacity) {
            queue = new SingleWriterQueue("box", capacity, loop::add, this::publish);
        }

        CompletionStage<String> post(int message) {
            return queue.post(
                    () -> {
                        batch.add(message);
                        return String.valueOf(message);
                    });
        }

        private void publish() {
            List<Integer> all = List.copyOf(batch);
            batch.clear();
            taken.addAll(all);
            writes.accept(all);
        }
    }

    @Test
    void runsTasksOfManyThreadsOnceAndInOrder() throws Exception {
        int threads = 4;
        int each = 20_000;
        List<int[]> messages = new ArrayList<>(); // one writer at a time: needs no lock
        CountDownLatch all = new CountDownLatch(threads * each);
        try (ExecutorService loop = Executors.newSingleThreadExecutor();
                ExecutorService posters = Executors.newFixedThreadPool(threads)) {
            SingleWriterQueue queue = new SingleWriterQueue("box", 1 << 17, loop, () -> {});
            for (int thread = 0; thread < threads; thread++) {
                int poster = thread;
                posters.execute(
                        () -> {
                            for (int i = 0; i < each; i++) {
                                int[] message = {poster, i};
                                var _ = queue.post(() -> take(messages, message, all));
                            }
                        });
            }
            all.await();
        }
        assertThat(messages).hasSize(threads * each);
        int[] next = new int[threads];
        for (int[] message : messages) {
            assertThat(message[1]).isEqualTo(next[message[0]]++);
        }
    }

    private static boolean take(List<int[]> messages, int[] message, CountDownLatch left) {
        messages.add(message);
        left.countDown();
        return true;
    }
}
