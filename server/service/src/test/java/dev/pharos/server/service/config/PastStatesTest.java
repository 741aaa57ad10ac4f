package dev.pharos.server.service.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.InMemoryCommandLog;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.config.PastState.Cause;
import dev.pharos.server.service.config.edit.ConfigLog;
import dev.pharos.server.service.config.edit.WriteGuard;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.HistoryCut;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The states that a data folder's history can tell, and the states that it cannot tell. */
final class PastStatesTest {

    private static final Duration RETENTION = Duration.ofDays(30);
    private static final int VERSIONS = 5;
    private static final long SIZE_MAX = 100_000;
    private static final Author ANN = new Author("ann", "");

    private final ManualRuntime runtime = new ManualRuntime();
    private final PushDispatcher dispatcher =
            new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
    private final ConfigStateMachine stored =
            new ConfigStateMachine(
                    runtime, StateSettings.STANDARD, dispatcher, new InMemoryHistoryStore());
    private final ConfigLog log =
            new ConfigLog(
                    runtime,
                    new InMemoryCommandLog(
                            runtime,
                            new StateMachines(
                                    new NamingStateMachine(
                                            runtime, StateSettings.STANDARD, dispatcher),
                                    stored,
                                    List.of())),
                    stored,
                    new ConfigLog.Limits("", 1 << 20, 1 << 20, SIZE_MAX),
                    new MemoryMonitor(new FindingRegistry(), () -> StateMemoryLimits.NONE),
                    new AccessControl(() -> AccessView.EMPTY),
                    WriteGuard.NONE);
    private final ConfigHistoryService history = new ConfigHistoryService(runtime, log, stored);
    private Optional<Long> began = Optional.empty();
    private Optional<Long> joined = Optional.empty();
    private final PastStates states =
            new PastStates(history, RETENTION, VERSIONS, () -> began, () -> joined);

    /** The clock starts at 0, which a history row uses for an unknown time. */
    @BeforeEach
    void leaveTheEpoch() {
        mark();
    }

    @Test
    void undoesAChangeAtExactlyThatTime() {
        publish("a", "1");
        long time = mark();
        publish("a", "2");
        assertThat(at(time, "a")).isEqualTo("1");
        assertThat(at(time + 1, "a")).isEqualTo("unchanged");
    }

    @Test
    void tellsTheStatesAfterALongQuietTime() {
        publish("old", "1");
        long newest = mark();
        publish("quiet", "1");
        runtime.pass(RETENTION.plusDays(1));
        append(new ConfigCommand.PurgeHistory(newest, VERSIONS, runtime.millis()));
        long time = mark();
        mark();
        publish("old", "2");
        publish("new", "1");
        assertThat(List.of(at(time, "old"), at(time, "quiet"), at(time, "new")))
                .containsExactly("1", "unchanged", "absent");
        assertThat(find(time).gap()).isEmpty();
    }

    @Test
    void namesTheRetention() {
        publish("changed", "1");
        publish("replaced", "1");
        publish("changed-lately", "1");
        long time = mark();
        publish("changed", "2");
        remove("replaced");
        runtime.pass(RETENTION.plusDays(1));
        purge();
        publish("replaced", "2");
        publish("changed-lately", "2");
        assertThat(List.of(at(time, "changed"), at(time, "replaced"))).containsOnly("RETENTION");
        assertThat(at(time, "changed-lately")).isEqualTo("1");
        assertThat(find(time).gap()).map(PastState.Unknown::cause).contains(Cause.RETENTION);
    }

    @Test
    void doesNotRemoveAConfigurationWhoseDeletionWasTrimmed() {
        publish("older", "1");
        publish("busy", "first");
        long time = mark();
        remove("busy");
        mark();
        for (int i = 0; i < VERSIONS; i++) {
            publish("busy", "v" + i);
        }
        publish("new", "1");
        purge();
        assertThat(at(time, "busy")).isEqualTo("TRIMMED");
        assertThat(at(time, "new")).isEqualTo("absent");
    }

    @Test
    void namesTheSizeLimit() {
        publish("replaced", "1");
        long time = mark();
        remove("replaced");
        for (int i = 0; i < 3; i++) {
            mark();
            publish("large" + i, "x".repeat(40_000));
        }
        publish("replaced", "2");
        assertThat(stored.history(key("replaced"))).hasSize(1);
        assertThat(at(time, "replaced")).isEqualTo("TRIMMED");
        assertThat(find(time).gap()).isPresent();
    }

    @Test
    void doesNotRemoveWhatWasRecoveredIntoANewStore() {
        long beforeTheLoss = mark();
        long beganMillis = mark();
        began = Optional.of(beganMillis);
        mark();
        publish("recovered", "1");
        assertThat(at(beforeTheLoss, "recovered")).isEqualTo("DATA_LOSS");
        assertThat(at(beganMillis, "recovered")).isEqualTo("absent");
    }

    @Test
    void knowsNothingBetweenABackupAndItsRestore() {
        publish("a", "1");
        long inTheBackup = mark();
        publish("a", "2");
        long afterTheBackup = mark();
        restore();
        assertThat(at(afterTheBackup, "a")).isEqualTo("DATA_LOSS");
        assertThat(at(inTheBackup, "a")).isEqualTo("1");
        assertThat(at(mark(), "a")).isEqualTo("unchanged");
    }

    @Test
    void remembersEachRestore() {
        publish("a", "1");
        long lost = mark();
        restore();
        mark();
        publish("a", "2");
        long known = mark();
        publish("a", "3");
        restore();
        assertThat(at(lost, "a")).isEqualTo("DATA_LOSS");
        assertThat(at(known, "a")).isEqualTo("2");
    }

    @Test
    void removesNothingForATimeBeforeAllThatTheStoreKnows() {
        long early = mark();
        mark();
        publish("recovered", "1");
        long known = mark();
        publish("new", "1");
        assertThat(List.of(at(early, "recovered"), at(early, "new"))).containsOnly("DATA_LOSS");
        assertThat(find(early).gap()).isPresent();
        assertThat(at(known, "new")).isEqualTo("absent");
    }

    @ParameterizedTest
    @ValueSource(longs = {-40, -3_600, 40, 3_600, 31_536_000})
    void undoesALaterChangeWhateverItsClockSays(long errorSeconds) {
        runtime.pass(Duration.ofDays(1));
        publish("first", "good");
        publish("second", "good");
        long time = mark();
        publish("first", "bad");
        publish("second", "bad", Duration.ofSeconds(errorSeconds));

        assertThat(List.of(at(time, "first"), at(time, "second"))).containsOnly("good");
    }

    @ParameterizedTest
    @ValueSource(longs = {100, 31_536_000})
    void doesNotLetAFastClockWidenTheRollback(long errorSeconds) {
        publish("fast", "1", Duration.ofSeconds(errorSeconds));
        publish("wanted", "1");
        publish("spoiled", "good");
        long time = mark();
        publish("spoiled", "bad");

        assertThat(List.of(at(time, "fast"), at(time, "wanted"), at(time, "spoiled")))
                .containsExactly("CLOCK", "unchanged", "good");
        HistoryCut entry = HistoryCut.before(stored, 4).orElseThrow();
        assertThat(List.of(at(entry, "fast"), at(entry, "wanted"), at(entry, "spoiled")))
                .containsExactly("unchanged", "unchanged", "good");
    }

    @Test
    void undoesNoGoodChangeBehindARowOfAFastClock() {
        publish("wanted", "1");
        long time = mark() + Duration.ofHours(1).toMillis();
        publish("fast", "1", Duration.ofHours(1));
        mark();
        publish("wanted", "2");
        runtime.pass(Duration.ofHours(2));

        assertThat(at(time, "wanted")).isEqualTo("CLOCK");
    }

    @Test
    void aNewDataFolderKnowsNoStateBetweenTheLastRowAndItsStart() {
        publish("of the dump", "1");
        long beforeLastRow = mark();
        publish("of the dump", "2");
        long afterLastRow = mark();
        joined = Optional.of(mark());
        long afterStart = mark();
        publish("recovered", "1");

        assertThat(at(afterLastRow, "recovered")).isEqualTo("DATA_LOSS");
        assertThat(at(beforeLastRow, "of the dump")).isEqualTo("1");
        assertThat(at(afterStart, "recovered")).isEqualTo("absent");
    }

    @Test
    void namesAFirstChangeThatASlowClockHasDatedTooEarly() {
        publish("a", "good");
        long time = mark();
        publish("a", "bad", Duration.ofSeconds(-40));

        assertThat(at(time, "a")).isEqualTo("CLOCK");
        assertThat(at(HistoryCut.before(stored, 2).orElseThrow(), "a")).isEqualTo("good");
        assertThat(at(mark(), "a")).isEqualTo("unchanged");
    }

    @Test
    void undoesWritesThatHaveOvertakenEachOther() {
        publish("a", "good");
        publish("b", "good");
        long time = mark();
        publish("a", "bad", Duration.ofSeconds(3));
        publish("b", "bad", Duration.ofSeconds(1));

        assertThat(List.of(at(time, "a"), at(time, "b"))).containsOnly("good");
    }

    @Test
    void doesNotLetAJumpOfItsOwnClockHideTheHistory() {
        publish("a", "good");
        long time = mark();
        publish("a", "bad");
        runtime.pass(RETENTION.multipliedBy(2));

        assertThat(at(time, "a")).isEqualTo("good");
        assertThat(find(time).gap()).isEmpty();
    }

    /** Lets time pass, and returns the time of the next change. */
    private long mark() {
        runtime.pass(Duration.ofMinutes(1));
        return runtime.millis();
    }

    private void restore() {
        append(HistoryGap.after(stored.historyRows(), mark()).command());
    }

    private void publish(String dataId, String text) {
        publish(dataId, text, Duration.ZERO);
    }

    /** Publishes through a node whose clock is ahead by {@code error}. */
    private void publish(String dataId, String text, Duration error) {
        append(
                new ConfigCommand.Publish(
                        key(dataId),
                        ConfigContent.of(text, "", ""),
                        ConfigMetadata.NONE,
                        Optional.empty(),
                        Optional.empty(),
                        ANN,
                        runtime.millis() + error.toMillis()));
    }

    private void remove(String dataId) {
        append(new ConfigCommand.Remove(key(dataId), ANN, runtime.millis()));
    }

    private void purge() {
        append(
                new ConfigCommand.PurgeHistory(
                        runtime.millis() - RETENTION.toMillis(), VERSIONS, runtime.millis()));
    }

    private void append(ConfigCommand command) {
        CompletableFuture<Void> done = log.append(command).toCompletableFuture();
        runtime.pass(Duration.ZERO);
        assertThat(done).isCompleted();
    }

    private PastStates.Found find(long millis) {
        return states.before(
                HistoryCut.at(stored, millis, runtime.millis()), Namespace.PUBLIC, List.of());
    }

    private String at(long millis, String dataId) {
        return at(HistoryCut.at(stored, millis, runtime.millis()), dataId);
    }

    private String at(HistoryCut cut, String dataId) {
        PastStates.Past past =
                states.before(cut, Namespace.PUBLIC, List.of(key(dataId))).configs().getFirst();
        return switch (past.doubt().map(PastState.class::cast).orElse(past.state())) {
            case PastState.Unchanged _ -> "unchanged";
            case PastState.Absent _ -> "absent";
            case PastState.InRow(long row) ->
                    stored.historyRow(row).orElseThrow().body().content().text();
            case PastState.Unknown unknown -> unknown.cause().name();
        };
    }

    private static ConfigKey key(String dataId) {
        return new ConfigKey(Namespace.PUBLIC, "g", dataId);
    }
}
