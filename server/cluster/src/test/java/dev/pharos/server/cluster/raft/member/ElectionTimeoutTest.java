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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Elections after a pause, and after a member's connection to the leader breaks. */
@Execution(ExecutionMode.CONCURRENT)
final class ElectionTimeoutTest {
    private static final Duration USUAL = Duration.ofMillis(1_400);
    private static final Duration LONG = Duration.ofSeconds(10);
    private static final NodeId LEADER = new NodeId("leader");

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
            await().until(() -> group.leader(), seen -> seen == 0);
            long term = first.term();
            group.hub().drop(first.id());
            ThreeMembersInProcess.RunningMember second = group.member(1);
            await().atMost(silence.minusSeconds(1))
                    .until(() -> second.leader(), seen -> !seen.equals(Optional.of(first.id())));
            await().atMost(silence.multipliedBy(10))
                    .until(() -> second.leader(), seen -> seen.isPresent());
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
                await().until(() -> follower.leader(), seen -> seen.isEmpty()); // in pre-vote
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
    void electsALeaderAtOnceAfterARestartOfAllMembers() throws Exception {
        try (var group = new ThreeMembersInProcess(folder, NO_SNAPSHOTS, LONG)) {
            group.addMembers();
            answer(group.member(0).log().append(remove("before")));
            List.of(1, 2, 0).forEach(group::kill);

            List.of(0, 1, 2).forEach(group::start);

            await().atMost(LONG.minusSeconds(1))
                    .until(group.member(1)::leader, Optional::isPresent);
            answer(group.member(1).log().append(remove("after")));
            await().until(group.member(1).recordingState()::applied, seen -> seen.size() == 2);
        }
    }

    @Test
    void keepsAHealthyLeaderWhileMembersRestart() throws Exception {
        try (var group = new ThreeMembersInProcess(folder, NO_SNAPSHOTS, LONG)) {
            group.addMembers();
            long term = group.member(0).term();

            for (int restart = 0; restart < 6; restart++) {
                int place = 1 + restart % 2;
                group.kill(place);
                group.start(place);
                await().until(group.member(place)::leader, Optional::isPresent);
                answer(group.member(place).log().append(remove("n" + restart)));
            }

            assertThat(group.leader()).isZero();
            assertThat(group.member(0).term()).isEqualTo(term);
        }
    }

    @Test
    void waitsBrieflyAfterAStartUntilALeaderOrACandidateAppears() {
        ManualRuntime time = new ManualRuntime();
        ElectionTimeout timeout = ofFollower(time);
        AtomicBoolean hasHeardLeader = new AtomicBoolean();

        timeout.started(1, hasHeardLeader::get);

        assertThat(timeout.ofLeader(1)).isEqualTo(ElectionTimeout.SHORT);
        assertThat(timeout.ofLeader(2)).isEqualTo(USUAL);
        hasHeardLeader.set(true);
        assertThat(timeout.ofLeader(1)).isEqualTo(USUAL);
    }

    @Test
    void stopsHurryingIfNoMajorityAnswersAfterAStart() {
        ManualRuntime time = new ManualRuntime();
        ElectionTimeout timeout = ofFollower(time);
        timeout.started(1, () -> false);

        time.pass(USUAL);

        assertThat(timeout.ofLeader(1)).isEqualTo(USUAL);
    }

    @Test
    void doesNotCountItsOwnPauseAsSilence() {
        ManualRuntime time = new ManualRuntime();
        ElectionTimeout timeout = ofFollower(time);
        assertThat(timeout.ofLeader(1)).isEqualTo(USUAL);

        time.pause(Duration.ofSeconds(30));
        assertThat(timeout.ofLeader(1)).isEqualTo(USUAL.plusSeconds(30));
        assertThat(timeout.ofMajority()).isEqualTo(USUAL.multipliedBy(2).plusSeconds(30));

        time.pass(USUAL);
        assertThat(timeout.ofLeader(1)).as("after a whole timeout awake").isEqualTo(USUAL);
    }

    @Test
    void givesACandidateTheUsualTimeAfterABrokenConnection() {
        ManualRuntime time = new ManualRuntime();
        ElectionTimeout timeout = ofFollower(time);

        timeout.changed(LEADER, false);
        assertThat(timeout.ofLeader(1)).isEqualTo(ElectionTimeout.SHORT);
        assertThat(timeout.ofLeader(2)).isEqualTo(USUAL);

        time.pass(USUAL);
        assertThat(timeout.ofLeader(1)).isEqualTo(USUAL);
    }

    private ElectionTimeout ofFollower(ManualRuntime time) {
        LeaderTracker tracker = new LeaderTracker(time, new NodeId("one"), Optional.empty());
        tracker.follows(LEADER, 1);
        var settings = new RaftMemberSettings("one", List.of(), folder, USUAL, Duration.ZERO);
        return new ElectionTimeout(time, tracker, settings, _ -> {});
    }
}
