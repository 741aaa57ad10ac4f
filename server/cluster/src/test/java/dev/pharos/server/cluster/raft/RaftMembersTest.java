package dev.pharos.server.cluster.raft;

import static dev.pharos.server.cluster.raft.RecordingState.remove;
import static dev.pharos.server.cluster.raft.ReplyAssertions.answer;
import static dev.pharos.server.cluster.raft.ReplyAssertions.insist;
import static dev.pharos.server.cluster.raft.ThreeMembersInProcess.NO_SNAPSHOTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.membership.MembershipChange;
import dev.pharos.server.spi.cluster.RaftRole;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.slf4j.LoggerFactory;

/** Changes of the group's members, and catching up of members that are new or far behind. */
@Execution(ExecutionMode.CONCURRENT)
final class RaftMembersTest {
    private static final RaftSettings.SnapshotPolicy EACH_TEN =
            new RaftSettings.SnapshotPolicy(Long.MAX_VALUE, 10, Duration.ofDays(1));

    @TempDir Path folder;

    private ThreeMembersInProcess group;

    @BeforeEach
    void start() {
        group = new ThreeMembersInProcess(folder, EACH_TEN);
    }

    @AfterEach
    void close() {
        group.close();
        assertThat(group.broken()).isEmpty();
    }

    @Test
    void addsMembersWhileWritesGoOn() throws Exception {
        group.start(0, List.of(group.id(0)));
        ThreeMembersInProcess.RunningMember first = group.member(0);
        assertThat(first.log().group().status()).as("before it begins").isEmpty();
        assertThat(fault(first.log().append(remove("x"))).fault())
                .isEqualTo(ThreeMembersInProcess.NOBODY);
        group.found(0);
        await().until(() -> first.status().role(), seen -> seen == RaftRole.LEADER);
        AtomicBoolean grown = new AtomicBoolean();
        CompletableFuture<List<String>> writing =
                CompletableFuture.supplyAsync(() -> writeUntil(grown), first.runtime().tasks());
        for (int i = 1; i < 3; i++) {
            group.start(i);
            assertThat(group.member(i).status().role()).isEqualTo(RaftRole.NONE);
            NodeId next = group.id(i);
            group.change(raft -> raft.change(new MembershipChange.Add(next)));
            int size = i + 1;
            await().until(() -> first.log().group().members().size(), seen -> seen == size);
            assertThat(first.log().group().members()).contains(next);
        }
        await().until(() -> first.recordingState().applied().size(), seen -> seen > 10);
        grown.set(true);
        List<String> written = writing.get(1, TimeUnit.MINUTES);
        for (ThreeMembersInProcess.RunningMember member : group.running()) {
            insist(member.log()::barrier);
            assertThat(member.recordingState().applied()).isEqualTo(written);
            await().untilAsserted(() -> assertThat(member.log().group().members()).hasSize(3));
        }
        assertThat(group.member(2).status().role())
                .as("it has a vote, and may have been elected on a busy machine")
                .isNotIn(RaftRole.NONE, RaftRole.LEARNER);
        group.kill(0);
        answer(group.member(group.leader()).log().append(remove("after")));
    }

    @Test
    void transfersLeadershipToTheChosenMember() throws Exception {
        group = ThreeMembersInProcess.steady(folder, EACH_TEN);
        int from = group.leader();
        int to = (from + 1) % 3;
        RaftLog leader = group.member(from).log();
        await().until(() -> leader.group().members().size(), seen -> seen == 3);

        answer(leader.transferLeadership(group.id(to)));

        await().until(() -> group.member(to).status().role(), seen -> seen == RaftRole.LEADER);
        assertThat(fault(leader.transferLeadership(group.id(to))).getMessage())
                .contains(
                        "leadership was not transferred: the node that was asked is no longer the"
                                + " leader");
    }

    /** Cut off as soon as its vote counts, before it knows of any member. */
    @Test
    void electsALeaderAfterASecondMemberFellSilentWhileItWasAdded() throws Exception {
        group.start(0, List.of(group.id(0)));
        group.found(0);
        ThreeMembersInProcess.RunningMember first = group.member(0);
        await().until(() -> first.status().role(), seen -> seen == RaftRole.LEADER);
        group.start(1);
        CompletableFuture<Void> added = CompletableFuture.completedFuture(null);
        while (first.log().group().members().size() == 1) {
            if (added.isDone()) { // on a busy machine an attempt may time out
                added =
                        first.log()
                                .group()
                                .change(new MembershipChange.Add(group.id(1)))
                                .toCompletableFuture();
            }
            Thread.onSpinWait();
        }
        group.hub().isolate(group.id(1));
        await().until(() -> first.status().role(), seen -> seen == RaftRole.CANDIDATE);
        group.hub().heal();
        answer(group.member(group.leader()).log().append(remove("after")));
        assertThat(first.log().group().members()).containsExactly(group.id(0), group.id(1));
    }

    /** Without empty entries, the library may never notice that the node has caught up. */
    @Test
    void appendsEmptyEntriesWhileANodeCatchesUp() throws Exception {
        group = new ThreeMembersInProcess(folder, NO_SNAPSHOTS);
        group.start(0, List.of(group.id(0)));
        group.found(0);
        group.start(1);
        List<Runnable> answers =
                group.hub().holdAnswers(group.id(1), group.id(0), "AppendEntriesRequest");
        await().until(() -> group.member(0).status().role(), seen -> seen == RaftRole.LEADER);
        RaftLog leader = group.member(0).log();
        answer(leader.append(remove("before")));
        insist(leader::barrier);
        long lastWrite = leader.lastAppliedIndex();

        await().until(
                        () -> {
                            var _ = leader.group().change(new MembershipChange.Add(group.id(1)));
                            return leader.lastAppliedIndex() > lastWrite + 1;
                        });

        group.hub().heal();
        answers.forEach(Runnable::run);
        group.change(raft -> raft.change(new MembershipChange.Add(group.id(1))));
        insist(group.member(1).log()::barrier);
        assertThat(group.member(1).recordingState().applied()).containsExactly("before");
    }

    private List<String> writeUntil(AtomicBoolean end) {
        List<String> written = new ArrayList<>();
        while (!end.get()) {
            String next = "n" + written.size();
            group.member(0).log().append(remove(next)).toCompletableFuture().join();
            written.add(next);
        }
        return written;
    }

    @Test
    void sendsASnapshotToAMemberThatIsFarBehind() throws Exception {
        group = ThreeMembersInProcess.started(folder, EACH_TEN);
        int away = group.follower();
        answer(group.member(away).log().append(remove("first")));
        group.kill(away);
        ThreeMembersInProcess.RunningMember leader = group.member(group.leader());
        for (int i = 0; i < 300; i++) {
            answer(leader.log().append(remove("n" + i)));
            if (i % 100 == 99) {
                // On a busy machine, the automatic snapshots may come too late to shorten the log.
                await().ignoreExceptions().untilAsserted(() -> answer(leader.log().takeSnapshot()));
            }
        }
        group.start(away);
        ThreeMembersInProcess.RunningMember back = group.member(away);
        await().untilAsserted(
                        () ->
                                assertThat(back.recordingState().applied())
                                        .isEqualTo(leader.recordingState().applied()));
        assertThat(back.recordingState().restored()).as("lines from a snapshot").isGreaterThan(100);
        await().until(() -> back.log().refusal(), seen -> seen.isEmpty());
        answer(back.log().append(remove("after")));
        assertThat(back.recordingState().applied()).endsWith("n299", "after");
        await().until(() -> back.leader(), seen -> seen.isPresent());
        assertThat(back.status().role()).isNotIn(RaftRole.NONE, RaftRole.LEARNER);

        answer(back.log().takeSnapshot());
        File snapshots = folder.resolve("node" + away + "/snapshots").toFile();
        await("the received snapshot is deleted")
                .untilAsserted(() -> assertThat(snapshots.list()).hasSize(1));
    }

    /** The library forgets the transfer, and without help sends only heartbeats from then on. */
    @Test
    void catchesUpWhenTheRefusalOfAProbeArrivesDuringASnapshot() throws Exception {
        group = new ThreeMembersInProcess(folder, EACH_TEN, Duration.ofSeconds(30));
        group.addMembers();
        RaftLog leader = group.member(1).log();
        RecordingState behind = group.member(2).recordingState();
        group.hub().cut(group.id(0), group.id(2));
        answer(leader.append(remove("missed")));
        List<Runnable> appends =
                group.hub().holdAnswers(group.id(2), group.id(1), "AppendEntriesRequest");
        List<Runnable> transfers =
                group.hub().holdAnswers(group.id(2), group.id(1), "InstallSnapshotRequest");
        answer(group.member(0).log().transferLeadership(group.id(1)));
        // Only a periodic heartbeat starts the transfer, and the first is due after 200 ms. A read
        // barrier can send an identical request earlier, so two answers may not be enough.
        await("answers to the probe and to a periodic heartbeat")
                .during(Duration.ofSeconds(1))
                .until(() -> appends.size(), seen -> seen >= 2);

        for (int i = 0; i < 2; i++) { // the second snapshot cuts the log
            answer(leader.append(remove("n" + i)));
            answer(leader.takeSnapshot());
        }
        // The first answer refuses the probe. Hold it until a refused heartbeat has started the
        // snapshot transfer.
        appends.stream().skip(1).forEach(Runnable::run);
        await().until(() -> behind.restored(), seen -> seen > 0);
        appends.getFirst().run();
        group.hub().heal();
        appends.forEach(Runnable::run);
        transfers.forEach(Runnable::run);

        answer(leader.append(remove("after")));
        await().until(() -> behind.applied(), seen -> seen.contains("after"));

        // Otherwise the leader would wait an election timeout for a successor when it is closed.
        group.change(raft -> raft.change(new MembershipChange.Remove(group.id(0))));
        group.change(raft -> raft.change(new MembershipChange.Remove(group.id(2))));
    }

    /** Making a small disk takes the right to mount; without it the test is skipped. */
    @Test
    void resendsASnapshotWhenTheFullDiskHasSpace() throws Exception {
        group = ThreeMembersInProcess.started(folder, EACH_TEN);
        int away = group.follower();
        group.kill(away);
        ThreeMembersInProcess.RunningMember leader = group.member(group.leader());
        for (int i = 0; i < 100; i++) {
            answer(leader.log().append(remove("n" + i + "x".repeat(1000))));
        }
        String snapshots = folder.resolve("node" + away + "/snapshots").toString();
        assumeThat(run("mount", "-t", "tmpfs", "-o", "size=64k", "tmpfs", snapshots))
                .as("the right to mount a file system")
                .isZero();
        Logger logger = (Logger) LoggerFactory.getLogger("dev.pharos.raft");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try {
            group.start(away);
            ThreeMembersInProcess.RunningMember back = group.member(away);
            await().until(() -> countFailed(lines), seen -> seen > 1);
            assertThat(Path.of(snapshots, "temp")).as("it takes no room").doesNotExist();
            await().until(
                            () ->
                                    back.log()
                                            .refusal()
                                            .filter(
                                                    fault ->
                                                            fault.message()
                                                                    .contains("is catching up")),
                            seen -> seen.isPresent());
            assertThat(back.recordingState().applied()).isEmpty();
            assertThat(run("mount", "-o", "remount,size=4m", snapshots)).isZero();
            await().untilAsserted(
                            () ->
                                    assertThat(back.recordingState().applied())
                                            .isEqualTo(leader.recordingState().applied()));
            assertThat(back.recordingState().restored()).isPositive();
            await().until(() -> back.log().refusal(), seen -> seen.isEmpty());
            answer(back.log().append(remove("after")));
            group.kill(away);
        } finally {
            logger.detachAppender(lines);
            assertThat(run("umount", snapshots)).isZero();
        }
    }

    private static long countFailed(ListAppender<ILoggingEvent> lines) {
        synchronized (lines) { // as the appender does when it adds a line
            return lines.list.stream()
                    .filter(line -> line.getMessage().startsWith("could not receive a snapshot"))
                    .count();
        }
    }

    private static int run(String... words) throws Exception {
        return new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    @Test
    void formsAMajorityWithoutARemovedMember() throws Exception {
        group = ThreeMembersInProcess.steady(folder, EACH_TEN);
        int leader = group.leader();
        int out = group.follower();
        group.change(raft -> raft.change(new MembershipChange.Remove(group.id(out))));
        await().until(() -> group.member(leader).log().group().members().size(), seen -> seen == 2);
        assertThat(group.member(leader).log().group().members()).doesNotContain(group.id(out));
        group.kill(out);
        answer(group.member(leader).log().append(remove("two")));
        group.start(out);
        group.change(raft -> raft.change(new MembershipChange.Add(group.id(out))));
        await().until(() -> group.member(out).status().role(), seen -> seen == RaftRole.FOLLOWER);
    }

    @Test
    void refusesChangesOnFollowersAndOfUnreachableNodes() throws Exception {
        group = ThreeMembersInProcess.steady(folder, EACH_TEN);
        ThreeMembersInProcess.RunningMember leader = group.member(group.leader());
        ThreeMembersInProcess.RunningMember follower = group.member(group.follower());
        NodeId nobody = new NodeId("nobody");
        assertThat(fault(follower.log().group().change(new MembershipChange.Add(nobody))))
                .hasMessageContaining("node nobody was not added: this node is not the leader");
        assertThat(fault(leader.log().group().change(new MembershipChange.Add(nobody))))
                .hasMessageContaining("was not added");
        assertThat(leader.log().group().members()).hasSize(3);
        answer(leader.log().append(remove("goes on")));
    }

    @Test
    void transfersLeadershipOnACleanStop() throws Exception {
        group = ThreeMembersInProcess.steady(folder, EACH_TEN);
        int leader = group.leader();
        int other = group.follower();
        long term = group.member(leader).term();
        CompletionStage<ConfigOutcome> last = group.member(leader).log().append(remove("last"));
        group.stop(leader);
        answer(last);
        int next = group.leader();
        answer(group.member(other).log().append(remove("next")));
        insist(group.member(next).log()::barrier);
        assertThat(group.member(next).recordingState().applied()).containsExactly("last", "next");
        assertThat(group.member(next).term()).isGreaterThan(term);
    }

    private static FaultException fault(CompletionStage<?> reply) throws Exception {
        try {
            Object outcome = answer(reply);
            throw new AssertionError("an answer where a fault is expected: " + outcome);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof FaultException refused) {
                return refused;
            }
            throw e;
        }
    }
}
