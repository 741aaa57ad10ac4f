package dev.pharos.server.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.cluster.raft.rpc.SnapshotTransfers;
import dev.pharos.server.fixtures.ManualRuntime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SnapshotSchedulerTest {
    private final ManualRuntime time = new ManualRuntime();
    private final SnapshotTransfers transfers = new SnapshotTransfers(time::steadyMillis);
    private final CompletableFuture<Void> transfer = new CompletableFuture<>();
    private final SnapshotScheduler scheduler =
            new SnapshotScheduler(
                    time,
                    Optional.of(new RecordingState()),
                    new RaftSettings.SnapshotPolicy(100, 1, Duration.ofSeconds(3)),
                    Optional.of(transfers));
    private int taken;

    @BeforeEach
    void beginATransfer() {
        scheduler.start(_ -> taken++);
        transfers.add(transfer);
    }

    @Test
    void keepsTheLogUntilAFollowerHadTimeToFetchIt() {
        scheduler.countEntry(1, 100, 0);
        time.pass(Duration.ofSeconds(10));
        transfer.complete(null);
        time.pass(Duration.ofSeconds(9));
        scheduler.countEntry(2, 1, 0);
        assertThat(taken).isZero();

        time.pass(Duration.ofSeconds(1));
        scheduler.countEntry(3, 1, 0);
        assertThat(taken).isOne();
    }

    @Test
    void postponesASnapshotThatIsDueAtTheStart() {
        SnapshotScheduler restarted = withThreshold(1_000);
        restarted.countEntry(1, 1_000, 0);
        restarted.start(_ -> taken++);
        restarted.countEntry(2, 1, 0);
        assertThat(taken).isZero();

        time.pass(Duration.ofSeconds(30));
        assertThat(taken).isOne();
    }

    @Test
    void countsManySmallCommandsLikeALargeLog() {
        SnapshotScheduler running = withThreshold(100 << 10);
        running.start(_ -> taken++);
        running.countEntry(1, 990, 99);
        assertThat(taken).isZero();

        running.countEntry(2, 10, 1);
        assertThat(taken).isOne();
    }

    private SnapshotScheduler withThreshold(long bytes) {
        var policy = new RaftSettings.SnapshotPolicy(bytes, 1_000, Duration.ofHours(1));
        return new SnapshotScheduler(
                time, Optional.of(new RecordingState()), policy, Optional.empty());
    }

    @Test
    void limitsTheLogThatItKeepsForAStuckFollower() {
        scheduler.countEntry(1, 399, 0);
        assertThat(taken).isZero();
        scheduler.countEntry(2, 1, 0);
        assertThat(taken).isOne();
    }
}
