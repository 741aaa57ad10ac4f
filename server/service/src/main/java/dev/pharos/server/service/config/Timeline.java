package dev.pharos.server.service.config;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.HistoryRow.Operation;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.config.PastState.Cause;
import dev.pharos.server.service.config.PastState.Unknown;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.state.HistoryCut;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * Finds the state of one configuration at a cut in the history. It reads the history rows one by
 * one, and keeps only the rows next to the cut. Not thread-safe.
 *
 * <p>The first row after the cut holds the replaced version, and says when that version was
 * published. If the history lacks that publication although it is newer than the cut, the state is
 * unknown.
 */
final class Timeline {

    private static final long SECOND_MILLIS = 1_000;

    private final HistoryCut cut;
    private final Optional<Configuration> current;
    private final SortedSet<String> users = new TreeSet<>();
    private final List<HistoryRow> grayRows = new ArrayList<>();
    private Optional<HistoryRow> lastBefore = Optional.empty();
    private Optional<HistoryRow> firstSince = Optional.empty();

    private Optional<HistoryRow> recovery = Optional.empty();

    /** The number of rows, including the rows of gray releases. */
    private int rows;

    /** Whether any row lies before the cut. Rows are removed oldest first. */
    private boolean reachesBack;

    /** Starts with the current version, in its stored form. */
    Timeline(HistoryCut cut, Optional<Configuration> current) {
        this.cut = cut;
        this.current = current;
    }

    /** Adds the next row. The rows must come oldest first. */
    void add(HistoryRow row) {
        rows++;
        boolean isBefore = cut.isAfter(row);
        reachesBack |= isBefore;
        if (row.gray().isPresent()) {
            if (!isBefore) {
                grayRows.add(row);
            }
            return;
        }
        if (isBefore) {
            lastBefore = Optional.of(row);
        } else {
            firstSince = firstSince.or(() -> Optional.of(row));
            users.add(row.changed().author().user());
            if (row.changed().author().isRecovering()) {
                recovery = Optional.of(row);
            }
        }
    }

    /** Returns the users who have changed the main version after the cut. */
    List<String> users() {
        return List.copyOf(users);
    }

    /** Returns the rows of gray releases after the cut, oldest first. */
    List<HistoryRow> grayRows() {
        return List.copyOf(grayRows);
    }

    /** Returns the skill, prompt, MCP server or agent that the configuration is a part of. */
    Optional<InternalConfig> owner() {
        return firstSince
                .or(() -> lastBefore)
                .flatMap(row -> InternalConfig.of(row.key(), row.metadata()))
                .or(() -> current.flatMap(InternalConfig::of));
    }

    /**
     * Returns a doubt if the last change before the cut may have happened after the given time.
     *
     * @param latestMillis returns the time of a row, or the time of its arrival if that is later
     */
    Optional<Unknown> doubt(ToLongFunction<HistoryRow> latestMillis) {
        return lastBefore
                .filter(row -> cut.isByTime() && latestMillis.applyAsLong(row) >= cut.millis())
                .map(
                        row ->
                                new Unknown(
                                        Cause.CLOCK,
                                        new Phrase(
                                                        "its history entry {entry} is dated"
                                                                + " after that time, or has reached"
                                                                + " this node after that time. The"
                                                                + " rollback keeps that change. To"
                                                                + " undo it too, use --to-entry"
                                                                + " {entry}")
                                                .with("entry", row.number())));
    }

    /** Returns whether the rollback undoes a change whose time is clearly earlier than the cut. */
    boolean undoesEarlierTime() {
        return cut.isByTime()
                && firstSince
                        .filter(
                                row ->
                                        row.changed().atMillis()
                                                < cut.millis() - HistoryCut.SIMULTANEOUS_MILLIS)
                        .isPresent();
    }

    /**
     * Returns a reason if the first undone change may be older than the time. Either its clock was
     * slow, or the selected row comes from a fast clock. Only a late arrival proves a slow clock.
     */
    private Optional<Unknown> clockConflict(ToLongFunction<HistoryRow> latestMillis) {
        return firstSince
                .filter(row -> undoesEarlierTime() && latestMillis.applyAsLong(row) < cut.millis())
                .map(
                        _ ->
                                new Unknown(
                                        Cause.CLOCK,
                                        new Phrase(
                                                        "its change is dated before that"
                                                                + " time, but follows the selected"
                                                                + " entry {entry}, so a clock was"
                                                                + " wrong. Find the first bad"
                                                                + " change with `pharos audit`,"
                                                                + " and use --to-entry")
                                                .with("entry", cut.number())));
    }

    /**
     * Before a recovery, the applications ran with a content that the store lacked. A cut at a
     * history entry may undo a recovery, because the user has named that change.
     */
    private Optional<Unknown> recovered() {
        Phrase reason =
                new Phrase(
                        "the store lacked the content of the applications at that time, and"
                                + " history entry {entry} has recovered it. Choose a time after"
                                + " that entry");
        return recovery.filter(_ -> cut.isByTime())
                .map(row -> new Unknown(Cause.DATA_LOSS, reason.with("entry", row.number())));
    }

    PastState state(HistoryReach reach, ToLongFunction<HistoryRow> latestMillis) {
        Optional<Unknown> unknown =
                recovered()
                        .or(reach::unknown)
                        .or(() -> clockConflict(latestMillis))
                        .or(
                                () ->
                                        firstSince
                                                .filter(
                                                        row ->
                                                                row.changed().atMillis()
                                                                        > cut.millis())
                                                .flatMap(reach::lossOf));
        if (unknown.isPresent()) {
            return unknown.get();
        }
        Optional<HistoryRow> last = lastBefore.filter(_ -> cut.isByTime());
        if (reach.hasArchive() && last.filter(this::isInSameSecond).isPresent()) {
            return new Unknown(
                    Cause.SAME_SECOND,
                    new Phrase(
                            "it was changed within the same second, and the database"
                                    + " stores only whole seconds. Give a time without a"
                                    + " fraction"));
        }
        if (firstSince.isEmpty()) {
            return current.isEmpty()
                    ? absent(new PastState.Unchanged())
                    : ifPublishedBefore(
                            reach,
                            current.get().modified().atMillis(),
                            current.get().content().md5(),
                            new PastState.Unchanged());
        }
        HistoryRow row = firstSince.get();
        if (row.operation() != Operation.INSERT) {
            return ifPublishedBefore(
                    reach,
                    row.published().atMillis(),
                    row.md5(),
                    new PastState.InRow(row.number()));
        }
        // A node that records a change from outside has seen the configuration missing.
        boolean isObserved = row.changed().author().user().equals(BuiltInUsers.DATABASE);
        return unlessGap(
                reach, isObserved ? new PastState.Absent() : absent(new PastState.Absent()));
    }

    /**
     * Returns whether a row with whole seconds cannot be ordered against the time. A time that ends
     * in .999 counts as later than all rows of its second.
     */
    private boolean isInSameSecond(HistoryRow row) {
        long stamp = row.changed().atMillis();
        return stamp % SECOND_MILLIS == 0
                && stamp < cut.millis()
                && cut.millis() + 1 < stamp + SECOND_MILLIS;
    }

    /** Returns the answer, unless the configuration has disappeared without a row. */
    private PastState absent(PastState answer) {
        return lastBefore.filter(row -> row.operation() != Operation.DELETE).isPresent()
                ? HistoryReach.bySql()
                : answer;
    }

    /**
     * Returns the answer if a version was already published at the cut.
     *
     * @param publishedMillis the time of its publication, or 0 if a row of Nacos does not say it
     */
    private PastState ifPublishedBefore(
            HistoryReach reach, long publishedMillis, String md5, PastState answer) {
        if (publishedMillis >= cut.millis()
                && lastBefore
                        .filter(row -> publishedMillis <= row.changed().atMillis())
                        .isEmpty()) {
            return reachesBack ? HistoryReach.bySql() : reach.missing(rows);
        }
        if (lastBefore.filter(row -> isContradicted(row, publishedMillis, md5)).isPresent()) {
            return HistoryReach.bySql();
        }
        return publishedMillis == 0 && firstSince.isPresent() ? unlessGap(reach, answer) : answer;
    }

    /** Returns whether a change without a row has followed this row, at an unknown time. */
    private static boolean isContradicted(HistoryRow row, long publishedMillis, String md5) {
        return publishedMillis <= row.changed().atMillis()
                && switch (row.operation()) {
                    case DELETE -> true;
                    case UPDATE -> publishedMillis == 0;
                    // Encryption changes the stored md5 of a secret.
                    case INSERT ->
                            !row.key().isCipher() && !row.md5().isEmpty() && !row.md5().equals(md5);
                };
    }

    private PastState unlessGap(HistoryReach reach, PastState answer) {
        Optional<Unknown> gap = reachesBack ? Optional.empty() : reach.gap(rows);
        return gap.isPresent() ? gap.get() : answer;
    }
}
