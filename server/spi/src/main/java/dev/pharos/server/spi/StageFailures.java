package dev.pharos.server.spi;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Helpers for failed completion stages. They unwrap the original exception from the wrappers that
 * {@code java.util.concurrent} adds.
 */
public final class StageFailures {
    private StageFailures() {}

    /** Completes {@code reply} with the result or the failure of a stage. */
    public static <T> void relay(CompletionStage<T> stage, CompletableFuture<T> reply) {
        var _ =
                stage.whenComplete(
                        (result, failure) -> {
                            if (failure == null) {
                                reply.complete(result);
                            } else {
                                reply.completeExceptionally(failure);
                            }
                        });
    }

    /** Returns the innermost cause of a failure, or the failure itself if it has no cause. */
    public static Throwable root(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? failure : root(cause);
    }

    /** Returns the original exception. */
    public static Throwable cause(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException || cause instanceof ExecutionException) {
            Throwable inner = cause.getCause();
            if (inner == null) {
                return cause;
            }
            cause = inner;
        }
        return cause;
    }

    /**
     * Returns the fault that a failure carries, or empty if the failure is an unexpected exception.
     */
    public static Optional<Fault> fault(Throwable failure) {
        return cause(failure) instanceof FaultException refused
                ? Optional.of(refused.fault())
                : Optional.empty();
    }

    /**
     * Blocks until a stage completes, and returns its result. If the stage failed with an unchecked
     * exception, rethrows that exception unwrapped.
     */
    public static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw cause(e) instanceof RuntimeException own ? own : e;
        }
    }

    /**
     * Waits until a future completes or the timeout passes, and ignores any failure. Preserves the
     * thread's interrupt flag.
     */
    public static void awaitQuietly(Future<?> future, Duration timeout) {
        try {
            future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException _) {
            // The caller continues without the result.
        }
    }

    /** Returns whether a request was refused with this type of fault. */
    public static boolean is(Class<? extends Fault> type, Throwable failure) {
        return fault(failure).filter(type::isInstance).isPresent();
    }
}
