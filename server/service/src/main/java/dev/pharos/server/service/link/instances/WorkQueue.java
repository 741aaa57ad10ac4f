package dev.pharos.server.service.link.instances;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs an action for items on a few virtual threads. An item waits in the queue at most once, and
 * the action never runs twice at the same time for the same item. Thread-safe and non-blocking.
 */
public final class WorkQueue<T> {
    private final Executor tasks;
    private final int workersMax;
    private final Consumer<T> action;
    private final LinkedHashSet<T> urgent = new LinkedHashSet<>();
    private final LinkedHashSet<T> waiting = new LinkedHashSet<>();

    /**
     * The items that are being processed. The value says whether the item must be processed again.
     */
    private final Map<T, Boolean> running = new HashMap<>();

    private int workers;

    public WorkQueue(Executor tasks, int workersMax, Consumer<T> action) {
        this.tasks = tasks;
        this.workersMax = workersMax;
        this.action = action;
    }

    /** Queues an item behind all other items. */
    public synchronized void add(T item) {
        if (!urgent.contains(item)) {
            enqueue(waiting, item);
        }
    }

    /** Queues an item ahead of the items that {@link #add} has queued. */
    synchronized void addUrgent(T item) {
        waiting.remove(item);
        enqueue(urgent, item);
    }

    private void enqueue(Set<T> queue, T item) {
        if (running.replace(item, true) == null && queue.add(item) && workers < workersMax) {
            workers++;
            tasks.execute(this::work);
        }
    }

    private void work() {
        for (T item = next(); item != null; item = next()) {
            action.accept(item);
            finish(item);
        }
    }

    private synchronized @Nullable T next() {
        LinkedHashSet<T> queue = urgent.isEmpty() ? waiting : urgent;
        if (queue.isEmpty()) {
            workers--;
            return null;
        }
        T item = queue.removeFirst();
        running.put(item, false);
        return item;
    }

    private synchronized void finish(T item) {
        if (Objects.requireNonNull(running.remove(item))) {
            urgent.add(item);
        }
    }
}
