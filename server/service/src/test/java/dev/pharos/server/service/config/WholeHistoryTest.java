package dev.pharos.server.service.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.InMemoryCommandLog;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.config.edit.ConfigLog;
import dev.pharos.server.service.config.edit.WriteGuard;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Principal;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import dev.pharos.server.spi.store.HistoryArchive;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.HistoryCut;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads the history while each query of the archive times out. */
final class WholeHistoryTest {
    private static final ConfigKey KEY = new ConfigKey(Namespace.PUBLIC, "g", "a");
    private static final Caller CALLER = new Caller("10.9.9.9", "", "", "");

    private final ManualRuntime runtime = new ManualRuntime();
    private final PushDispatcher dispatcher =
            new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
    private final SlowArchive archive = new SlowArchive();
    private final ConfigStateMachine stored =
            new ConfigStateMachine(runtime, StateSettings.STANDARD, dispatcher, archive);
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
                    new ConfigLog.Limits("", 1 << 20, 1 << 20, 1 << 20),
                    new MemoryMonitor(new FindingRegistry(), () -> StateMemoryLimits.NONE),
                    new AccessControl(() -> AccessView.EMPTY),
                    WriteGuard.NONE);
    private final ConfigHistoryService history = new ConfigHistoryService(runtime, log, stored);

    @BeforeEach
    void publish() {
        var _ =
                log.append(
                        new ConfigCommand.Publish(
                                KEY,
                                ConfigContent.of("1", "", ""),
                                ConfigMetadata.NONE,
                                Optional.empty(),
                                Optional.empty(),
                                new Author("ann", ""),
                                1));
        runtime.pass(Duration.ZERO);
    }

    @Test
    void doesNotListAPartOfTheHistoryAfterOneFailedQuery() {
        assertThatThrownBy(() -> history.newest(CALLER, KEY, 10)).hasMessageContaining("timeout");
        assertThatThrownBy(() -> history.newestRows(CALLER, Namespace.PUBLIC))
                .hasMessageContaining("timeout");
    }

    @Test
    void listsTheMemoryWhileTheDatabaseIsKnownToBeDown() {
        archive.outage = Optional.of(FindingKind.DATABASE_UNREACHABLE);
        assertThat(history.newest(CALLER, KEY, 10).rows()).hasSize(1);
        assertThat(archive.scans).isZero();

        archive.outage = Optional.of(FindingKind.DATABASE_DENIED);
        assertThat(history.newestRows(CALLER, Namespace.PUBLIC)).hasSize(1);
    }

    @Test
    void plansNoRollbackFromTheMemoryAlone() {
        archive.outage = Optional.of(FindingKind.DATABASE_UNREACHABLE);
        var states =
                new PastStates(history, Duration.ofDays(1), 10, Optional::empty, Optional::empty);
        assertThatThrownBy(
                        () ->
                                states.before(
                                        new HistoryCut(1, 1, true, true),
                                        Namespace.PUBLIC,
                                        List.of()))
                .hasMessageContaining("timeout");
    }

    @Test
    void refusesACallerWithoutRightsBeforeTheScan() {
        Caller guest = CALLER.with(new Principal.Account("guest"));
        assertThatThrownBy(() -> history.newestRows(guest, Namespace.PUBLIC))
                .isInstanceOfSatisfying(
                        FaultException.class,
                        e -> assertThat(e.fault()).isInstanceOf(Fault.Denied.class));
        assertThat(archive.scans).isZero();
    }

    private static final class SlowArchive implements ConfigHistoryStore, HistoryArchive {
        @Override
        public void recordOutsideChanges() {}

        private Optional<FindingKind> outage = Optional.empty();
        private int scans;

        @Override
        public void save(ConfigState.HistoryChange change) {}

        @Override
        public Optional<HistoryRow.Body> load(long number) {
            return Optional.empty();
        }

        @Override
        public void close() {}

        @Override
        public Optional<HistoryArchive> archive() {
            return Optional.of(this);
        }

        @Override
        public Optional<FindingKind> outage() {
            return outage;
        }

        @Override
        public void scan(ConfigKey key, Consumer<HistoryRow> consumer) {
            timeOut();
        }

        @Override
        public void scan(Namespace namespace, Consumer<HistoryRow> consumer) {
            timeOut();
        }

        @Override
        public void scan(long firstMillis, long lastMillis, Consumer<HistoryRow> consumer) {
            timeOut();
        }

        @Override
        public Optional<HistoryRow> row(long number) {
            return Optional.empty();
        }

        @Override
        public boolean hasRowBefore(long number, long millis) {
            return false;
        }

        @Override
        public boolean isAmbiguous(long millis) {
            return false;
        }

        @Override
        public boolean recordsGrays() {
            return true;
        }

        @Override
        public List<Span> spans() {
            return List.of();
        }

        @Override
        public Map<Long, HistoryRow.Body> smallBodies(List<Long> numbers) {
            return Map.of();
        }

        private void timeOut() {
            scans++;
            throw FaultException.unavailable(Phrase.of("timeout"), Phrase.EMPTY);
        }
    }
}
