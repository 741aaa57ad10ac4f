package dev.pharos.server.service.config;

import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.config.PastState.Cause;
import dev.pharos.server.service.config.PastState.Unknown;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.HistoryCut;
import dev.pharos.server.state.WholeHistory;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * Tells which changes after a cut the history may lack.
 *
 * @param gaps the periods whose changes were lost
 * @param unknown the reason why no state at the cut is known
 * @param removal the reason why the first rows after the cut may be missing
 * @param versionsMax the number of rows that the store keeps for each configuration
 */
record HistoryReach(
        boolean hasArchive,
        List<HistoryGap> gaps,
        Optional<Unknown> unknown,
        Optional<Unknown> removal,
        int versionsMax) {
    static HistoryReach of(PastStates states, HistoryCut cut) {
        ConfigStateMachine stored = states.history().stateMachine();
        boolean hasArchive = stored.historyArchive().isPresent();
        List<HistoryGap> gaps = WholeHistory.of(stored).gaps();
        return new HistoryReach(
                hasArchive,
                gaps,
                cut.isByTime()
                        ? unknownAt(stored, gaps, cut.millis())
                                .or(() -> beforeJoin(states, cut.millis()))
                        : Optional.empty(),
                removal(states, cut),
                hasArchive ? Integer.MAX_VALUE : states.versionsMax());
    }

    private static Optional<Unknown> unknownAt(
            ConfigStateMachine stored, List<HistoryGap> gaps, long millis) {
        if (stored.historyArchive().filter(archive -> archive.isAmbiguous(millis)).isPresent()) {
            return Optional.of(
                    new Unknown(
                            Cause.CLOCK,
                            new Phrase(
                                    "the tables store local times, and that hour was repeated when"
                                            + " daylight saving time ended. Name the first"
                                            + " change to"
                                            + " undo with --to-entry")));
        }
        return gaps.reversed().stream()
                .filter(gap -> gap.overlaps(millis, millis))
                .findFirst()
                .map(HistoryReach::lost);
    }

    /**
     * A node with a new data folder cannot tell whether its database comes from an older dump. So
     * it knows no state between the last row that it has found and its own start.
     */
    private static Optional<Unknown> beforeJoin(PastStates states, long millis) {
        Optional<Long> joined = states.joined().get().filter(at -> millis < at - at % 1_000);
        if (joined.isEmpty()) {
            return Optional.empty();
        }
        long second = joined.get() / 1_000;
        LongAdder later = new LongAdder();
        WholeHistory.of(states.history().stateMachine())
                .scan(millis, second * 1_000 - 1, _ -> later.increment());
        Phrase reason =
                new Phrase(
                                "this node started with a new data folder at {time},"
                                        + " and cannot tell whether the database had lost changes"
                                        + " before that start. Choose that time, or use a node"
                                        + " that has kept its data folder")
                        .with("time", Instant.ofEpochSecond(second));
        return later.sum() == 0
                ? Optional.of(new Unknown(Cause.DATA_LOSS, reason))
                : Optional.empty();
    }

    private static Optional<Unknown> removal(PastStates states, HistoryCut cut) {
        ConfigStateMachine stored = states.history().stateMachine();
        if (cut.mayHaveExpired(states.history().runtime().millis(), states.retention())) {
            return Optional.of(
                    new Unknown(
                            Cause.RETENTION,
                            new Phrase(
                                    "the history no longer reaches back to that time"
                                            + " (nacos.config.retention.days)")));
        }
        if (cut.mayBeTrimmed(stored)) {
            return Optional.of(trimmed());
        }
        return !cut.isByTime() || cut.hasOlderRow() || hasExisted(states, cut.millis())
                ? Optional.empty()
                : Optional.of(
                        new Unknown(
                                Cause.DATA_LOSS,
                                new Phrase(
                                        "the store knows nothing from before that time, and may"
                                                + " have lost older data")));
    }

    /** Returns whether the store had begun at a time, or has a configuration from before. */
    private static boolean hasExisted(PastStates states, long millis) {
        return states.began().get().filter(began -> began <= millis).isPresent()
                || states.history().stateMachine().configs().stream()
                        .flatMap(view -> view.value().formal().stream())
                        .mapToLong(config -> config.created().atMillis())
                        .anyMatch(created -> created > 0 && created < millis);
    }

    /** Returns why whole configurations that were deleted after the cut may be missing. */
    Optional<Unknown> gap() {
        return unknown.or(() -> removal);
    }

    /** Returns why changes of a configuration with this number of rows may be missing. */
    Optional<Unknown> gap(int rows) {
        return rows < versionsMax ? gap() : Optional.of(tooManyVersions());
    }

    /** Returns why the history lacks a change of a configuration with this number of rows. */
    Unknown missing(int rows) {
        return gap(rows).orElseGet(() -> hasArchive ? bySql() : trimmed());
    }

    /**
     * If a node wrote this row when it found a loss, returns that loss. Such a row holds the last
     * version before the loss, and the rows of the earlier versions are gone.
     */
    Optional<Unknown> lossOf(HistoryRow row) {
        return gaps.stream()
                .filter(gap -> gap.endMillis() == row.changed().atMillis())
                .filter(_ -> row.changed().author().user().equals(BuiltInUsers.DATABASE))
                .findAny()
                .map(HistoryReach::lost);
    }

    private static Unknown lost(HistoryGap gap) {
        // The time is rounded up, so that the operator can use it for the next rollback.
        return new Unknown(
                Cause.DATA_LOSS,
                new Phrase(
                                "a backup was restored or the database has lost data, so the"
                                        + " history lacks changes before {time}")
                        .with("time", Instant.ofEpochSecond(gap.endMillis() / 1_000 + 1)));
    }

    private Unknown tooManyVersions() {
        return new Unknown(
                Cause.TRIMMED,
                new Phrase(
                                "the history keeps only the last {count} changes of a configuration"
                                        + " (pharos.config.history-versions)")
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
