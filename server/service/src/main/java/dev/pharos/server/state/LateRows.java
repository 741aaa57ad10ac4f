package dev.pharos.server.state;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.spi.NodeRuntime;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Remembers when this node applied the history rows whose own times are much earlier. A slow clock
 * of another node leaves no trace in the history, so only this observation can reveal it.
 *
 * <p>One thread adds rows, and any thread can read.
 */
public final class LateRows {
    private static final int KEPT_MAX = 20_000;

    private final NodeRuntime runtime;
    private final ConcurrentNavigableMap<Long, Long> arrivals = new ConcurrentSkipListMap<>();

    LateRows(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    void add(HistoryRow row) {
        long now = runtime.millis();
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
