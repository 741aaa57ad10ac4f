package dev.pharos.server.cluster.raft;

import static dev.pharos.server.cluster.raft.RecordingState.remove;
import static dev.pharos.server.cluster.raft.ReplyAssertions.answer;
import static dev.pharos.server.cluster.raft.ReplyAssertions.fault;
import static dev.pharos.server.cluster.raft.ThreeMembersInProcess.NO_SNAPSHOTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.storage.SegmentLogSettings;
import dev.pharos.server.cluster.raft.storage.SegmentLogStorage;
import dev.pharos.server.cluster.raft.storage.SimDisk;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.metrics.WriteTimer;
import dev.pharos.server.runtime.SystemRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Promises of the replicated log beyond the contract of a command log, in a group of one. */
final class RaftLogTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private static final RaftSettings.SnapshotPolicy OFTEN =
            new RaftSettings.SnapshotPolicy(Long.MAX_VALUE, 10, Duration.ofDays(1));

    private static final SegmentLogSettings SEGMENTS = new SegmentLogSettings(1 << 20);
    private static final String LARGE = "x".repeat(300_000);

    private final List<Throwable> broken = new CopyOnWriteArrayList<>();
    private final SystemRuntime runtime = new SystemRuntime((_, failure) -> broken.add(failure));
    private final InMemoryLogStorage storage = new InMemoryLogStorage();

    @TempDir Path folder;

    @AfterEach
    void close() {
        runtime.close();
    }

    @Test
    void restoresAcknowledgedCommandsBeforeAStartReturns() throws Exception {
        RecordingState first = new RecordingState();
        try (RaftLog log = start(first, LONG, NO_SNAPSHOTS)) {
            for (int i = 0; i < 100; i++) {
                assertThat(answer(log.append(remove("n" + i))))
                        .isEqualTo(new ConfigOutcome.Done(i + 1));
            }
        }
        RecordingState second = new RecordingState();
        try (RaftLog log = start(second, LONG, NO_SNAPSHOTS)) {
            assertThat(second.applied()).hasSize(100).isEqualTo(first.applied());
            assertThat(answer(log.append(remove("next")))).isEqualTo(new ConfigOutcome.Done(101));
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void batchesCommandsThatArriveDuringAWrite() throws Exception {
        RecordingState recordingState = new RecordingState();
        try (RaftLog log = start(recordingState, LONG, NO_SNAPSHOTS)) {
            int before = storage.size();
            storage.hold();
            List<CompletionStage<?>> replies = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                replies.add(log.append(remove("n" + i)));
                replies.add(log.append(service("s" + i)));
            }
            storage.release();
            for (CompletionStage<?> reply : replies) {
                answer(reply);
            }
            assertThat(recordingState.applied()).hasSize(400);
            assertThat(storage.size() - before).as("entries for 400 commands").isLessThan(5);
        }
    }

    @Test
    void refusesCommandsWhenTheQueueIsFull() throws Exception {
        RecordingState recordingState = new RecordingState();
        RaftSettings settings =
                settings(new RaftSettings.QueueLimits(4, 1 << 20), LONG, NO_SNAPSHOTS);
        try (RaftLog log = start(recordingState, settings)) {
            storage.hold();
            List<CompletionStage<ConfigOutcome>> replies =
                    IntStream.range(0, 20).mapToObj(i -> log.append(remove("n" + i))).toList();
            List<Fault> refused = faults(replies.stream().filter(RaftLogTest::isDone).toList());
            assertThat(refused)
                    .isNotEmpty()
                    .allMatch(new Fault.Busy(new Phrase("log", "日志队列"), 4)::equals);
            storage.release();
            for (CompletionStage<ConfigOutcome> reply : replies) {
                var _ = reply.handle((_, _) -> 0).toCompletableFuture().get(1, TimeUnit.MINUTES);
            }
            assertThat(recordingState.applied()).hasSize(20 - refused.size());
        }
    }

    @Test
    void startsNoLibraryTimerForABarrier() throws Exception {
        try (RaftLog log = start(new RecordingState(), LONG, NO_SNAPSHOTS)) {
            answer(log.barrier());
            assertThat(Thread.getAllStackTraces().keySet())
                    .extracting(Thread::getName)
                    .noneMatch(name -> name.contains("read-index"));
        }
    }

    @Test
    void reportsNoMissingLeaderWhenABarrierWaitsForASlowStateMachine() throws Exception {
        RecordingState recordingState = new RecordingState();
        try (RaftLog log = start(recordingState, Duration.ofSeconds(2), NO_SNAPSHOTS)) {
            CompletableFuture<Void> stall = recordingState.stall();
            try {
                var _ = log.append(remove("a"));
                await().until(() -> recordingState.applied(), seen -> seen.contains("a"));
                assertThat(fault(log.barrier())).isInstanceOf(Fault.Unavailable.class);
            } finally {
                stall.complete(null);
            }
        }
    }

    @Test
    void refusesCommandsWhenTheQueueHasTooManyBytes() throws Exception {
        RaftSettings settings =
                settings(new RaftSettings.QueueLimits(100, 1000), LONG, NO_SNAPSHOTS);
        try (RaftLog log = start(new RecordingState(), settings)) {
            assertThat(answer(log.append(remove("x".repeat(5000)))))
                    .as("a single command is accepted, whatever its size")
                    .isInstanceOf(ConfigOutcome.Done.class);
            storage.hold();
            List<CompletionStage<ConfigOutcome>> replies =
                    IntStream.range(0, 9)
                            .mapToObj(_ -> log.append(remove("x".repeat(400))))
                            .toList();
            assertThat(faults(replies.stream().filter(RaftLogTest::isDone).toList()))
                    .isNotEmpty()
                    .allMatch(
                            new Fault.Busy(new Phrase("log (bytes)", "日志队列（按字节计）"), 1000)::equals);
            storage.release();
        }
    }

    @Test
    void reportsUnknownOutcomeForSentAndRefusesUnsentCommandsWhenTheDiskHangs() throws Exception {
        RecordingState recordingState = new RecordingState();
        try (RaftLog log = start(recordingState, Duration.ofSeconds(2), NO_SNAPSHOTS)) {
            await().pollDelay(Duration.ofMillis(100)).until(() -> true); // lets the queue settle
            storage.hold();
            List<CompletionStage<ConfigOutcome>> sent =
                    List.of(log.append(remove("a")), log.append(remove("b")));
            CompletionStage<ConfigOutcome> behind = log.append(remove("c"));
            assertThat(faults(sent)).hasOnlyElementsOfType(Fault.OutcomeUnknown.class);
            assertThat(fault(behind)).isInstanceOf(Fault.Unavailable.class);
            storage.release();
            await().untilAsserted(
                            () -> assertThat(recordingState.applied()).containsExactly("a", "b"));
            ReplyAssertions.insist(log::barrier); // the entry of "b" has ended too
            assertThat(answer(log.append(remove("d")))).isEqualTo(new ConfigOutcome.Done(3));
        }
    }

    @Test
    void reportsUnknownOutcomeAndThenRefusesWhenTheDiskFails() throws Exception {
        RecordingState recordingState = new RecordingState();
        try (RaftLog log = start(recordingState, LONG, NO_SNAPSHOTS)) {
            storage.breakDisk();
            assertThat(fault(log.append(remove("a")))).isInstanceOf(Fault.OutcomeUnknown.class);
            await().untilAsserted(
                            () ->
                                    assertThat(fault(log.append(remove("b"))).message())
                                            .contains("the log cannot be written"));
            assertThat(fault(log.barrier()).message()).contains("the log cannot be written");
            assertThat(recordingState.applied()).isEmpty();
        }
    }

    @Test
    void refusesCommandsUntilTheFullDiskHasSpace() throws Exception {
        RecordingState recordingState = new RecordingState();
        SimDisk disk = new SimDisk(1);
        try (RaftLog log = start(recordingState, disk)) {
            disk.limit(disk.usedBytes());
            List<CompletionStage<ConfigOutcome>> sent = appendUntilRefused(log);
            assertThat(fault(log.append(remove("b"))).message())
                    .contains("no space left")
                    .endsWith("free some disk space; no restart is needed");
            assertThat(faults(sent))
                    .as("at once, as they may be written when there is space")
                    .hasOnlyElementsOfType(Fault.OutcomeUnknown.class);
            disk.limit(Long.MAX_VALUE);
            await().untilAsserted(() -> assertThat(recordingState.applied()).hasSize(sent.size()));
            await().until(() -> log.refusal(), seen -> seen.isEmpty());
            assertThat(answer(log.append(remove("c"))))
                    .isEqualTo(new ConfigOutcome.Done(sent.size() + 1));
            assertThat(recordingState.applied())
                    .hasSize(sent.size() + 1)
                    .startsWith(LARGE)
                    .endsWith("c");
        }
    }

    @Test
    void failsAStartOnAFullDisk() throws Exception {
        SimDisk disk = new SimDisk(1);
        start(new RecordingState(), disk).close();
        disk.limit(0);
        while (true) {
            try (RaftLog log = start(new RecordingState(), disk)) {
                answer(log.barrier()); // what has been reserved is not used up yet
            } catch (IOException e) {
                assertThat(e)
                        .hasMessageContaining("no space left", "free some disk space, then start");
                break;
            }
        }
        disk.limit(Long.MAX_VALUE);
        start(new RecordingState(), disk).close();
        assertThat(broken).isEmpty();
    }

    @Test
    void closesWhileItWaitsForDiskSpace() throws Exception {
        SimDisk disk = new SimDisk(1);
        RaftLog log = start(new RecordingState(), disk);
        disk.limit(disk.usedBytes());
        List<CompletionStage<ConfigOutcome>> sent = appendUntilRefused(log);
        log.close();
        assertThat(faults(sent)).isNotEmpty().hasOnlyElementsOfType(Fault.OutcomeUnknown.class);
        assertThat(broken).isEmpty();
    }

    @Test
    void stopsTheNodeWhenTheStateMachineFails() throws Exception {
        try (RaftLog log = start(new RecordingState(), LONG, NO_SNAPSHOTS)) {
            assertThat(fault(log.append(remove("poison"))))
                    .isInstanceOf(Fault.OutcomeUnknown.class);
            await().until(() -> !broken.isEmpty());
            assertThat(broken.getFirst())
                    .hasMessageContaining("of the log cannot be applied")
                    .hasRootCauseMessage("poisoned");
            assertThat(fault(log.append(remove("b")))).isInstanceOf(Fault.Unavailable.class);
        }
    }

    @Test
    void refusesCommandsAfterClose() throws Exception {
        RaftLog log = start(new RecordingState(), LONG, NO_SNAPSHOTS);
        log.close();
        assertThat(fault(log.append(remove("a")))).isEqualTo(RaftLog.STOPPING);
        assertThat(fault(log.barrier())).isEqualTo(RaftLog.STOPPING);
    }

    @Test
    void truncatesTheLogAfterASnapshotAndRestartsFromIt() throws Exception {
        RecordingState first = new RecordingState();
        try (RaftLog log = start(first, LONG, OFTEN)) {
            for (int i = 0; storage.getFirstLogIndex() == 1; i++) {
                answer(log.append(remove("n" + i)));
                assertThat(i).as("a log that is never shortened").isLessThan(10_000);
            }
            answer(log.append(remove("last")));
        }
        RecordingState second = new RecordingState();
        try (RaftLog log = start(second, LONG, OFTEN)) {
            assertThat(second.restored()).isGreaterThanOrEqualTo(10);
            assertThat(second.applied()).isEqualTo(first.applied());
            answer(log.barrier());
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void takesASnapshotWhenTheLogIsAsLongAsTheState() throws Exception {
        RaftSettings.SnapshotPolicy due =
                new RaftSettings.SnapshotPolicy(500, Long.MAX_VALUE, Duration.ofDays(1));
        RecordingState recordingState = new RecordingState();
        try (RaftLog log = start(recordingState, LONG, due)) {
            answer(log.append(remove(LARGE)));
            answer(log.take()).close();
            int before = recordingState.images();
            for (int i = 0; i < 30; i++) {
                answer(log.append(remove("a name of some length, so that 30 are many: " + i)));
            }
            assertThat(recordingState.images())
                    .as("the log is shorter than the state")
                    .isEqualTo(before);
            answer(log.append(remove(LARGE)));
            await().until(() -> recordingState.images(), seen -> seen > before);
        }
    }

    @Test
    void takesSnapshotsAtAnInterval() throws Exception {
        RaftSettings.SnapshotPolicy due =
                new RaftSettings.SnapshotPolicy(
                        Long.MAX_VALUE, Long.MAX_VALUE, Duration.ofMillis(50));
        try (RaftLog log = start(new RecordingState(), LONG, due)) {
            answer(log.append(remove("a")));
            Path snapshots = folder.resolve("raft/snapshots");
            await().untilAsserted(
                            () -> assertThat(snapshots.toFile().list().length).isGreaterThan(0));
        }
    }

    /** The library's metadata goes to a file of its own, when all other files are written. */
    @ParameterizedTest
    @ValueSource(strings = {"ledger", "__raft_snapshot_meta", "__raft_snapshot_meta.tmp"})
    void keepsTheLogWhenASnapshotCannotBeWritten(String obstacle) throws Exception {
        RecordingState recordingState = new RecordingState();
        recordingState.obstruct(obstacle);
        try (RaftLog log = start(recordingState, LONG, OFTEN)) {
            for (int i = 0; i < 100; i++) {
                answer(log.append(remove("n" + i)));
            }
            assertThat(recordingState.images()).as("it is not tried again at once").isOne();
            assertThat(fault(log.take()).message()).contains("the snapshot failed");
            answer(log.append(remove("after")));
            recordingState.obstruct("");
            answer(log.take()).close();
        }
        RecordingState second = new RecordingState();
        try (RaftLog log = start(second, LONG, OFTEN)) {
            assertThat(second.restored()).isEqualTo(101);
            assertThat(second.applied()).isEqualTo(recordingState.applied());
            answer(log.barrier());
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void goesOnWhenTheSnapshotFolderCannotBeCreated() throws Exception {
        Path snapshots = folder.resolve("raft/snapshots");
        try (RaftLog log = start(new RecordingState(), LONG, OFTEN)) {
            answer(log.append(remove("a")));
            Files.delete(snapshots);
            Files.writeString(snapshots, "a file");
            assertThat(fault(log.take()).message()).contains("the snapshot failed");
            answer(log.append(remove("b")));
            Files.delete(snapshots);
            Files.createDirectory(snapshots);
            answer(log.take()).close();
        }
    }

    @Test
    void refusesToStartWithADamagedSnapshotAndNamesIt() throws Exception {
        takeSnapshots(1);
        Path snapshot = snapshot();
        for (String name : List.of("__raft_snapshot_meta", "seal")) {
            Path file = snapshot.resolve(name);
            byte[] bytes = Files.readAllBytes(file);
            for (int i = 0; i < bytes.length; i += 5) {
                bytes[i] ^= 4;
                Files.write(file, bytes);
                assertRefused(file.toString());
                bytes[i] ^= 4;
            }
            Files.delete(file);
            assertRefused(file + " is missing. Remedy: ");
            Files.write(file, bytes);
        }
        Files.move(snapshot, snapshot.resolveSibling("snapshot_99"));
        assertRefused("(expected: metadata of entry ");
        Files.move(snapshot.resolveSibling("snapshot_99"), snapshot);
        try (RaftLog log = start(new RecordingState(), LONG, OFTEN)) {
            answer(log.barrier());
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void refusesToStartWithAMissingOrOldSnapshot() throws Exception {
        takeSnapshots(1);
        Path first = snapshot();
        Path kept = Files.createDirectory(folder.resolve("kept"));
        try (Stream<Path> files = Files.list(first)) {
            for (Path file : files.toList()) {
                Files.copy(file, kept.resolve(file.getFileName()));
            }
        }
        takeSnapshots(3);
        Path newest = snapshot();
        Path away = Files.move(newest, folder.resolve("away"));
        String gap = " begins at entry " + storage.getFirstLogIndex() + ", but ";
        assertRefused(gap + "there is no snapshot in " + newest.getParent());
        Files.move(kept, first);
        assertRefused(gap + "the newest snapshot is " + first + " (expected: a snapshot of entry ");
        Files.move(away, newest);
        try (RaftLog log = start(new RecordingState(), LONG, OFTEN)) {
            answer(log.barrier());
        }
        assertThat(broken).isEmpty();
    }

    private void takeSnapshots(int count) throws Exception {
        try (RaftLog log = start(new RecordingState(), LONG, NO_SNAPSHOTS)) {
            for (int i = 0; i < count; i++) {
                answer(log.append(remove("a")));
                answer(log.take()).close();
            }
        }
    }

    private Path snapshot() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("raft/snapshots"))) {
            return files.reduce(
                            (a, b) -> {
                                throw new AssertionError(a + " and " + b);
                            })
                    .orElseThrow();
        }
    }

    private void assertRefused(String reason) {
        assertThatThrownBy(() -> start(new RecordingState(), LONG, OFTEN))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(reason)
                .hasMessageContaining("Remedy: ");
    }

    private RaftLog start(
            RecordingState recordingState, Duration patience, RaftSettings.SnapshotPolicy due)
            throws IOException {
        return start(
                recordingState,
                settings(new RaftSettings.QueueLimits(1024, 1 << 20), patience, due));
    }

    private RaftLog start(RecordingState recordingState, RaftSettings settings) throws IOException {
        return RaftLog.start(
                runtime,
                settings,
                new RaftLog.Dependencies(
                        recordingState,
                        Optional.of(recordingState),
                        (folder, _) -> storage.in(folder),
                        Optional.empty(),
                        LogMeter.fresh(),
                        Subjects.STANDARD));
    }

    private RaftLog start(RecordingState recordingState, SimDisk disk) throws IOException {
        return RaftLog.start(
                runtime,
                settings(new RaftSettings.QueueLimits(1024, 1 << 20), LONG, NO_SNAPSHOTS),
                new RaftLog.Dependencies(
                        recordingState,
                        Optional.of(recordingState),
                        (log, diskSpace) ->
                                new SegmentLogStorage(
                                        each -> {
                                            InMemoryLogStorage.sign(log);
                                            return disk.log(SEGMENTS, each);
                                        },
                                        diskSpace,
                                        new WriteTimer()),
                        Optional.empty(),
                        LogMeter.fresh(),
                        Subjects.STANDARD));
    }

    private RaftSettings settings(
            RaftSettings.QueueLimits queueLimits,
            Duration patience,
            RaftSettings.SnapshotPolicy due) {
        RaftMemberSettings member =
                new RaftMemberSettings(
                        "self-" + System.identityHashCode(this),
                        List.of("self-" + System.identityHashCode(this)),
                        folder.resolve("raft"),
                        Duration.ofMillis(500),
                        Duration.ofMillis(150));
        return new RaftSettings(member, queueLimits, patience, due);
    }

    private static PersistentCommand service(String name) {
        return new PersistentCommand.RemoveService(new ServiceName(Namespace.PUBLIC, "g", name));
    }

    /**
     * Sends commands until the log knows that its disk is full, and returns those that were sent
     * before.
     */
    private static List<CompletionStage<ConfigOutcome>> appendUntilRefused(RaftLog log) {
        List<CompletionStage<ConfigOutcome>> replies = new ArrayList<>();
        replies.add(log.append(remove(LARGE)));
        await().pollDelay(Duration.ZERO)
                .until(
                        () -> {
                            replies.add(log.append(remove("b")));
                            return isRefused(replies.getLast());
                        });
        return replies.stream().filter(reply -> !isRefused(reply)).toList();
    }

    private static boolean isRefused(CompletionStage<?> reply) {
        CompletableFuture<?> done = reply.toCompletableFuture();
        return done.isCompletedExceptionally()
                && done.exceptionNow() instanceof FaultException e
                && e.fault() instanceof Fault.Unavailable;
    }

    private static boolean isDone(CompletionStage<?> reply) {
        return reply.toCompletableFuture().isDone();
    }

    private static List<Fault> faults(List<? extends CompletionStage<?>> replies) throws Exception {
        List<Fault> faults = new ArrayList<>();
        for (CompletionStage<?> reply : replies) {
            faults.add(fault(reply));
        }
        return faults;
    }
}
