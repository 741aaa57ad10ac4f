package dev.pharos.server.api.json;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.BufferBudget;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits how many responses of one kind are built at once. A budget counts a response only when it
 * is complete. Until then, loading, parsing and encoding a content take several times its size.
 *
 * <p>The class is thread-safe.
 */
public final class BuildLimit {
    private static final long HEAP_PER_BUILD_BYTES = 192 << 20;
    private static final int BUILDS_MAX =
            Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_PER_BUILD_BYTES, 1, 256);
    private static final int WAIT_SECONDS = 10;

    private final Semaphore turns = new Semaphore(BUILDS_MAX, /* fair= */ true);

    /**
     * Blocks until the response may be built. Throws an {@code Unavailable} fault if that takes too
     * long.
     */
    public <T> T build(Supplier<T> response) {
        if (!awaitTurn()) {
            throw new FaultException(
                    BufferBudget.overload(
                            new Phrase(
                                    "earlier requests of the same kind are still"
                                            + " loading their contents")));
        }
        try {
            return response.get();
        } finally {
            turns.release();
        }
    }

    private boolean awaitTurn() {
        try {
            return turns.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
