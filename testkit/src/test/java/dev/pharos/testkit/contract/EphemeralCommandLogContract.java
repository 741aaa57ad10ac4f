package dev.pharos.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.fixtures.StageAwait;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.spi.naming.EphemeralCommandLog;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.PausableRuntime;
import dev.pharos.server.state.StateSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Contract test of {@code spi.EphemeralCommandLog}; {@link Kind} lists the implementations. */
@ParameterizedClass
@EnumSource(EphemeralCommandLogContract.Kind.class)
final class EphemeralCommandLogContract {
    private static final int CALLERS = 4;
    private static final int COMMANDS_EACH = 200;
    private static final int MAILBOX_MAX = 1024;

    /** The clients send no heartbeats, and the test may take long on a busy machine. */
    private static final Map<String, String> NO_EXPIRY =
            Map.of(HeartbeatPolicy.TIMEOUT_KEY, "3600000", HeartbeatPolicy.REMOVAL_KEY, "3600000");

    private static final ServiceName SERVICE = new ServiceName(Namespace.PUBLIC, "g", "s");

    enum Kind {
        /** A standalone node, which owns every client. */
        ALONE,
        /** A node of three, where the others own most clients. */
        ONE_OF_THREE;

        EphemeralCommandLog start(NamingStateMachine stateMachine) throws IOException {
            return switch (this) {
                case ALONE -> stateMachine::submit;
                case ONE_OF_THREE -> OneOfThree.of(stateMachine);
            };
        }
    }

    private final PausableRuntime runtime = new PausableRuntime();
    private final NamingStateMachine stateMachine =
            new NamingStateMachine(
                    runtime,
                    new StateSettings(
                            MAILBOX_MAX,
                            Duration.ofSeconds(1),
                            Duration.ofSeconds(60),
                            true,
                            Duration.ofSeconds(30),
                            Duration.ofMinutes(5)),
                    new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh()));
    private final Kind kind;
    private final EphemeralCommandLog log;

    EphemeralCommandLogContract(Kind kind) throws IOException {
        this.kind = kind;
        this.log = kind.start(stateMachine);
    }

    @AfterEach
    void close() {
        if (log instanceof OneOfThree nodes) {
            nodes.close();
        }
        runtime.close();
    }

    @Test
    void showsChangesWhenAnswered() throws Exception {
        for (int i = 0; i < COMMANDS_EACH; i++) {
            int port = i + 1;
            assertThat(StageAwait.answer(seen(log.append(register(0, port)), port)))
                    .as("visible when the response arrives")
                    .isTrue();
            assertThat(StageAwait.answer(seen(log.append(deregister(0, port)), port))).isFalse();
        }
    }

    @Test
    void appliesTheCommandsOfACallerInOrder() throws Exception {
        List<CompletableFuture<Void>> callers = new ArrayList<>();
        for (int i = 0; i < CALLERS; i++) {
            int caller = i;
            callers.add(
                    CompletableFuture.runAsync(() -> registerRepeatedly(caller), runtime.tasks()));
        }
        for (CompletableFuture<Void> caller : callers) {
            StageAwait.answer(caller);
        }
        assertThat(ports()).hasSize(CALLERS * COMMANDS_EACH).doesNotHaveDuplicates();
    }

    /**
     * Only a standalone node: with others, which also use the queue, the test cannot know when it
     * is full.
     */
    @Test
    void refusesCommandsWhenItsQueueIsFull() throws Exception {
        assumeTrue(kind == Kind.ALONE, "the test fills the queue of a standalone node");
        runtime.includeWriter(stateMachine);
        runtime.hold();
        CompletableFuture<Void> writer =
                CompletableFuture.runAsync(
                        () -> {
                            var _ = log.append(register(1, 1));
                        },
                        runtime.tasks());
        await().until(runtime::isHeld);
        List<CompletionStage<Outcome>> taken = new ArrayList<>();
        for (int port = 1; port <= MAILBOX_MAX; port++) {
            taken.add(log.append(register(0, port)));
        }
        CompletionStage<Outcome> refused = log.append(register(0, MAILBOX_MAX + 1));
        StageAwait.fails(refused, Fault.Busy.class);
        assertThat(taken).noneMatch(stage -> stage.toCompletableFuture().isDone());

        runtime.release();
        for (CompletionStage<Outcome> each : taken) {
            assertThat(StageAwait.answer(each)).isEqualTo(Outcome.DONE);
        }
        StageAwait.answer(writer);
        assertThat(ports()).hasSize(MAILBOX_MAX + 1).doesNotContain(MAILBOX_MAX + 1);
        assertThat(StageAwait.answer(log.append(register(0, MAILBOX_MAX + 1))))
                .as("after the queue has emptied")
                .isEqualTo(Outcome.DONE);
    }

    private CompletionStage<Boolean> seen(CompletionStage<Outcome> append, int port) {
        return append.thenApply(_ -> ports().contains(port));
    }

    private List<Integer> ports() {
        return stateMachine
                .find(SERVICE)
                .map(view -> view.value().instances().stream().map(Instance::port).toList())
                .orElse(List.of());
    }

    /** Appends three commands at a time without waiting for their responses. */
    private void registerRepeatedly(int caller) {
        for (int i = 0; i < COMMANDS_EACH; i++) {
            int port = caller * COMMANDS_EACH + i + 1;
            List<CompletionStage<Outcome>> three =
                    List.of(
                            log.append(register(caller, port)),
                            log.append(deregister(caller, port)),
                            log.append(register(caller, port)));
            three.forEach(stage -> stage.toCompletableFuture().join());
        }
    }

    private EphemeralCommand register(int caller, int port) {
        return new EphemeralCommand.Register(
                SERVICE,
                client(caller, port),
                List.of(Instance.at(SERVICE, "10.0.0." + caller, port).withMetadata(NO_EXPIRY)),
                true,
                runtime.steadyMillis());
    }

    private EphemeralCommand deregister(int caller, int port) {
        return new EphemeralCommand.Deregister(
                SERVICE, client(caller, port), runtime.steadyMillis());
    }

    private static ClientId client(int caller, int port) {
        return ClientId.address("10.0.0." + caller, port, true);
    }
}
