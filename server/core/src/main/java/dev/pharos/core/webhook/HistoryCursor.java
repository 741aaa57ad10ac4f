package dev.pharos.core.webhook;

import java.util.List;

/**
 * Remembers which rows of the configuration history have already been turned into webhook events.
 *
 * @param number the number of the last processed row, or 0 if there is none
 * @param key the configuration of the last processed row. If that row now belongs to a different
 *     configuration, the history has been renumbered.
 * @param atMillis the time of the last processed row
 * @param gaps recent row numbers for which no row was found. A Nacos server that uses the same
 *     tables may still insert these rows.
 * @param startMillis the time when the first webhook for configuration events was saved
 */
public record HistoryCursor(
        long number, String key, long atMillis, List<Long> gaps, long startMillis) {
    public static final HistoryCursor NONE = new HistoryCursor(0, "", 0, List.of(), 0);

    public HistoryCursor {
        gaps = List.copyOf(gaps);
    }
}
