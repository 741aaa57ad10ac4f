package dev.pharos.server.cluster.raft;

import static dev.pharos.server.cluster.raft.RecordingState.remove;
import static dev.pharos.server.cluster.raft.ReplyAssertions.answer;
import static dev.pharos.server.cluster.raft.ReplyAssertions.fault;
import static dev.pharos.server.cluster.raft.ReplyAssertions.insist;
import static dev.pharos.server.cluster.raft.ThreeMembersInProcess.NO_SNAPSHOTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.Fault;
import dev.pharos.server.cluster.raft.storage.SimDisk;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.cluster.RaftRole;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Three members: elections, followers, and writes during a change of leader. */
@Execution(ExecutionMode.CONCURRENT)
final class RaftGroupTest {
    @TempDir Path folder;

    private ThreeMembersInProcess group;

    @BeforeEach
    void start() {
        group = ThreeMembersInProcess.started(folder, NO_SNAPSHOTS);
        group.leader();
    }

    @AfterEach
    void close() {
        group.close();
        assertThat(group.broken()).isEmpty();
    }

    @Test
    void appliesAWriteOnTheMemberThatAnswersIt() throws Exception {
        List<String> written = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            ThreeMembersInProcess.RunningMember member = group.member(i % 3);
            answer(member.log().append(remove("n" + i)));
            written.add("n" + i);
            assertThat(member.recordingState().applied())
                    .as("at once, where it was written")
                    .contains("n" + i);
        }
        for (ThreeMembersInProcess.RunningMember member : group.running()) {
            await().untilAsserted(
                            () -> assertThat(member.recordingState().applied()).isEqualTo(written));
        }
    }

    @Test
    void appliesManyConcurrentWritesExactlyOnce() throws Exception {
        List<CompletionStage<ConfigOutcome>> replies = new ArrayList<>();
        for (int i = 0; i < 900; i++) {
            replies.add(group.member(i % 3).log().append(remove("n" + i)));
        }
        for (CompletionStage<ConfigOutcome> reply : replies) {
            answer(reply);
        }
        for (ThreeMembersInProcess.RunningMember member : group.running()) {
            insist(member.log()::barrier);
            assertThat(member.recordingState().applied()).hasSize(900).doesNotHaveDuplicates();
        }
        assertThat(group.member(0).recordingState().applied())
                .isEqualTo(group.member(1).recordingState().applied())
                .isEqualTo(group.member(2).recordingState().applied());
    }

    /** On a busy machine such a large entry keeps the leader's heartbeats from being heard. */
    @Test
    void refusesACommandThatDoesNotFitInAMessage() throws Exception {
        String large = "x".repeat(15 << 20);
        String fits = large.substring(0, 10 << 20);
        for (ThreeMembersInProcess.RunningMember member : group.running()) {
            group.leader();
            assertThat(fault(member.log().append(remove(large))))
                    .isInstanceOf(Fault.TooLarge.class);
            await().ignoreExceptions()
                    .until(() -> answer(member.log().append(remove(fits))), _ -> true);
        }
    }

    @Test
    void readsAcknowledgedWritesBehindABarrierOnAFollower() throws Exception {
        ThreeMembersInProcess.RunningMember leader = group.member(group.leader());
        ThreeMembersInProcess.RunningMember follower = group.member(group.follower());
        for (int i = 0; i < 20; i++) {
            answer(leader.log().append(remove("n" + i)));
            insist(follower.log()::barrier);
            assertThat(follower.recordingState().applied()).contains("n" + i);
        }
    }

    @Test
    void electsANewLeaderAndLetsTheOldOneCatchUp() throws Exception {
        answer(group.member(group.leader()).log().append(remove("before")));
        long term = group.running().stream().mapToLong(member -> member.term()).min().orElseThrow();
        int first = group.leader();
        group.kill(first);
        int second = group.leader();
        assertThat(group.member(second).term()).isGreaterThan(term);
        answer(group.member(group.follower()).log().append(remove("meanwhile")));
        group.start(first);
        ThreeMembersInProcess.RunningMember again = group.member(first);
        await().untilAsserted(
                        () ->
                                assertThat(again.recordingState().applied())
                                        .containsExactly("before", "meanwhile"));
        await().until(() -> again.log().refusal(), seen -> seen.isEmpty());
        answer(again.log().append(remove("after")));
        assertThat(again.recordingState().applied())
                .containsExactly("before", "meanwhile", "after");
    }

    @Test
    void refusesWritesWithoutAMajorityAndKeepsTheTerm() throws Exception {
        int first = group.leader();
        answer(group.member(first).log().append(remove("before")));
        for (ThreeMembersInProcess.RunningMember member : group.running()) {
            insist(member.log()::barrier);
        }
        group.kill(first);
        int second = group.leader();
        group.kill(second);
        ThreeMembersInProcess.RunningMember last = group.running().getFirst();
        await().until(() -> last.leader(), seen -> seen.isEmpty());
        long term = last.term();
        for (int i = 0; i < 4; i++) {
            long begun = System.nanoTime();
            assertThat(fault(last.log().append(remove("x" + i))))
                    .isEqualTo(ThreeMembersInProcess.NOBODY);
            assertThat(fault(last.log().barrier())).isEqualTo(ThreeMembersInProcess.NOBODY);
            assertThat(Duration.ofNanos(System.nanoTime() - begun))
                    .as("both refusals") // generous: each is held for less than half a second
                    .isLessThan(Duration.ofSeconds(10));
        }
        assertThat(last.recordingState().applied()).containsExactly("before");
        assertThat(last.status().role()).isEqualTo(RaftRole.CANDIDATE);
        assertThat(last.leader()).isEmpty();
        assertThat(last.term()).isEqualTo(term);
    }

    @Test
    void deposesALeaderWithoutAMajority() {
        ThreeMembersInProcess.RunningMember old = group.member(group.leader());
        group.hub().isolate(old.id());
        await().untilAsserted(() -> assertThat(old.leader()).isEmpty());
    }

    @Test
    void resendsTheWriteOfAReplacedLeader() throws Exception {
        answer(group.member(group.leader()).log().append(remove("before")));
        int first = group.leader();
        ThreeMembersInProcess.RunningMember old = group.member(first);
        group.hub().isolate(old.id());
        CompletionStage<ConfigOutcome> alone = old.log().append(remove("alone"), Deadline.OPERATOR);
        ThreeMembersInProcess.RunningMember other = group.member((first + 1) % 3);
        await().until(
                        () -> other.leader().filter(id -> !id.equals(old.id())),
                        seen -> seen.isPresent());
        answer(other.log().append(remove("elsewhere")));
        assertThat(alone.toCompletableFuture()).isNotDone();
        group.hub().heal();
        answer(alone); // known to be lost with the old term, so it is sent again
        for (ThreeMembersInProcess.RunningMember member : group.running()) {
            insist(member.log()::barrier);
            assertThat(member.recordingState().applied())
                    .containsExactly("before", "elsewhere", "alone");
        }
    }

    /** The third member is behind too, but the majority does not need that member. */
    @Test
    void namesANewLeaderThatIsStillApplyingItsLog() throws Exception {
        try (ThreeMembersInProcess slow =
                ThreeMembersInProcess.steady(folder.resolve("slow"), NO_SNAPSHOTS)) {
            ThreeMembersInProcess.RunningMember first = slow.member(0);
            ThreeMembersInProcess.RunningMember next = slow.member(1);
            CompletableFuture<Void> stall = next.recordingState().stall();
            try {
                answer(first.log().append(remove("stalls")));
                await().until(next.recordingState()::applied, seen -> seen.contains("stalls"));
                slow.hub().cut(next.id(), slow.id(2));
                answer(first.log().transferLeadership(next.id()));
                await().until(first::leader, seen -> seen.equals(Optional.of(next.id())));

                assertThat(fault(first.log().append(remove("refused"))).phrase().english())
                        .contains("the new leader", "the first log entry of its term");
            } finally {
                stall.complete(null);
            }
            answer(first.log().append(remove("accepted")));
        }
    }

    /** {@code TroubleHandler} asks for that in a node. */
    @Test
    void canTransferLeadershipWhileItsLogWaitsForSpace() throws Exception {
        SimDisk disk = new SimDisk(1);
        try (ThreeMembersInProcess full =
                new ThreeMembersInProcess(
                        folder.resolve("full"), NO_SNAPSHOTS, ThreeMembersInProcess.STEADY)) {
            full.put(0, disk);
            full.addMembers();
            ThreeMembersInProcess.RunningMember first = full.member(0);
            await().until(() -> full.leader(), seen -> seen == 0);
            disk.limit(disk.usedBytes());
            String large = "x".repeat(200_000);
            answer(full.member(1).log().append(remove(large)));
            await().until(() -> first.log().health().diskTrouble(), seen -> seen.isPresent());
            answer(first.log().transferLeadership(full.member(1).id()));
            await().until(
                            () -> full.member(1).leader().filter(id -> !id.equals(first.id())),
                            seen -> seen.isPresent());
            answer(full.member(1).log().append(remove("meanwhile")));
            assertThat(fault(first.log().append(remove("no"))))
                    .isInstanceOf(Fault.Unavailable.class);
            disk.limit(Long.MAX_VALUE);
            await().untilAsserted(
                            () ->
                                    assertThat(first.recordingState().applied())
                                            .containsExactly(large, "meanwhile"));
            await().until(() -> first.log().refusal(), seen -> seen.isEmpty());
            answer(first.log().append(remove("after")));
            assertThat(full.broken()).isEmpty();
        }
    }
}
