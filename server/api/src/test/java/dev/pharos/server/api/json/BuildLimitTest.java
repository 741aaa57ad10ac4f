package dev.pharos.server.api.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs alone, because it takes all turns of the process. */
@Isolated
final class BuildLimitTest {
    private final CompletableFuture<String> content = new CompletableFuture<>();
    private final AtomicInteger started = new AtomicInteger();
    private final List<Thread> callers = new ArrayList<>();

    @AfterEach
    void everyCallerGetsItsTurn() throws InterruptedException {
        content.complete("loaded");
        for (Thread caller : callers) {
            caller.join();
        }
        assertThat(started).hasValue(callers.size());
    }

    @Test
    void allKindsShareOneLimit() {
        flood(BuildLimit::new);

        assertThat(started).hasValue(BuildLimit.BUILDS_MAX);
    }

    @Test
    void aSlowKindLeavesTurnsForOtherKinds() {
        flood(() -> BuildLimit.HISTORY);

        assertThat(new BuildLimit().build(() -> "prompt")).isEqualTo("prompt");
    }

    private void flood(Supplier<BuildLimit> kinds) {
        for (int i = 0; i < 2 * BuildLimit.BUILDS_MAX; i++) {
            BuildLimit kind = kinds.get();
            callers.add(Thread.startVirtualThread(() -> kind.build(this::load)));
        }
        await().until(
                        () ->
                                callers.stream()
                                        .allMatch(one -> one.getState() != Thread.State.RUNNABLE));
    }

    private String load() {
        started.incrementAndGet();
        return content.join();
    }
}
