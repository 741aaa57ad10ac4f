package dev.pharos.server.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.replication.Delta;
import dev.pharos.core.replication.EphemeralSnapshot;
import dev.pharos.core.replication.ReplicaState;
import dev.pharos.core.replication.ReplicatedEntry;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.naming.EphemeralState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EphemeralSnapshotsTest {
    private static final Duration PAUSE = Duration.ofSeconds(2);

    @TempDir private Path folder;
    private final ManualRuntime runtime = new ManualRuntime();
    private final Half half = new Half();
    private Path file;

    /** Ephemeral state that counts the snapshots taken of it. */
    private static final class Half implements EphemeralState {
        private final List<EphemeralSnapshot> restored = new ArrayList<>();
        private Consumer<List<Delta>> changeListener = _ -> {};
        private EphemeralSnapshot now =
                new EphemeralSnapshot(
                        new ReplicaState(new VersionVector(), List.of(), Set.of(), 0), 0);
        private CompletableFuture<Void> looked = CompletableFuture.completedFuture(null);
        private final AtomicInteger pictures = new AtomicInteger();

        @Override
        public CompletionStage<EphemeralSnapshot> ephemeralSnapshot() {
            pictures.incrementAndGet();
            EphemeralSnapshot seen = now;
            return looked.thenApply(_ -> seen);
        }

        /** Delays all snapshots until the returned future is completed. */
        CompletableFuture<Void> hold() {
            looked = new CompletableFuture<>();
            return looked;
        }

        @Override
        public CompletionStage<Void> restore(EphemeralSnapshot ephemeralSnapshot) {
            restored.add(ephemeralSnapshot);
            return CompletableFuture.completedStage(null);
        }

        @Override
        public void onChange(Consumer<List<Delta>> listener) {
            this.changeListener = listener;
        }

        void change(long refMillis) {
            now = new EphemeralSnapshot(EphemeralSnapshotFileTest.SOME.state(), refMillis);
            changeListener.accept(List.of());
        }

        /** Makes a write of this node that no snapshot includes yet. */
        void write(ReplicatedEntry entry) {
            changeListener.accept(List.of(new Delta.Put(entry)));
        }
    }

    @BeforeEach
    void place() {
        file = folder.resolve("instances");
    }

    @Test
    void savesTheFirstChangeAtOnceAndFurtherOnesTogether() throws IOException {
        EphemeralSnapshots.start(runtime, file, half);
        half.change(1);
        runtime.pass(Duration.ZERO);
        assertThat(written()).isEqualTo(1);
        half.change(2);
        half.change(3);
        runtime.pass(PAUSE.minusMillis(1));
        assertThat(written()).isEqualTo(1);
        runtime.pass(Duration.ofMillis(1));
        assertThat(written()).isEqualTo(3);
        assertThat(half.pictures).hasValue(2);
    }

    /** The process is killed before the next snapshot. */
    @Test
    void restoresWritesSinceTheLastSnapshot() throws IOException {
        EphemeralSnapshots.start(runtime, file, half);
        half.change(1);
        half.write(EphemeralSnapshotFileTest.ONE);
        half.write(EphemeralSnapshotFileTest.OTHER);
        assertThat(half.pictures).as("only the snapshot of the first change").hasValue(1);

        Half next = new Half();
        EphemeralSnapshots.start(runtime, file, next);

        assertThat(next.restored)
                .singleElement()
                .satisfies(
                        ephemeralSnapshot ->
                                assertThat(ephemeralSnapshot.state().entries())
                                        .contains(
                                                EphemeralSnapshotFileTest.ONE,
                                                EphemeralSnapshotFileTest.OTHER)
                                        .containsAll(
                                                EphemeralSnapshotFileTest.SOME.state().entries()));
        next.write(EphemeralSnapshotFileTest.ONE);
        runtime.pass(PAUSE);
        try (var names = Files.list(folder)) {
            assertThat(names).as("the snapshot has replaced the journal").hasSize(1);
        }
    }

    @Test
    void writesNothingWithoutChanges() throws IOException {
        EphemeralSnapshots.start(runtime, file, half);
        runtime.pass(Duration.ofSeconds(10));
        assertThat(file).doesNotExist();
        half.change(1);
        runtime.pass(Duration.ofSeconds(10));
        assertThat(half.pictures).hasValue(1);
    }

    @Test
    void writesStartASnapshotOnlyWhenTheJournalIsOld() throws IOException {
        EphemeralSnapshots.start(runtime, file, half);
        half.change(1);
        runtime.pass(Duration.ofSeconds(30));

        half.write(EphemeralSnapshotFileTest.ONE);
        runtime.pass(Duration.ofSeconds(30));
        assertThat(half.pictures).hasValue(1);

        half.write(EphemeralSnapshotFileTest.OTHER);
        assertThat(half.pictures).hasValue(2);
    }

    @Test
    void savesTheLastChangesOnCloseAndNoneAfterwards() throws IOException {
        EphemeralSnapshots snapshots = EphemeralSnapshots.start(runtime, file, half);
        half.change(1);
        runtime.pass(Duration.ZERO);
        half.change(2);
        snapshots.close();
        assertThat(written()).isEqualTo(2);
        half.change(3);
        runtime.pass(Duration.ofSeconds(10));
        assertThat(written()).isEqualTo(2);
    }

    /** The process ends when {@code close} returns, and with it any thread that still writes. */
    @Test
    void waitsForASnapshotInProgressOnClose() throws Exception {
        EphemeralSnapshots snapshots = EphemeralSnapshots.start(runtime, file, half);
        CompletableFuture<Void> look = half.hold();
        Thread writing = Thread.ofPlatform().start(() -> half.change(1));
        await().until(() -> half.pictures.get(), observed -> observed == 1);
        Thread ending = Thread.ofPlatform().start(snapshots::close);
        await().until(
                        () ->
                                ending.getState() == Thread.State.BLOCKED
                                        || ending.getState() == Thread.State.TERMINATED);
        assertThat(ending.isAlive()).as("close waits for the snapshot").isTrue();
        look.complete(null);
        ending.join();
        assertThat(written()).isEqualTo(1);
        writing.join();
        assertThat(half.pictures).hasValue(1);
    }

    @Test
    void restoresTheSnapshot() throws IOException {
        new EphemeralSnapshotFile(file).write(EphemeralSnapshotFileTest.SOME);
        EphemeralSnapshots.start(runtime, file, half);
        assertThat(half.restored).containsExactly(EphemeralSnapshotFileTest.SOME);
    }

    @Test
    void ignoresAndReplacesAnUnreadableFile() throws IOException {
        Files.writeString(file, "no snapshot");
        EphemeralSnapshots.start(runtime, file, half);
        assertThat(half.restored).isEmpty();
        half.change(1);
        runtime.pass(Duration.ZERO);
        assertThat(written()).isEqualTo(1);
    }

    @Test
    void retriesAfterAFailedWrite() throws IOException {
        Path missing = folder.resolve("missing").resolve("instances");
        EphemeralSnapshots.start(runtime, missing, half);
        half.change(1);
        runtime.pass(Duration.ofSeconds(3));
        Files.createDirectories(missing.getParent());
        runtime.pass(PAUSE);
        assertThat(new EphemeralSnapshotFile(missing).read()).isPresent();
    }

    private long written() throws IOException {
        return new EphemeralSnapshotFile(file).read().orElseThrow().refMillis();
    }
}
