package dev.pharos.server.cluster.raft;

import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Results of a log's replies. */
public final class ReplyAssertions {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private ReplyAssertions() {}

    public static <T> T answer(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /**
     * Repeats a call until it succeeds: on a busy machine a leader may lose its place in the middle
     * of it.
     */
    public static void insist(Supplier<CompletionStage<Void>> call) {
        await().pollDelay(Duration.ZERO)
                .atMost(TIMEOUT.multipliedBy(3))
                .until(
                        () ->
                                call.get()
                                        .handle((_, failure) -> failure == null)
                                        .toCompletableFuture()
                                        .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    }

    /** Returns the error of a refused call, and fails if there is none. */
    static Fault fault(CompletionStage<?> reply) throws Exception {
        try {
            Object outcome = answer(reply);
            throw new AssertionError("an answer where a fault is expected: " + outcome);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof FaultException refused) {
                return refused.fault();
            }
            throw e;
        }
    }
}
