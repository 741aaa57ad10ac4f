package dev.pharos.server.api.json;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.BufferBudget;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits how many responses are built at once. A budget counts a response only when it is complete.
 * Until then, loading, parsing and encoding a content take several times its size.
 *
 * <p>Each instance serves one kind of request. All kinds share one limit, because they share the
 * heap. One kind may hold or await only half of the turns, so a slow or busy kind does not starve
 * the other kinds.
 *
 * <p>The class is thread-safe.
 */
public final class BuildLimit {
    private static final long HEAP_PER_BUILD_BYTES = 128 << 20;
    private static final int WAIT_SECONDS = 10;

    static final int BUILDS_MAX =
            Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_PER_BUILD_BYTES, 2, 256);

    private static final Semaphore ALL_TURNS = new Semaphore(BUILDS_MAX, /* fair= */ true);

    /**
     * All reads of former versions are one kind, because a slow disk or database delays them all.
     */
    public static final BuildLimit HISTORY = new BuildLimit();

    private final Semaphore ownTurns = new Semaphore(Math.ceilDiv(BUILDS_MAX, 2), /* fair= */ true);

    /**
     * Blocks until the response may be built. Throws an {@code Unavailable} fault if that takes too
     * long.
     */
    public <T> T build(Supplier<T> response) {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
        return inTurn(ownTurns, endNanos, () -> inTurn(ALL_TURNS, endNanos, response));
    }

    private static <T> T inTurn(Semaphore turns, long endNanos, Supplier<T> work) {
        if (!awaitTurn(turns, endNanos)) {
            throw new FaultException(
                    BufferBudget.overload(
                            new Phrase("earlier requests are still loading their contents")));
        }
        try {
            return work.get();
        } finally {
            turns.release();
        }
    }

    private static boolean awaitTurn(Semaphore turns, long endNanos) {
        try {
            return turns.tryAcquire(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
