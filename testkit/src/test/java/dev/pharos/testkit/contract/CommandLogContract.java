package dev.pharos.testkit.contract;

import static dev.pharos.server.fixtures.StageAwait.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.PersistentCommand.RemoveService;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.testkit.database.DatabaseKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Contract test of {@code spi.CommandLog}; {@link Kind} lists the implementations. */
@ParameterizedClass
@MethodSource("kinds")
final class CommandLogContract {
    private static final int CALLERS = 4;
    private static final int COMMANDS_EACH = 100;

    enum Kind {
        RAFT,
        LEADER_OF_THREE,
        FOLLOWER_OF_THREE,
        MYSQL,
        POSTGRESQL;

        CommandLog start(NodeRuntime runtime, CommitHandler handler, Path folder)
                throws IOException {
            return switch (this) {
                case RAFT -> RaftLogs.alone(runtime, folder, handler, Optional.empty());
                case LEADER_OF_THREE -> GroupOfThree.leading(handler, folder);
                case FOLLOWER_OF_THREE -> GroupOfThree.following(handler, folder);
                case MYSQL -> DatabaseLogs.start(DatabaseKind.MYSQL, runtime, handler, folder);
                case POSTGRESQL ->
                        DatabaseLogs.start(DatabaseKind.POSTGRESQL, runtime, handler, folder);
            };
        }
    }

    private final SystemRuntime runtime =
            new SystemRuntime((_, failure) -> failure.printStackTrace());
    private final PausableCommitHandler commits = new PausableCommitHandler();
    private final Kind kind;
    private CommandLog log;

    CommandLogContract(Kind kind) {
        this.kind = kind;
    }

    static Stream<Kind> kinds() {
        boolean hasPostgresql = DatabaseKind.ofThisRun().contains(DatabaseKind.POSTGRESQL);
        return Stream.of(Kind.values()).filter(kind -> kind != Kind.POSTGRESQL || hasPostgresql);
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        log = kind.start(runtime, commits, folder);
    }

    @AfterEach
    void close() {
        log.close();
        runtime.close();
    }

    @Test
    void commitsEveryCommandOnceOnOneThread() throws Exception {
        List<CompletableFuture<Void>> callers = new ArrayList<>();
        for (int i = 0; i < CALLERS; i++) {
            int caller = i;
            callers.add(CompletableFuture.runAsync(() -> appendAll(caller), runtime.tasks()));
        }
        for (CompletableFuture<Void> caller : callers) {
            answer(caller);
        }
        assertThat(commits.commands()).hasSize(CALLERS * COMMANDS_EACH).doesNotHaveDuplicates();
        assertThat(commits.threads()).hasSize(1);
        for (int caller = 0; caller < CALLERS; caller++) {
            List<ConfigCommand> expected = commandsOf(caller);
            assertThat(commits.commands().stream().filter(expected::contains).toList())
                    .as("in the order of caller %s, which waits for each response", caller)
                    .isEqualTo(expected);
        }
    }

    @Test
    void commitsBothKindsOfCommandsInOneOrder() throws Exception {
        RemoveService first = new RemoveService(new ServiceName(Namespace.PUBLIC, "g", "s"));
        ConfigCommand second = remove(0, 0);
        assertThat(answer(log.append(first))).isEqualTo(Outcome.DONE);
        assertThat(answer(log.append(second))).isEqualTo(new ConfigOutcome.Done(2));
        assertThat(commits.commands()).containsExactly(first, second);
    }

    @Test
    void answersWithTheOutcomeOfTheStateMachine() throws Exception {
        commits.hold();
        CompletableFuture<ConfigOutcome> reply = log.append(remove(0, 0)).toCompletableFuture();
        await().until(() -> commits.held().size(), seen -> seen == 1);
        assertThat(reply).isNotDone();
        ConfigOutcome refused =
                new ConfigOutcome.Refused(new Fault.NotFound(Phrase.of("config"), "a"));
        commits.held().getFirst().complete(refused);
        assertThat(answer(reply)).isEqualTo(refused);
    }

    @Test
    void failsTheAppendWhenTheStateMachineFails() {
        commits.hold();
        CompletableFuture<ConfigOutcome> reply = log.append(remove(0, 0)).toCompletableFuture();
        await().until(() -> commits.held().size(), seen -> seen == 1);
        Fault busy = new Fault.Busy(Phrase.of("config"), 1);
        commits.held().getFirst().completeExceptionally(new FaultException(busy));
        assertThatThrownBy(() -> answer(reply))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        FaultException.class, e -> assertThat(e.fault()).isEqualTo(busy));
    }

    @Test
    void holdsABarrierUntilCommittedCommandsAreApplied() throws Exception {
        commits.hold();
        var _ = log.append(remove(0, 0));
        var _ = log.append(remove(0, 1));
        await().until(() -> commits.held().size(), seen -> seen == 2);
        CompletableFuture<Void> barrier = log.barrier().toCompletableFuture();
        // One more round through the log ensures that the barrier has been evaluated.
        answer(log.append(new RemoveService(new ServiceName(Namespace.PUBLIC, "g", "s"))));
        assertThat(barrier).isNotDone();
        commits.held().get(1).complete(new ConfigOutcome.Done(2));
        assertThat(barrier).as("the first command is not applied yet").isNotDone();
        commits.held().get(0).complete(new ConfigOutcome.Done(1));
        answer(barrier);
    }

    @Test
    void passesABarrierAtOnceWhenIdle() throws Exception {
        answer(log.append(remove(0, 0)));
        answer(log.barrier());
        assertThat(commits.commands()).hasSize(1);
    }

    private void appendAll(int caller) {
        for (ConfigCommand command : commandsOf(caller)) {
            log.append(command).toCompletableFuture().join();
        }
    }

    private static List<ConfigCommand> commandsOf(int caller) {
        return IntStream.range(0, COMMANDS_EACH).mapToObj(i -> remove(caller, i)).toList();
    }

    private static ConfigCommand remove(int caller, int number) {
        ConfigKey key = new ConfigKey(Namespace.PUBLIC, "g" + caller, "d" + number);
        return new ConfigCommand.Remove(key, new Author("", "10.0.0.1"), number);
    }
}
