package dev.pharos.bench.fleet;

import java.util.ArrayList;
import java.util.List;

/**
 * Records when each change of one service or configuration was sent, and when its last subscriber
 * received it. Thread-safe.
 */
final class Timeline {
    private final List<Long> sentNanos = new ArrayList<>();
    private final List<Double> delaysMillis = new ArrayList<>();
    private int drained;

    /** Records that the next change is about to be sent. */
    synchronized void addChange() {
        sentNanos.add(System.nanoTime());
        delaysMillis.add(0.0);
    }

    synchronized int changes() {
        return sentNanos.size();
    }

    /**
     * Records that a subscriber has received the changes from {@code before} up to {@code after}.
     */
    synchronized void received(int before, int after) {
        for (int change = Math.max(0, before); change < Math.min(after, changes()); change++) {
            delaysMillis.set(change, (System.nanoTime() - sentNanos.get(change)) / 1e6);
        }
    }

    /** Returns the delays of the changes since the last call. */
    synchronized List<Double> drainDelaysMillis() {
        List<Double> recent = List.copyOf(delaysMillis.subList(drained, changes()));
        drained = changes();
        return recent;
    }
}
