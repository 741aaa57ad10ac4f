package dev.pharos.server.cluster.raft;

import static dev.pharos.server.cluster.raft.RecordingState.remove;
import static dev.pharos.server.cluster.raft.ReplyAssertions.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.storage.SegmentLogSettings;
import dev.pharos.server.cluster.raft.storage.SegmentLogStorage;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.runtime.SystemRuntime;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last member of a cluster whose other members are lost. */
final class OfflineLogCopyTest {
    private static final RaftSettings.SnapshotPolicy EACH_TEN =
            new RaftSettings.SnapshotPolicy(Long.MAX_VALUE, 10, Duration.ofDays(1));

    @TempDir Path folder;

    private final List<String> written = new ArrayList<>();

    @Test
    void copiesTheWholeLogAndLeavesTheMemberUnchanged() throws Exception {
        int last;
        String id;
        try (ThreeMembersInProcess group = ThreeMembersInProcess.steady(folder, EACH_TEN)) {
            last = group.leader();
            id = group.id(last).value();
            group.running().forEach(member -> member.log().appliedIndex().begin());
            for (int i = 0; i < 25; i++) {
                written.add("n" + i);
                answer(group.member(last).log().append(remove("n" + i)));
            }
            for (ThreeMembersInProcess.RunningMember member : group.running()) {
                await().until(
                                () -> member.recordingState().applied(),
                                seen -> seen.equals(written));
            }
            group.hub().isolate(group.id(last));
            group.member(last).log().appendEmpty(group.member(last).term());
            var _ = group.member(last).log().append(remove("alone"));
        }
        Path member = folder.resolve("node" + last);
        Map<String, ByteBuffer> before = files(member);

        written.add("alone");
        OfflineLogCopy.write(member, folder.resolve("whole"), id);
        assertThat(applied(folder.resolve("whole"), id)).isEqualTo(written);
        assertThat(files(member)).isEqualTo(before);
    }

    @Test
    void refusesAMemberWithoutData() throws IOException {
        Path empty = Files.createDirectory(folder.resolve("empty"));
        assertThatThrownBy(() -> OfflineLogCopy.write(empty, folder.resolve("copy"), "a"))
                .hasMessage(empty + " has no cluster data yet");
    }

    /** Returns what a node alone reads from this folder; it accepts writes, too. */
    private static List<String> applied(Path copy, String id) throws Exception {
        List<Throwable> broken = new CopyOnWriteArrayList<>();
        RecordingState recordingState = new RecordingState();
        Duration second = Duration.ofSeconds(1);
        RaftSettings settings =
                new RaftSettings(
                        new RaftMemberSettings(id, List.of(id), copy, second, second),
                        new RaftSettings.QueueLimits(1024, 1 << 20),
                        Duration.ofSeconds(10),
                        EACH_TEN);
        SegmentLogSettings segments = new SegmentLogSettings(1 << 20);
        RaftLog.Dependencies dependencies =
                new RaftLog.Dependencies(
                        recordingState,
                        Optional.of(recordingState),
                        (log, diskSpace) ->
                                new SegmentLogStorage(log, segments, LogMeter.fresh(), diskSpace),
                        Optional.empty(),
                        LogMeter.fresh(),
                        Subjects.STANDARD);
        try (SystemRuntime runtime = new SystemRuntime((_, failure) -> broken.add(failure));
                RaftLog log = RaftLog.start(runtime, settings, dependencies)) {
            List<String> found = List.copyOf(recordingState.applied());
            answer(log.append(remove("more")));
            assertThat(broken).isEmpty();
            return found;
        }
    }

    private static Map<String, ByteBuffer> files(Path folder) throws IOException {
        Map<String, ByteBuffer> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file.toString(), ByteBuffer.wrap(Files.readAllBytes(file)));
            }
        }
        return files;
    }
}
