package dev.pharos.server.cluster.raft.member;

import static dev.pharos.server.cluster.raft.RecordingState.remove;
import static dev.pharos.server.cluster.raft.ReplyAssertions.answer;
import static dev.pharos.server.cluster.raft.ThreeMembersInProcess.NO_SNAPSHOTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.raft.ThreeMembersInProcess;
import dev.pharos.server.fixtures.ManualRuntime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Elections after a member's connection to the leader breaks. */
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
final class ElectionTimeoutTest {
    @TempDir Path folder;

    /**
     * Members that only wait for a message of the leader would follow it for longer. If both ask
     * for votes at the same moment, the next round comes after the usual timeout.
     */
    @Test
    void replacesALeaderSoonerWhenItsConnectionsBreak() throws Exception {
        Duration silence = Duration.ofSeconds(10);
        try (ThreeMembersInProcess group =
                new ThreeMembersInProcess(folder, NO_SNAPSHOTS, silence)) {
            group.addMembers();
            ThreeMembersInProcess.RunningMember first = group.member(0);
            answer(first.log().append(remove("before")));
            await().until(() -> group.leader() == 0);
            long term = first.term();
            group.hub().drop(first.id());
            ThreeMembersInProcess.RunningMember second = group.member(1);
            await().atMost(silence.minusSeconds(1))
                    .until(() -> !second.leader().equals(Optional.of(first.id())));
            await().atMost(silence.multipliedBy(10)).until(() -> second.leader().isPresent());
            answer(second.log().append(remove("after")));
            assertThat(second.recordingState().applied()).containsExactly("before", "after");
            assertThat(second.term()).isGreaterThan(term);
            assertThat(group.broken()).isEmpty();
        }
    }

    @Test
    void keepsALeaderThatOnlyOneMemberLost() throws Exception {
        try (ThreeMembersInProcess group =
                new ThreeMembersInProcess(folder, NO_SNAPSHOTS, Duration.ofSeconds(8))) {
            group.addMembers();
            int first = group.leader();
            ThreeMembersInProcess.RunningMember leader = group.member(first);
            ThreeMembersInProcess.RunningMember follower = group.member(group.follower());
            long term = leader.term();
            for (int i = 0; i < 3; i++) {
                group.hub().cut(leader.id(), follower.id());
                group.hub().notifyReached(follower.id(), leader.id(), false);
                await().until(() -> follower.leader().isEmpty()); // in pre-vote
                group.hub().heal();
                group.hub().notifyReached(follower.id(), leader.id(), true);
                Optional<NodeId> found = await().until(follower::leader, Optional::isPresent);
                assertThat(found).as("leader in term %d", follower.term()).contains(leader.id());
                answer(follower.log().append(remove("n" + i)));
            }
            assertThat(group.leader()).isEqualTo(first);
            assertThat(leader.term()).isEqualTo(term);
        }
    }

    @Test
    void growsWhileALeaderInReachIsMissedRepeatedly() {
        ManualRuntime runtime = new ManualRuntime();
        LeaderTracker tracker = new LeaderTracker(runtime, new NodeId("one"), Optional.empty());
        List<Long> timeouts = new ArrayList<>();
        ElectionTimeout timeout =
                new ElectionTimeout(
                        runtime,
                        tracker,
                        Duration.ofMillis(500),
                        set -> timeouts.add(set.toMillis()));
        tracker.onMissed(timeout::onMissedLeader);

        tracker.timedOut(); // without a leader
        tracker.becomeLeader(1);
        tracker.timedOut();
        runtime.pass(ElectionTimeout.CALM);
        tracker.timedOut();
        runtime.pass(Duration.ZERO);
        assertThat(timeouts).isEmpty();

        for (int i = 0; i < 4; i++) {
            tracker.timedOut();
            runtime.pass(Duration.ofSeconds(1));
        }
        assertThat(timeouts).containsExactly(1000L, 2000L);

        runtime.pass(ElectionTimeout.CALM.multipliedBy(3));
        assertThat(timeouts).containsExactly(1000L, 2000L, 1000L, 500L);
    }
}
