package dev.pharos.bench.outage;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/** Tracks how many providers each consumer can call in each service. Thread-safe. */
final class ConsumerLists {
    /** The number of living providers in each service. */
    static final int PROVIDERS = 3;

    /** Four consumers each use six services. */
    private static final int LISTS = 24;

    private final Map<String, Integer> sizes = new HashMap<>();
    private long countedNanos = System.nanoTime();
    private Harm harm = Harm.NONE;

    /**
     * The times for which at least one consumer was harmed.
     *
     * @param emptySeconds a service had no provider at all
     * @param incompleteSeconds a service lacked at least one provider
     * @param throwingSeconds the client threw an exception instead of returning a list
     */
    record Harm(double emptySeconds, double incompleteSeconds, double throwingSeconds) {
        static final Harm NONE = new Harm(0, 0, 0);
    }

    /** Records the size of a list. A negative size means that the client has thrown. */
    synchronized void update(String list, int size) {
        count();
        sizes.put(list, size);
    }

    synchronized boolean allHave(int providers) {
        return sizes.size() == LISTS && !any(size -> size != providers);
    }

    /** Returns the harm since the last call. */
    synchronized Harm drainHarm() {
        count();
        Harm drained = harm;
        harm = Harm.NONE;
        return drained;
    }

    private void count() {
        long nowNanos = System.nanoTime();
        double seconds = (nowNanos - countedNanos) / 1e9;
        countedNanos = nowNanos;
        boolean isIncomplete = any(size -> size >= 0 && size < PROVIDERS);
        harm =
                new Harm(
                        harm.emptySeconds + (any(size -> size == 0) ? seconds : 0),
                        harm.incompleteSeconds + (isIncomplete ? seconds : 0),
                        harm.throwingSeconds + (any(size -> size < 0) ? seconds : 0));
    }

    private boolean any(IntPredicate test) {
        return sizes.values().stream().anyMatch(test::test);
    }
}
