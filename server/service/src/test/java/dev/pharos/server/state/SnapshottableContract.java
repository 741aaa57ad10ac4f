package dev.pharos.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.fixtures.RecordingPushChannel;
import dev.pharos.server.fixtures.StageAwait;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Contract test of {@code spi.Snapshottable}, as the state machines implement it for a log. */
final class SnapshottableContract {
    private static final int SOME = 50;

    private final PausableRuntime runtime = new PausableRuntime();
    private final StateFixture state = StateFixture.of(runtime);

    @AfterEach
    void close() {
        runtime.close();
    }

    @Test
    void restoresTheSameState() throws Exception {
        fill();
        StateFixture other = StateFixture.of(runtime);
        StageAwait.answer(other.stateMachines().restore(image(state)));
        assertThat(other.shown().configs()).hasSizeGreaterThan(SOME / 2);
        assertThat(other.shown().services()).hasSize(SOME);
        assertThat(other.shown()).isEqualTo(state.shown());
        assertThat(image(other)).isEqualTo(image(state));
    }

    @Test
    void appliesLaterCommandsEquallyAfterARestore() throws Exception {
        fill();
        StateFixture other = StateFixture.of(runtime);
        StageAwait.answer(other.stateMachines().restore(image(state)));
        for (int i = 0; i < SOME; i++) {
            ConfigCommand next = StateFixture.publication(SOME + i, i);
            assertThat(StageAwait.answer(other.stateMachines().committed(next)))
                    .isEqualTo(StageAwait.answer(state.stateMachines().committed(next)))
                    .isInstanceOf(ConfigOutcome.Done.class);
        }
        assertThat(image(other)).isEqualTo(image(state));
    }

    @Test
    void containsExactlyTheCommandsCommittedBefore() throws Exception {
        runtime.includeWriter(state.dispatcher(), StateFixture.key(0));
        runtime.hold();
        var _ =
                CompletableFuture.supplyAsync(
                        () -> state.stateMachines().committed(StateFixture.publication(0, 0)),
                        runtime.tasks());
        await().until(runtime::isHeld);
        List<CompletionStage<?>> before = new ArrayList<>();
        for (int i = 1; i < SOME; i++) {
            before.add(state.stateMachines().committed(StateFixture.publication(i, i)));
        }
        CompletionStage<StateSnapshot> taken = state.stateMachines().snapshot();
        assertThat(taken.toCompletableFuture())
                .as("the call does not wait for the writer")
                .isNotDone();
        runtime.release();
        StateSnapshot image = StageAwait.answer(taken);
        for (CompletionStage<?> command : before) {
            StageAwait.answer(command);
        }
        assertThat(image.configs().views()).hasSize(SOME);
        assertThat(image.configs().counters().revision()).isEqualTo(SOME);
    }

    @Test
    void doesNotChangeASnapshotLater() throws Exception {
        fill();
        StateSnapshot image = image(state);
        StateFixture before = StateFixture.of(runtime);
        StageAwait.answer(before.stateMachines().restore(image));
        StateFixture.Shown shown = before.shown();
        for (int i = 0; i < SOME; i++) {
            state.publish(i, 1_000);
            state.persist(StateFixture.name(i), 9_000);
        }
        StateFixture after = StateFixture.of(runtime);
        StageAwait.answer(after.stateMachines().restore(image));
        assertThat(after.shown()).isEqualTo(shown).isNotEqualTo(state.shown());
    }

    @Test
    void removesWhatTheSnapshotLacksAndNotifiesSubscribers() throws Exception {
        state.publish(1, 1);
        state.publish(2, 2);
        StateSnapshot image = image(state);
        state.publish(2, 20);
        state.publish(3, 3);
        state.persist(StateFixture.name(1), 80);
        List<RecordingPushChannel> watchers = new ArrayList<>();
        for (int key = 1; key <= 3; key++) {
            RecordingPushChannel watcher = new RecordingPushChannel();
            state.dispatcher().watch(StateFixture.key(key), watcher);
            watchers.add(watcher);
        }
        StageAwait.answer(state.stateMachines().restore(image));
        assertThat(state.stateMachines().configs().find(StateFixture.key(3))).isEmpty();
        assertThat(state.ports(StateFixture.name(1))).isEmpty();
        assertThat(image(state)).isEqualTo(image);
        await().untilAsserted(
                        () -> {
                            assertThat(received(watchers.get(1)))
                                    .containsExactly(StateFixture.key(2));
                            assertThat(received(watchers.get(2)))
                                    .containsExactly(StateFixture.key(3));
                        });
        assertThat(received(watchers.get(0))).as("unchanged").isEmpty();
    }

    private static List<Object> received(RecordingPushChannel watcher) {
        return watcher.received().stream()
                .map(ChangeEvent.ConfigChanged.class::cast)
                .<Object>map(ChangeEvent.ConfigChanged::key)
                .toList();
    }

    /** Creates a mixed state: new, replaced and removed configurations with their history. */
    private void fill() throws Exception {
        StageAwait.answer(
                state.stateMachines()
                        .committed(
                                new ConfigCommand.CreateNamespace(new Namespace("n"), "N", "", 1)));
        for (int i = 0; i < SOME; i++) {
            state.publish(i, i);
            state.publish(i, i + 1);
            state.persist(StateFixture.name(i), 80 + i);
            if (i % 3 == 0) {
                Author author = new Author("", "10.0.0.1");
                StageAwait.answer(
                        state.stateMachines()
                                .committed(
                                        new ConfigCommand.Remove(StateFixture.key(i), author, i)));
            }
        }
    }

    private static StateSnapshot image(StateFixture state) throws Exception {
        return StageAwait.answer(state.stateMachines().snapshot());
    }
}
