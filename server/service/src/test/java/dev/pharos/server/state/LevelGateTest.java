package dev.pharos.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessState;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.config.Author;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.sync.SyncCommand;
import dev.pharos.server.fixtures.DelayedBarrierLog;
import dev.pharos.server.fixtures.InMemoryCommandLog;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.MemberLevels.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class LevelGateTest {
    private final ManualRuntime runtime = new ManualRuntime();
    private final StateSettings settings = StateSettings.STANDARD;
    private final PushDispatcher dispatcher =
            new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
    private final StateMachines state =
            new StateMachines(
                    new NamingStateMachine(runtime, settings, dispatcher),
                    new ConfigStateMachine(
                            runtime, settings, dispatcher, new InMemoryHistoryStore()),
                    SubjectMachine.of(runtime, settings, List.of(AccessState.SUBJECT)));

    @Test
    void refusesForAMemberThatTheNodeLearnsOfWhileItCatchesUp() {
        List<Member> members = new ArrayList<>();
        CompletableFuture<Void> caughtUp = new CompletableFuture<>();
        CommandLog log =
                new DelayedBarrierLog(new InMemoryCommandLog(runtime, state), () -> caughtUp);
        var command = new SyncCommand(List.of());

        var appended =
                new LevelGate(() -> members, state)
                        .guard(log)
                        .append(command)
                        .toCompletableFuture();
        members.add(new Member("b:8848", OptionalInt.of(FeatureLevel.BASE.number())));
        caughtUp.complete(null);

        assertThat(appended).isCompletedExceptionally();
        assertThat(appended.exceptionNow()).hasMessageContaining("b:8848 runs an earlier release");
        assertThat(state.level()).hasValue(FeatureLevel.BASE.number());
    }

    @Test
    void storesAnAuditEntryBeforeAMemberHasReportedItsRelease() {
        List<Member> members = List.of(new Member("b:8848", OptionalInt.empty()));
        CommandLog log =
                new LevelGate(() -> members, state).guard(new InMemoryCommandLog(runtime, state));
        String code = new Phrase("clear the login report").encode();

        var appended = log.append(new AccessCommand.RecordChange(code, new Author("ann", ""), 1));

        assertThat(appended.toCompletableFuture()).isCompleted();
        assertThat(state.of(AccessState.SUBJECT).view().audit().values()).hasSize(1);
    }
}
