package dev.pharos.server.state;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.spi.cluster.ClusterClock;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Remembers when this node applied the history rows whose own times are much earlier. A slow clock
 * that was not outvoted leaves no trace in the history, so only this observation can reveal it.
 *
 * <p>One thread adds rows, and any thread can read.
 */
public final class LateRows {
    private static final int KEPT_MAX = 20_000;

    private final ClusterClock clock;
    private final ConcurrentNavigableMap<Long, Long> arrivals = new ConcurrentSkipListMap<>();

    LateRows(ClusterClock clock) {
        this.clock = clock;
    }

    void add(HistoryRow row) {
        long now = clock.millis();
        if (now - row.changed().atMillis() > HistoryCut.SIMULTANEOUS_MILLIS) {
            arrivals.put(row.number(), now);
            if (arrivals.size() > KEPT_MAX) {
                arrivals.pollFirstEntry();
            }
        }
    }

    /** Forgets the numbers that an older dump has made free again. */
    void forgetAfter(long number) {
        arrivals.tailMap(number, false).clear();
    }

    /** Returns the time of a row by its own clock or by this node's clock, whichever is later. */
    public long latestMillis(HistoryRow row) {
        return arrivals.getOrDefault(row.number(), row.changed().atMillis());
    }
}
