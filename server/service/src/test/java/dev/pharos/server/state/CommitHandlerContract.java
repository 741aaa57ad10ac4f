package dev.pharos.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.fixtures.StageAwait;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.spi.log.CommitHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Contract test of {@code spi.CommitHandler}, as the state machines implement it for every log. */
final class CommitHandlerContract {
    private static final int COMMANDS = 300;
    private static final int MAILBOX_MAX = 512;
    private static final ConfigKey KEY = new ConfigKey(Namespace.PUBLIC, "g", "d");

    private final PausableRuntime runtime = new PausableRuntime();
    private final PushDispatcher dispatcher =
            new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
    private final StateSettings settings =
            new StateSettings(
                    MAILBOX_MAX,
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(60),
                    true,
                    Duration.ofSeconds(30),
                    Duration.ofMinutes(5));
    private final NamingStateMachine naming = new NamingStateMachine(runtime, settings, dispatcher);
    private final ConfigStateMachine configs =
            new ConfigStateMachine(runtime, settings, dispatcher, new InMemoryHistoryStore());
    private final CommitHandler handler = new StateMachines(naming, configs, List.of());

    @AfterEach
    void close() {
        runtime.close();
    }

    @Test
    void appliesConfigurationsInOrderAndShowsThemWhenAnswered() throws Exception {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        List<CompletionStage<Long>> replies = new ArrayList<>();
        holdWriter(() -> handler.committed(publish(-1))); // the following commands form one batch
        for (int i = 0; i < COMMANDS; i++) {
            int number = i;
            replies.add(
                    handler.committed(publish(number))
                            .thenApply(
                                    outcome -> {
                                        threads.add(Thread.currentThread());
                                        assertThat(shown()).isGreaterThanOrEqualTo(number);
                                        return ((ConfigOutcome.Done) outcome).revision();
                                    }));
        }
        assertThat(replies).noneMatch(reply -> reply.toCompletableFuture().isDone());
        runtime.release();
        List<Long> revisions = new ArrayList<>();
        for (CompletionStage<Long> reply : replies) {
            revisions.add(StageAwait.answer(reply));
        }
        assertThat(revisions).isSorted().doesNotHaveDuplicates();
        assertThat(shown()).isEqualTo(COMMANDS - 1);
        assertThat(threads).hasSize(1);
    }

    @Test
    void appliesCommandsInCommitOrder() throws Exception {
        ConfigCommand removal = new ConfigCommand.Remove(KEY, new Author("", "10.0.0.1"), 0);
        for (int i = 0; i < COMMANDS; i++) {
            var _ = handler.committed(publish(i));
            var removed = handler.committed(removal);
            var published = handler.committed(publish(i + 1));
            StageAwait.answer(removed);
            StageAwait.answer(published);
            assertThat(shown()).isEqualTo(i + 1);
        }
    }

    @Test
    void appliesABatchInOrderAndAnswersAfterwards() throws Exception {
        List<CompletionStage<ConfigOutcome>> replies = new ArrayList<>();
        List<CompletionStage<Outcome>> services = new ArrayList<>();
        handler.batch(
                () -> {
                    for (int i = 0; i < CommitHandler.APPLYING_MAX / 2; i++) {
                        replies.add(handler.committed(publish(i)));
                        services.add(handler.committed(create(service(i))));
                    }
                });
        long revision = 0;
        for (CompletionStage<ConfigOutcome> reply : replies) {
            assertThat(StageAwait.answer(reply)).isEqualTo(new ConfigOutcome.Done(++revision));
        }
        for (CompletionStage<Outcome> reply : services) {
            assertThat(StageAwait.answer(reply)).isEqualTo(Outcome.DONE);
        }
        assertThat(shown()).isEqualTo(CommitHandler.APPLYING_MAX / 2 - 1);
        assertThat(naming.find(service(CommitHandler.APPLYING_MAX / 2 - 1))).isPresent();
        assertThat(configs.history(KEY)).isNotEmpty();
    }

    @Test
    void showsServicesWhenAnswered() throws Exception {
        List<CompletionStage<Boolean>> replies = new ArrayList<>();
        holdWriter(() -> handler.committed(create(service(-1))));
        for (int i = 0; i < COMMANDS; i++) {
            ServiceName name = service(i);
            replies.add(
                    handler.committed(create(name)).thenApply(_ -> naming.find(name).isPresent()));
        }
        runtime.release();
        for (CompletionStage<Boolean> reply : replies) {
            assertThat(StageAwait.answer(reply)).isTrue();
        }
    }

    @Test
    void answersRefusals() throws Exception {
        ServiceName name = service(0);
        assertThat(StageAwait.answer(handler.committed(create(name)))).isEqualTo(Outcome.DONE);
        assertThat(StageAwait.answer(handler.committed(create(name))))
                .isInstanceOf(Outcome.Refused.class);
        assertThat(
                        StageAwait.answer(
                                handler.committed(
                                        new ConfigCommand.RemoveGray(
                                                KEY, "none", new Author("", ""), 0))))
                .isInstanceOf(ConfigOutcome.Refused.class);
    }

    @Test
    void acceptsAllCommandsThatALogMayHandOver() throws Exception {
        holdWriter(() -> handler.committed(publish(-1)));
        var _ =
                CompletableFuture.runAsync(
                        () -> {
                            var _ = handler.committed(create(service(-1)));
                        },
                        runtime.tasks());
        await().until(() -> runtime.heldThreads(), seen -> seen == 2);
        List<CompletionStage<?>> taken = new ArrayList<>();
        int more = CommitHandler.APPLYING_MAX / 2 - 1;
        for (int i = 0; i < more; i++) {
            taken.add(handler.committed(publish(i)));
            taken.add(handler.committed(create(service(i))));
        }
        assertThat(taken).noneMatch(reply -> reply.toCompletableFuture().isDone());

        runtime.release();
        for (CompletionStage<?> reply : taken) {
            StageAwait.answer(reply);
        }
        assertThat(shown()).isEqualTo(more - 1);
        assertThat(naming.find(service(more - 1))).isPresent();
    }

    /** Lets a command on another thread occupy the state machine until the runtime is released. */
    private void holdWriter(Supplier<CompletionStage<?>> command) {
        runtime.includeWriter(naming);
        runtime.includeWriter(dispatcher, KEY);
        runtime.hold();
        var _ = CompletableFuture.supplyAsync(command, runtime.tasks());
        await().until(runtime::isHeld);
    }

    /** Returns the number in the current configuration; -1 when there is none. */
    private int shown() {
        return configs.find(KEY)
                .flatMap(view -> view.value().select(ConfigReader.at("10.0.0.9")))
                .map(selectedVersion -> Integer.parseInt(selectedVersion.content().text()))
                .orElse(-1);
    }

    private static ConfigCommand publish(int number) {
        return StateFixture.publication(KEY, number);
    }

    private static PersistentCommand create(ServiceName name) {
        return new PersistentCommand.CreateService(name, ServiceDefinition.DEFAULT);
    }

    private static ServiceName service(int number) {
        return new ServiceName(Namespace.PUBLIC, "g", "s" + number);
    }
}
