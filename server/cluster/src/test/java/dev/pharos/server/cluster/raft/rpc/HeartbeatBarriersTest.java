package dev.pharos.server.cluster.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.log.Freshness;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader and one follower of three members, on a virtual clock. */
final class HeartbeatBarriersTest {
    private static final NodeId LEADER = new NodeId("a");
    private static final NodeId FOLLOWER = new NodeId("b");
    private static final List<NodeId> VOTERS = List.of(LEADER, FOLLOWER, new NodeId("c"));
    private static final Duration QUICK = Duration.ofMillis(1);

    private final ManualRuntime time = new ManualRuntime();
    private final HeartbeatBarriers leader = new HeartbeatBarriers(time);
    private HeartbeatBarriers follower = new HeartbeatBarriers(time);
    private final Freshness freshness = new Freshness(time);

    @BeforeEach
    void start() {
        RaftMember.prepareLibrary();
        time.pass(Duration.ofMinutes(1));
    }

    @Test
    void followerIsCurrentUntilTheHeartbeatsStop() {
        heartbeat(QUICK, 1);
        assertThat(freshness.isCurrent()).isFalse();
        heartbeat(QUICK, 1);
        assertThat(freshness.isCurrent()).isTrue();
        assertThat(follower.latest().orElseThrow().index()).isEqualTo(7);

        time.pause(Freshness.LAG_MAX);
        assertThat(freshness.isCurrent()).isFalse();
    }

    @Test
    void delayedHeartbeatsMakeNobodyCurrent() {
        heartbeat(QUICK, 1);
        for (int i = 0; i < 5; i++) {
            heartbeat(Freshness.LAG_MAX, 1);
            assertThat(freshness.wasConfirmed()).isTrue();
            assertThat(freshness.isCurrent()).isFalse();
        }
    }

    @Test
    void answersOfANewerTermConfirmNothing() {
        heartbeat(QUICK, 2);
        heartbeat(QUICK, 2);
        assertThat(leader.latest()).isEmpty();
    }

    @Test
    void needsBothMajoritiesDuringAMembershipChange() {
        heartbeat(QUICK, 1);
        leader.lead(
                LEADER,
                1,
                List.of(VOTERS, List.of(LEADER, new NodeId("c"), new NodeId("d"))),
                () -> 7);
        assertThat(leader.latest()).isEmpty();
    }

    @Test
    void restartedFollowerIgnoresTheClockOfItsEarlierProcess() {
        HeartbeatBarriers restarted = new HeartbeatBarriers(time);
        time.pass(Duration.ofSeconds(1));
        heartbeat(QUICK, 1);
        follower = restarted;
        heartbeat(QUICK, 1);
        assertThat(follower.latest()).isEmpty();
    }

    /** Sends a heartbeat of term 1 that arrives after {@code delay}. */
    private void heartbeat(Duration delay, long followerTerm) {
        leader.lead(LEADER, 1, List.of(VOTERS), () -> 7);
        var plain =
                AppendEntriesRequest.newBuilder()
                        .setGroupId("g")
                        .setServerId("a")
                        .setPeerId("b")
                        .setTerm(1)
                        .setPrevLogTerm(1)
                        .setPrevLogIndex(7)
                        .setCommittedIndex(7)
                        .build();
        long sentMillis = time.steadyMillis();
        var request = leader.withBarrier(FOLLOWER, plain);
        time.pass(delay);
        var response =
                follower.answer(
                        request,
                        AppendEntriesResponse.newBuilder()
                                .setTerm(followerTerm)
                                .setSuccess(true)
                                .build());
        follower.latest().ifPresent(one -> freshness.confirm(one.startMillis()));
        time.pass(QUICK);
        leader.answered(FOLLOWER, plain, sentMillis, response);
    }
}
