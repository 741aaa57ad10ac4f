package dev.pharos.server.cluster.raft;

import static dev.pharos.server.cluster.raft.RecordingState.remove;
import static dev.pharos.server.cluster.raft.ReplyAssertions.answer;
import static dev.pharos.server.cluster.raft.ThreeMembersInProcess.NO_SNAPSHOTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.spi.cluster.MemberHealth;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower must report that its data may be out of date, so that it does not answer 404. */
final class MemberMonitorTest {
    @TempDir Path folder;

    private ThreeMembersInProcess group;

    @BeforeEach
    void start() {
        group = ThreeMembersInProcess.steady(folder, NO_SNAPSHOTS);
    }

    @AfterEach
    void close() {
        group.close();
        assertThat(group.broken()).isEmpty();
    }

    @Test
    void heartbeatsCarryBarriersToAllMembers() {
        for (ThreeMembersInProcess.RunningMember member : group.running()) {
            long since = member.runtime().steadyMillis();
            await().until(
                            () ->
                                    ((RaftGroup) member.log().group())
                                            .transport()
                                            .barriers()
                                            .latest()
                                            .filter(one -> one.startMillis() > since),
                            seen -> seen.isPresent());
        }
    }

    @Test
    void laggingFollowerStaysOutOfDateWhenItsLeaderFallsSilent() throws Exception {
        ThreeMembersInProcess.RunningMember leader = group.member(group.leader());
        ThreeMembersInProcess.RunningMember follower = group.member(group.follower());
        MemberHealth health = follower.log().health();
        await().until(() -> health.freshness().isCurrent());
        CompletableFuture<Void> stall = follower.recordingState().stall();
        try {
            answer(leader.log().append(remove("stalls")));
            answer(leader.log().append(remove("missed")));
            await().until(() -> follower.log().lagBehindLeader(), seen -> seen.isPresent());
            group.hub().isolate(follower.id());
            await().until(() -> follower.log().lagBehindLeader(), seen -> seen.isEmpty());
            assertThat(health.whyLagging()).isPresent();
        } finally {
            stall.complete(null);
        }
        group.hub().heal();
        await().until(() -> health.freshness().isCurrent());
        assertThat(follower.recordingState().applied()).contains("missed");
    }

    @Test
    void followerNoticesASilentLeaderBeforeARaisedElectionTimeoutEnds() {
        ThreeMembersInProcess.RunningMember follower = group.member(group.follower());
        MemberHealth health = follower.log().health();
        follower.log().member().orElseThrow().checkLeaderEvery(Duration.ofMinutes(1));
        await().untilAsserted(
                        () -> {
                            assertThat(follower.leader()).isPresent();
                            assertThat(health.freshness().isCurrent()).isTrue();
                        });
        group.hub().isolate(follower.id());
        await().atMost(Duration.ofSeconds(30))
                .until(() -> health.whyLagging(), seen -> seen.isPresent());
        group.hub().heal();
        await().until(() -> health.freshness().isCurrent());
    }
}
