package dev.pharos.server.cluster.raft;

import static dev.pharos.server.cluster.raft.ReplyAssertions.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.model.Namespace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** State that a member served before it stopped: it serves it again, also without a leader. */
final class ReplayTest {
    private static final RaftSettings.SnapshotPolicy EACH_TEN =
            new RaftSettings.SnapshotPolicy(Long.MAX_VALUE, 10, Duration.ofDays(1));

    @TempDir Path folder;

    private final List<String> written = new ArrayList<>();
    private ThreeMembersInProcess group;

    @BeforeEach
    void start() {
        group = ThreeMembersInProcess.started(folder, EACH_TEN);
    }

    @AfterEach
    void close() {
        group.close();
        assertThat(group.broken()).isEmpty();
    }

    @Test
    void servesTheSameStateWithoutAMajorityAsBeforeTheStop() throws Exception {
        write(25);
        group.running().forEach(member -> member.log().appliedIndex().begin());
        write(4);
        killAll();

        group.start(0);
        ThreeMembersInProcess.RunningMember alone = group.member(0);
        assertThat(alone.leader()).isEmpty();
        assertThat(alone.recordingState().applied()).isEqualTo(written);
        assertThat(alone.recordingState().restored()).as("of them in a snapshot").isLessThan(29);
        assertThat(alone.log().appliedIndex().isRestored()).isTrue();

        group.start(1);
        group.start(2);
        write(25);
        killAll();
        group.start(0);
        assertThat(group.member(0).recordingState().applied()).as("each once").isEqualTo(written);
    }

    @Test
    void servesNothingNewBeforeItKnowsTheLeader() throws Exception {
        write(3);
        killAll();

        group.start(0);
        assertThat(group.member(0).recordingState().applied()).isEmpty();
        assertThat(group.member(0).log().appliedIndex().isRestored()).isFalse();

        group.start(1);
        await().untilAsserted(
                        () ->
                                assertThat(group.member(0).recordingState().applied())
                                        .isEqualTo(written));
    }

    @Test
    void waitsForALeaderWhenTheAppliedIndexIsDamaged() throws Exception {
        group.running().forEach(member -> member.log().appliedIndex().begin());
        write(3);
        killAll();
        Path file = folder.resolve("node0/shown");
        byte[] bytes = Files.readAllBytes(file);
        bytes[10]++;
        Files.write(file, bytes);

        group.start(0);
        assertThat(group.member(0).recordingState().applied()).isEmpty();
        assertThat(group.member(0).log().appliedIndex().isRestored()).isFalse();
    }

    /** Writes that many commands; all members have applied them on return. */
    private void write(int count) throws Exception {
        ThreeMembersInProcess.RunningMember leader = group.member(group.leader());
        for (int i = 0; i < count; i++) {
            String next = "n" + written.size();
            var command = new ConfigCommand.RemoveNamespace(new Namespace(next), 0);
            answer(leader.log().append(command));
            written.add(next);
        }
        for (ThreeMembersInProcess.RunningMember member : group.running()) {
            await().untilAsserted(
                            () -> assertThat(member.recordingState().applied()).isEqualTo(written));
        }
    }

    private void killAll() {
        for (int i = 0; i < 3; i++) {
            group.kill(i);
        }
    }
}
