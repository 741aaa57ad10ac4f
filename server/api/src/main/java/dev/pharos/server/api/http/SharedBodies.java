package dev.pharos.server.api.http;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.BufferBudget;
import java.util.IdentityHashMap;

/**
 * Counts the cached bodies that clients are reading. A body counts once for all its readers. It
 * must count, because a slow reader keeps it in memory after the cache has replaced it.
 *
 * <p>The class is thread-safe.
 */
final class SharedBodies {
    private static final int HEAP_SHARE = 4;

    private final BufferBudget budget =
            BufferBudget.ofHeap(
                    "http-contents",
                    new Phrase("contents that HTTP clients are reading"),
                    HEAP_SHARE);

    private final IdentityHashMap<byte[], Readers> bodies = new IdentityHashMap<>();

    private record Readers(BufferBudget.Holding holding, int count) {}

    BufferBudget budget() {
        return budget;
    }

    /** Adds a reader of a body. Returns false if the body does not fit. */
    synchronized boolean add(byte[] body) {
        Readers before = bodies.getOrDefault(body, new Readers(budget.holding(), 0));
        boolean fits = before.holding().resize(body.length);
        if (fits) {
            bodies.put(body, new Readers(before.holding(), before.count() + 1));
        }
        return fits;
    }

    /** Removes a reader that {@link #add} has accepted. */
    synchronized void remove(byte[] body) {
        Readers before = bodies.remove(body);
        if (before != null && before.count() > 1) {
            bodies.put(body, new Readers(before.holding(), before.count() - 1));
        } else if (before != null) {
            before.holding().close();
        }
    }
}
