package dev.pharos.server.service.config;

import static dev.pharos.core.config.HistoryRow.Operation.DELETE;
import static dev.pharos.core.config.HistoryRow.Operation.INSERT;
import static dev.pharos.core.config.HistoryRow.Operation.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.HistoryRow.Operation;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.config.PastState.Cause;
import dev.pharos.server.service.config.PastState.Unknown;
import dev.pharos.server.state.HistoryCut;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The state of one configuration at a cut. The rows from the number 10 on follow the cut. */
final class TimelineTest {
    private static final long TIME = 1_000_000;
    private static final long EARLY = 500_000;
    private static final long LATE = 1_500_000;
    private static final ConfigContent CONTENT = ConfigContent.of("content", "", "");
    private static final HistoryReach WHOLE = reach(true, List.of(), Optional.empty());
    private static final HistoryReach EXPIRED =
            reach(true, List.of(), Optional.of(new Unknown(Cause.RETENTION, Phrase.EMPTY)));

    private final ToLongFunction<HistoryRow> punctual = row -> row.changed().atMillis();
    private ConfigKey key = new ConfigKey(Namespace.PUBLIC, "g", "a");
    private HistoryCut cut = new HistoryCut(10, TIME, true, true);
    private Author author = new Author("ann", "");
    private String md5 = CONTENT.md5();
    private Optional<GrayRelease.Rule> gray = Optional.empty();

    @Test
    void takesTheFirstRowAfterTheCut() {
        Timeline timeline =
                deleted(
                        row(9, INSERT, EARLY, EARLY),
                        row(10, UPDATE, EARLY, LATE),
                        row(11, DELETE, LATE, LATE + 1));

        assertThat(state(timeline, WHOLE)).isEqualTo("row 10");
        assertThat(timeline.users()).containsExactly("ann");
    }

    @Test
    void keepsTheLaterRowsOfGrayReleasesApart() {
        gray = Optional.of(new GrayRelease.TagRule("blue"));
        HistoryRow later = row(10, UPDATE, EARLY, LATE);
        Timeline timeline = stored(EARLY, row(9, INSERT, EARLY, EARLY), later);

        assertThat(timeline.grayRows()).containsExactly(later);
        assertThat(timeline.users()).isEmpty();
        assertThat(state(timeline, WHOLE)).isEqualTo("unchanged");
    }

    @Test
    void findsTheOwnerInTheRowsOrInTheStoredVersion() {
        assertThat(stored(EARLY, row(10, INSERT, LATE, LATE)).owner()).isEmpty();
        key = new ConfigKey(Namespace.PUBLIC, "skill_pdf", "skill_index.json");

        assertThat(deleted(row(9, DELETE, EARLY, EARLY)).owner()).isPresent();
        assertThat(deleted(row(10, DELETE, EARLY, LATE)).owner()).isPresent();
        assertThat(stored(EARLY).owner()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"true, -1, false", "true, 0, true", "false, 0, false"})
    void doubtsAnEarlierRowThatIsDatedAfterTheTime(boolean isByTime, long offset, boolean doubts) {
        cut = new HistoryCut(10, TIME, isByTime, true);
        Timeline timeline = stored(TIME + offset, row(9, INSERT, TIME + offset, TIME + offset));

        assertThat(timeline.doubt(punctual).isPresent()).isEqualTo(doubts);
    }

    @ParameterizedTest
    @CsvSource({
        "true, 10000, -1, false, row 10",
        "true, 10001, -1, true, CLOCK",
        "true, 10001, 0, true, row 10",
        "false, 10001, -1, false, row 10"
    })
    void undoesARowThatIsDatedTooEarlyOnlyIfItHasArrivedLater(
            boolean isByTime, long tooEarly, long arrival, boolean isEarlier, String expected) {
        cut = new HistoryCut(10, TIME, isByTime, true);
        Timeline timeline = deleted(row(10, DELETE, EARLY, TIME - tooEarly));

        assertThat(timeline.undoesEarlierTime()).isEqualTo(isEarlier);
        assertThat(name(timeline.state(WHOLE, _ -> TIME + arrival))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"true, DATA_LOSS", "false, absent"})
    void undoesARecoveryOnlyIfItsEntryIsNamed(boolean isByTime, String expected) {
        cut = new HistoryCut(10, TIME, isByTime, true);
        author = author.recovering();

        assertThat(state(stored(LATE, row(10, INSERT, LATE, LATE)), WHOLE)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0, row 10", "1, DATA_LOSS"})
    void trustsTheRowOfALossOnlyForTheTimeOfThatLoss(long offset, String expected) {
        author = new Author(BuiltInUsers.DATABASE, "");
        var reach = reach(true, List.of(new HistoryGap(TIME, TIME + offset)), Optional.empty());

        assertThat(state(deleted(row(10, DELETE, EARLY, TIME + offset)), reach))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, 0, 1, SAME_SECOND",
        "true, true, 0, 998, SAME_SECOND",
        "true, true, 0, 999, unchanged",
        "true, true, 0, 0, unchanged",
        "true, true, 1, 500, unchanged",
        "true, false, 0, 500, unchanged",
        "false, true, 0, 500, unchanged"
    })
    void cannotOrderATimeWithinTheWholeSecondOfADatabase(
            boolean isByTime, boolean hasArchive, long dated, long fraction, String expected) {
        cut = new HistoryCut(10, TIME + fraction, isByTime, true);
        Timeline timeline = stored(TIME + dated, row(9, INSERT, TIME + dated, TIME + dated));

        assertThat(state(timeline, reach(hasArchive, List.of(), Optional.empty())))
                .isEqualTo(expected);
    }

    @Test
    void noticesADeletionWithoutARow() {
        HistoryRow created = row(9, INSERT, EARLY, EARLY);

        assertThat(state(deleted(created), WHOLE)).isEqualTo("SQL");
        assertThat(state(deleted(row(9, DELETE, EARLY, EARLY)), WHOLE)).isEqualTo("unchanged");
        assertThat(state(stored(LATE, created, row(10, INSERT, LATE, LATE)), WHOLE))
                .isEqualTo("SQL");
        author = new Author(BuiltInUsers.DATABASE, "");
        assertThat(state(stored(LATE, created, row(10, INSERT, LATE, LATE)), WHOLE))
                .isEqualTo("absent");
    }

    @Test
    void noticesAPublicationWithoutARow() {
        assertThat(state(stored(TIME, row(9, INSERT, EARLY, EARLY)), EXPIRED)).isEqualTo("SQL");
        assertThat(state(stored(TIME), EXPIRED)).isEqualTo("RETENTION");
        assertThat(state(stored(TIME - 1), EXPIRED)).isEqualTo("unchanged");
        assertThat(state(stored(EARLY, row(9, DELETE, EARLY, EARLY)), WHOLE)).isEqualTo("SQL");
        assertThat(state(stored(EARLY + 1, row(9, DELETE, EARLY, EARLY)), WHOLE))
                .isEqualTo("unchanged");
        assertThat(state(stored(0, row(9, UPDATE, 0, EARLY)), WHOLE)).isEqualTo("SQL");
        assertThat(state(stored(EARLY, row(9, UPDATE, 0, EARLY)), WHOLE)).isEqualTo("unchanged");
    }

    @ParameterizedTest
    @CsvSource({"a, other, SQL", "a, '', unchanged", "cipher-a, other, unchanged"})
    void comparesTheContentWithTheRowOfItsCreation(String dataId, String inRow, String expected) {
        key = new ConfigKey(Namespace.PUBLIC, "g", dataId);
        md5 = inRow;

        assertThat(state(stored(EARLY, row(9, INSERT, EARLY, EARLY)), WHOLE)).isEqualTo(expected);
    }

    @Test
    void needsAWholeHistoryIfNoRowSaysWhenAVersionWasPublished() {
        assertThat(state(deleted(row(10, DELETE, 0, LATE)), EXPIRED)).isEqualTo("RETENTION");
        assertThat(state(deleted(row(10, DELETE, 0, LATE)), WHOLE)).isEqualTo("row 10");
        assertThat(state(deleted(row(10, DELETE, EARLY, LATE)), EXPIRED)).isEqualTo("row 10");
        assertThat(state(stored(0), EXPIRED)).isEqualTo("unchanged");
        Timeline reachingBack =
                stored(LATE, row(9, DELETE, EARLY, EARLY), row(10, INSERT, LATE, LATE));
        assertThat(state(reachingBack, EXPIRED)).isEqualTo("absent");
    }

    private static HistoryReach reach(
            boolean hasArchive, List<HistoryGap> gaps, Optional<Unknown> removal) {
        return new HistoryReach(hasArchive, gaps, Optional.empty(), removal, Integer.MAX_VALUE);
    }

    private HistoryRow row(long number, Operation operation, long published, long changed) {
        return new HistoryRow(
                number,
                key,
                operation,
                md5,
                "",
                0,
                ConfigMetadata.NONE,
                gray,
                new AuditStamp(author, published),
                new AuditStamp(author, changed));
    }

    private Timeline stored(long modifiedMillis, HistoryRow... rows) {
        var stamp = new AuditStamp(author, modifiedMillis);
        var config = new Configuration(key, 1, CONTENT, ConfigMetadata.NONE, stamp, stamp);
        var timeline = new Timeline(cut, Optional.of(config));
        List.of(rows).forEach(timeline::add);
        return timeline;
    }

    private Timeline deleted(HistoryRow... rows) {
        var timeline = new Timeline(cut, Optional.empty());
        List.of(rows).forEach(timeline::add);
        return timeline;
    }

    private String state(Timeline timeline, HistoryReach reach) {
        return name(timeline.state(reach, punctual));
    }

    private static String name(PastState state) {
        return switch (state) {
            case PastState.Unchanged _ -> "unchanged";
            case PastState.Absent _ -> "absent";
            case PastState.InRow(long row) -> "row " + row;
            case Unknown unknown -> unknown.cause().name();
        };
    }
}
