package dev.pharos.server.cluster.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import dev.pharos.server.cluster.raft.member.RaftMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PreVoteTieBreakTest {
    private long nowMillis;
    private final PreVoteTieBreak a = new PreVoteTieBreak(() -> nowMillis);
    private final PreVoteTieBreak b = new PreVoteTieBreak(() -> nowMillis);

    @ParameterizedTest
    @CsvSource({"5, 5, false", "6, 5, true", "5, 6, false"})
    void grantsOneOfTwoPreVotesThatCross(long indexOfA, long indexOfB, boolean winsA) {
        assertThat(a.tryStand(preVote("a", indexOfA))).isTrue();
        assertThat(b.tryStand(preVote("b", indexOfB))).isTrue();

        assertThat(b.tryYield(preVote("a", indexOfA))).isEqualTo(winsA);
        assertThat(a.tryYield(preVote("b", indexOfB))).isEqualTo(!winsA);
    }

    @Test
    void doesNotStandForAMomentAfterAGrant() {
        assertThat(b.tryYield(preVote("a", 5))).isTrue();
        assertThat(b.tryStand(preVote("b", 5))).isFalse();

        nowMillis += PreVoteTieBreak.WINDOW_MILLIS;
        assertThat(b.tryStand(preVote("b", 5))).isTrue();
    }

    @Test
    void holdsNobodyBackForAPreVoteThatWasRefused() {
        assertThat(b.tryYield(preVote("a", 5))).isTrue();
        b.stopYielding();
        assertThat(b.tryStand(preVote("b", 5))).isTrue();

        b.stopStanding();
        assertThat(b.tryYield(preVote("a", 5))).isTrue();
    }

    private static RequestVoteRequest preVote(String id, long lastIndex) {
        RaftMember.prepareLibrary();
        return RequestVoteRequest.newBuilder()
                .setServerId(id)
                .setLastLogTerm(1)
                .setLastLogIndex(lastIndex)
                .buildPartial();
    }
}
