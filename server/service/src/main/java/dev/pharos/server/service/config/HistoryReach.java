package dev.pharos.server.service.config;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.config.PastState.Cause;
import dev.pharos.server.service.config.PastState.Unknown;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells how far back the history is complete.
 *
 * <p>The history does not record that it has removed rows. So this class derives the answer from
 * the limits, and from versions whose rows are missing. In doubt, it treats rows as removed.
 *
 * @param hasArchive whether the history is in a database, which removes rows only by their age
 * @param existedMillis the earliest time at which this store is known to have existed
 * @param retainedMillis the time from which the retention keeps all rows
 * @param versionsMax the number of rows that a data folder keeps for each configuration
 * @param completeMillis the time from which the limits of the whole history have removed no row
 */
record HistoryReach(
        boolean hasArchive,
        long existedMillis,
        long retainedMillis,
        int versionsMax,
        long completeMillis) {

    /** Examines the history in memory. Takes time in proportion to the number of rows. */
    static HistoryReach of(PastStates states) {
        ConfigHistoryService history = states.history();
        int versionsMax = states.versionsMax();
        ConfigStateMachine stored = history.stateMachine();
        long now = history.runtime().millis();
        long retained = now - states.retention().toMillis();
        long existed = Math.min(states.startedMillis(), oldestTrace(stored));
        if (stored.historyArchive().isPresent()) {
            return new HistoryReach(true, existed, retained, Integer.MAX_VALUE, 0);
        }
        Optional<HistoryRow> first =
                stored.historyRows().min(Comparator.comparingLong(HistoryRow::number));
        long oldest = first.map(row -> row.changed().atMillis()).orElse(now);
        boolean mayBeTrimmed =
                first.filter(row -> row.number() == 1).isEmpty()
                        && history.log().mayHaveTrimmedHistory();
        long complete = mayBeTrimmed ? oldest : lastWithoutRow(stored, oldest, versionsMax);
        return new HistoryReach(false, existed, retained, versionsMax, complete + 1);
    }

    private static long oldestTrace(ConfigStateMachine stored) {
        return Stream.concat(
                        stored.historyRows().map(HistoryRow::published),
                        formal(stored).map(Configuration::created))
                .mapToLong(Configuration.AuditStamp::atMillis)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private static Stream<Configuration> formal(ConfigStateMachine stored) {
        return stored.configs().stream().flatMap(view -> view.value().formal().stream());
    }

    /**
     * Returns the time of the last publication before the oldest row. The row of that publication
     * was removed. Ignores a configuration that has lost rows because of its own number of
     * versions.
     */
    private static long lastWithoutRow(
            ConfigStateMachine stored, long oldestMillis, int versionsMax) {
        Predicate<ConfigKey> hasRoom = key -> stored.history(key).size() < versionsMax;
        return Stream.concat(
                        stored.historyRows()
                                .filter(row -> hasRoom.test(row.key()))
                                .map(HistoryRow::published),
                        formal(stored).map(Configuration::modified))
                .mapToLong(Configuration.AuditStamp::atMillis)
                .filter(millis -> millis < oldestMillis)
                .max()
                .orElse(0);
    }

    /** Returns why changes of any configuration since this time may be missing. */
    Optional<Unknown> gapSince(long millis) {
        if (millis < retainedMillis) {
            return Optional.of(
                    new Unknown(
                            Cause.RETENTION,
                            new Phrase(
                                    "the history no longer reaches back to that time"
                                            + " (nacos.config.retention.days)")));
        }
        if (millis < existedMillis) {
            // After a lost disk, the recovered configurations would otherwise count as newer.
            return Optional.of(
                    new Unknown(
                            Cause.NEW_STORE,
                            new Phrase(
                                    "the history begins after that time, for example"
                                            + " because the nodes have lost their data since"
                                            + " then")));
        }
        return Optional.of(trimmed()).filter(_ -> millis < completeMillis);
    }

    /** Returns why changes of a configuration with this number of rows may be missing. */
    Optional<Unknown> gapSince(long millis, int rows) {
        return rows < versionsMax ? gapSince(millis) : Optional.of(tooManyVersions());
    }

    /** Returns why the history lacks the change at this time, and all older changes. */
    Unknown missing(long millis, int rows) {
        return gapSince(millis, rows).orElseGet(() -> hasArchive ? bySql() : trimmed());
    }

    private Unknown tooManyVersions() {
        return new Unknown(
                Cause.TRIMMED,
                new Phrase(
                                "the history keeps only the last {count} changes of a"
                                        + " configuration (pharos.config.history-versions)")
                        .with("count", versionsMax));
    }

    private static Unknown trimmed() {
        return new Unknown(
                Cause.TRIMMED,
                new Phrase(
                        "the history has dropped its oldest entries"
                                + " (pharos.config.history-size-max,"
                                + " pharos.config.history-memory-max)"));
    }

    static Unknown bySql() {
        return new Unknown(
                Cause.SQL,
                new Phrase("it was changed without a history entry, for example by SQL"));
    }
}
