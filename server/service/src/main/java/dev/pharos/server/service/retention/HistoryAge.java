package dev.pharos.server.service.retention;

import dev.pharos.server.spi.store.HistoryArchive.Span;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/**
 * Decides which history rows have outlived the retention, without trusting a wall clock.
 *
 * <p>The time since this node's start comes from its monotonic clock. The time before the start
 * comes from the distances between the rows. A long distance may be a jump of a clock, so it counts
 * only as a small part of the retention. Not thread-safe.
 */
final class HistoryAge {
    /** One distance between two rows counts at most as this fraction of the retention. */
    private static final int STEPS = 30;

    private final long retentionMillis;

    /** Oldest first. Only the first sample can be older than the retention. */
    private final Deque<Sample> samples = new ArrayDeque<>();

    /** The number of the newest row at a time of the monotonic clock. */
    private record Sample(long steadyMillis, long lastNumber) {}

    HistoryAge(Duration retention) {
        this.retentionMillis = retention.toMillis();
    }

    /** Notes the number of the newest row. */
    void observe(long steadyMillis, long lastNumber) {
        samples.addLast(new Sample(steadyMillis, lastNumber));
        Sample first = samples.removeFirst();
        while (!samples.isEmpty()
                && steadyMillis - samples.getFirst().steadyMillis() >= retentionMillis) {
            first = samples.removeFirst();
        }
        samples.addFirst(first);
    }

    /**
     * Returns the time before which the rows may be removed. Call {@link #observe} first.
     *
     * <p>The newest expired row stays. It shows a rollback that no later row is missing.
     */
    long removableBefore(List<Span> spans) {
        Sample first = samples.getFirst();
        long ageMillis = samples.getLast().steadyMillis() - first.steadyMillis();
        long keptMillis = Long.MAX_VALUE;
        long reachedMillis = Long.MAX_VALUE;
        for (Span span :
                spans.stream()
                        .sorted(Comparator.comparingLong(Span::lastNumber).reversed())
                        .toList()) {
            keptMillis = Math.min(keptMillis, span.firstMillis());
            if (span.lastNumber() <= first.lastNumber()) {
                if (reachedMillis != Long.MAX_VALUE) {
                    ageMillis +=
                            Math.clamp(
                                    reachedMillis - span.firstMillis(), 0, retentionMillis / STEPS);
                }
                reachedMillis = Math.min(reachedMillis, span.firstMillis());
                if (ageMillis >= retentionMillis) {
                    return keptMillis;
                }
            }
        }
        return 0;
    }
}
