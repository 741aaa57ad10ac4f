package dev.pharos.server.service.config;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.config.PastState.Cause;
import dev.pharos.server.service.config.PastState.Unknown;
import dev.pharos.server.state.ConfigStateMachine;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Tells how far back the history is complete.
 *
 * <p>The history does not record that it has removed rows. So this class derives the answer from
 * the limits, and from versions whose rows are missing. In doubt, it treats rows as removed.
 *
 * @param hasArchive whether the history is in a database, which removes rows only by their age
 * @param lost the periods whose changes may have been lost with a former store
 * @param firstMillis the earliest time whose state the store can know
 * @param retainedMillis the time from which the retention keeps all rows
 * @param versionsMax the number of rows that a data folder keeps for each configuration
 * @param completeMillis the time from which the limits of the whole history have removed no row
 */
record HistoryReach(
        boolean hasArchive,
        List<LostPeriod> lost,
        long firstMillis,
        long retainedMillis,
        int versionsMax,
        long completeMillis) {

    /**
     * The period between the last change that a new or restored store knows and the beginning of
     * that store. Both times are exclusive.
     */
    record LostPeriod(long knownMillis, long beganMillis) {}

    /**
     * Examines the history in memory. Takes time in proportion to the number of rows.
     *
     * @param oldestRowMillis the time of the oldest row that the caller has read, which may not be
     *     in memory
     */
    static HistoryReach of(PastStates states, long oldestRowMillis) {
        ConfigHistoryService history = states.history();
        int versionsMax = states.versionsMax();
        ConfigStateMachine stored = history.stateMachine();
        long now = history.runtime().millis();
        long retained = now - states.retention().toMillis();
        List<Long> beginnings = states.beginnings().get();
        long[] stamps = stamps(stored);
        List<LostPeriod> lost =
                beginnings.stream().map(began -> lostPeriod(stored, stamps, began)).toList();
        long oldestStamp = Math.min(oldestRowMillis, LongStream.of(stamps).min().orElse(now));
        long firstMillis = beginnings.stream().reduce(oldestStamp + 1, Math::min);
        if (stored.historyArchive().isPresent()) {
            return new HistoryReach(true, lost, firstMillis, retained, Integer.MAX_VALUE, 0);
        }
        Optional<HistoryRow> first =
                stored.historyRows().min(Comparator.comparingLong(HistoryRow::number));
        long oldest = first.map(row -> row.changed().atMillis()).orElse(now);
        boolean mayBeTrimmed =
                first.filter(row -> row.number() == 1).isEmpty()
                        && history.log().mayHaveTrimmedHistory();
        long complete = mayBeTrimmed ? oldest : lastWithoutRow(stored, oldest, versionsMax);
        return new HistoryReach(false, lost, firstMillis, retained, versionsMax, complete + 1);
    }

    /** Returns the times of all changes that the memory knows. */
    private static long[] stamps(ConfigStateMachine stored) {
        return Stream.of(
                        stored.historyRows().map(HistoryRow::changed),
                        formal(stored).map(Configuration::created),
                        formal(stored).map(Configuration::modified))
                .flatMap(stamps -> stamps)
                .mapToLong(Configuration.AuditStamp::atMillis)
                .filter(millis -> millis > 0)
                .toArray();
    }

    /** A database gets no exception, because nothing shows whether it comes from an older dump. */
    private static LostPeriod lostPeriod(
            ConfigStateMachine stored, long[] stamps, long beganMillis) {
        // A database stores whole seconds, so a change just after the beginning may look older.
        long limit =
                stored.historyArchive().isPresent()
                        ? beganMillis - beganMillis % 1_000
                        : beganMillis;
        return new LostPeriod(
                LongStream.of(stamps).filter(millis -> millis < limit).max().orElse(-1),
                beganMillis);
    }

    /** Returns a reason if no state is known at this time, because the data was lost later. */
    Optional<Unknown> lossAt(long millis) {
        return lost.stream()
                .filter(period -> millis > period.knownMillis() && millis < period.beganMillis())
                .map(LostPeriod::beganMillis)
                .max(Comparator.naturalOrder())
                .map(HistoryReach::lostBefore);
    }

    private static Unknown lostBefore(long beganMillis) {
        // The time is rounded up, so that the operator can use it for the next rollback.
        return new Unknown(
                Cause.DATA_LOSS,
                new Phrase(
                                "the nodes started with empty or restored data at"
                                        + " {time}, and the history lacks the changes before that"
                                        + " start")
                        .with("time", Instant.ofEpochSecond(Math.ceilDiv(beganMillis, 1_000))));
    }

    private static Unknown tooEarly() {
        return new Unknown(
                Cause.DATA_LOSS,
                new Phrase(
                        "the store knows nothing from before that time, and may have"
                                + " lost older data"));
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
        return lossAt(millis)
                .or(() -> Optional.of(trimmed()).filter(_ -> millis < completeMillis))
                .or(() -> Optional.of(tooEarly()).filter(_ -> millis < firstMillis));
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
