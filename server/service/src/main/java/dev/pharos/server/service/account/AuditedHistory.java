package dev.pharos.server.service.account;

import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.store.HistoryArchive;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.HistoryCut;
import dev.pharos.server.state.WholeHistory;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads the changes of configurations for one listing of the audit trail, and tells which changes
 * are missing. Not thread-safe. Blocks the caller.
 */
final class AuditedHistory {
    /** The number of rows that one listing reads from a database. */
    private static final int ARCHIVED_MAX = 50_000;

    /** The archive is read this far beyond the period, so that no action is cut. */
    private static final long MARGIN_MILLIS = 10_000;

    private final AuditService audit;
    private final ConfigStateMachine configs;
    private final AuditService.Period period;
    private final NavigableMap<Long, HistoryRow> rows = new TreeMap<>();
    private Optional<HistoryCut> cut = Optional.empty();
    private boolean hasTooManyRows;

    /** The reason why the changes that SQL has made may be missing. */
    private Optional<Phrase> unscanned = Optional.empty();

    AuditedHistory(AuditService audit, AuditService.Period period) {
        this.audit = audit;
        this.configs = audit.configs();
        this.period = period;
    }

    /** Returns the actions of the period, in no particular order. */
    Stream<HistoryAction> actions() {
        if (period.since().isPresent()
                && period.contains(Instant.ofEpochMilli(configs.clock().millis()))) {
            configs.historyArchive().ifPresent(this::recordOutsideChanges);
        }
        cut =
                period.since()
                        .map(
                                time ->
                                        HistoryCut.at(
                                                configs, millis(time), configs.clock().millis()));
        configs.historyRows().forEach(row -> rows.put(row.number(), row));
        if (configs.historyArchive().isPresent() && isSearch()) {
            readArchive();
        }
        return HistoryAction.of(rows.values().stream().filter(HistoryGap::isChange))
                .filter(action -> isInPeriod(action.newest()));
    }

    private void recordOutsideChanges(HistoryArchive archive) {
        try {
            archive.recordOutsideChanges();
        } catch (FaultException e) {
            unscanned =
                    Optional.of(
                            new Phrase(
                                            "changes by SQL may be missing, because the"
                                                    + " node cannot compare the tables now:"
                                                    + " {reason}")
                                    .with("reason", e.fault().phrase()));
        }
    }

    /** Returns whether applications have shown contents from before the oldest row. */
    private boolean hasLostEarlierStore() {
        return !audit.holds().get().holds().isEmpty()
                || rows.values().stream().anyMatch(row -> row.changed().author().isRecovering());
    }

    private boolean isSearch() {
        return !period.equals(AuditService.Period.ALWAYS);
    }

    private void readArchive() {
        Deque<HistoryRow> newest = new ArrayDeque<>();
        WholeHistory.of(configs)
                .scan(
                        period.since().map(time -> millis(time) - MARGIN_MILLIS).orElse(0L),
                        period.until()
                                .map(time -> millis(time) + MARGIN_MILLIS)
                                .orElse(Long.MAX_VALUE),
                        row -> {
                            newest.add(row);
                            if (newest.size() > ARCHIVED_MAX) {
                                hasTooManyRows |= isInPeriod(newest.remove());
                            }
                        });
        newest.forEach(row -> rows.put(row.number(), row));
    }

    /** A row after the cut belongs to the period, even if a slow clock has dated it. */
    private boolean isInPeriod(HistoryRow row) {
        Instant at = Instant.ofEpochMilli(row.changed().atMillis());
        return cut.filter(
                                one ->
                                        !one.isAfter(row)
                                                || configs.lateRows().latestMillis(row)
                                                        >= one.millis())
                        .isPresent()
                ? new AuditService.Period(Optional.empty(), period.until()).contains(at)
                : period.contains(at);
    }

    /**
     * Returns why changes may be missing. Call {@link #actions} first.
     *
     * @param since the time from which the listing must be complete
     * @param wantsOlder whether the caller has asked for more changes than the listing has
     */
    List<Phrase> missing(Optional<Instant> since, boolean wantsOlder) {
        List<Phrase> reasons = new ArrayList<>();
        unscanned.ifPresent(reasons::add);
        if (hasTooManyRows || (wantsOlder && hasUnloadedRows())) {
            reasons.add(
                    new Phrase(
                            "one listing cannot hold all changes of configurations; select a"
                                    + " shorter period"));
        }
        if (wantsOlder && hasUnreadableRows()) {
            reasons.add(
                    new Phrase(
                            "the database is unavailable, so older changes of"
                                    + " configurations may be missing"));
        }
        if (cut.filter(
                        one ->
                                one.mayHaveExpired(configs.clock().millis(), audit.retention())
                                        || one.mayBeTrimmed(configs)
                                        || (!one.hasOlderRow() && hasLostEarlierStore()))
                .isPresent()) {
            reasons.add(
                    new Phrase(
                            "the history of configurations does not reach back to the beginning of"
                                    + " the period"));
        }
        if (since.isEmpty()) {
            return reasons;
        }
        long firstMillis = millis(since.get());
        long lastMillis = period.until().map(AuditedHistory::millis).orElse(Long.MAX_VALUE);
        long dropped = configs.historyArchive().isEmpty() ? dropped(firstMillis, lastMillis) : 0;
        if (dropped > 0) {
            reasons.add(
                    new Phrase(
                                    "the history has dropped up to {count} of these changes"
                                            + " (pharos.config.history-versions)")
                            .with("count", dropped));
        }
        List<HistoryGap> gaps =
                isSearch()
                        ? WholeHistory.of(configs).gaps()
                        : rows.values().stream()
                                .flatMap(row -> HistoryGap.of(row).stream())
                                .toList();
        gaps.stream()
                .filter(gap -> gap.overlaps(firstMillis, lastMillis))
                .map(
                        gap ->
                                new Phrase(
                                                "a backup was restored or the database has lost"
                                                        + " data, so the history lacks"
                                                        + " changes before"
                                                        + " {time}")
                                        .with(
                                                "time",
                                                Instant.ofEpochSecond(gap.endMillis() / 1_000 + 1)))
                .forEach(reasons::add);
        return reasons;
    }

    /** A listing without a period reads only the memory, so that it works without the database. */
    private boolean hasUnloadedRows() {
        return !isSearch()
                && !rows.isEmpty()
                && configs.historyArchive()
                        .filter(archive -> archive.outage().isEmpty())
                        .filter(archive -> archive.hasRowBefore(rows.firstKey(), Long.MAX_VALUE))
                        .isPresent();
    }

    private boolean hasUnreadableRows() {
        return !rows.isEmpty()
                && rows.firstKey() > 1
                && configs.historyArchive().flatMap(HistoryArchive::outage).isPresent();
    }

    /** Counts the missing numbers. A data folder numbers its rows without gaps. */
    private long dropped(long firstMillis, long lastMillis) {
        long count = 0;
        for (HistoryRow row : rows.values()) {
            Map.Entry<Long, HistoryRow> previous = rows.lowerEntry(row.number());
            if (previous != null
                    && row.changed().atMillis() > firstMillis
                    && previous.getValue().changed().atMillis() <= lastMillis) {
                count += row.number() - previous.getKey() - 1;
            }
        }
        return count;
    }

    /** Limits a caller's time, so that arithmetic with it cannot overflow. */
    private static long millis(Instant time) {
        return Math.clamp(time.getEpochSecond(), 0L, 1L << 40) * 1_000 + time.getNano() / 1_000_000;
    }
}
