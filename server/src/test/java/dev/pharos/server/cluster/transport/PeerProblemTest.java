package dev.pharos.server.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PeerProblemTest {
    @Test
    void translatesARefusalWithItsValues() {
        assertThat(
                        chinese(
                                "this node speaks version 2 of the protocol between nodes, not"
                                        + " version 1"))
                .isEqualTo("对方的节点间协议版本为 2，而本节点为 1");
        assertThat(chinese("the secret is not that of an older release")).isEqualTo("密钥不同");
        assertThat(chinese("PING was sent out of turn"))
                .isEqualTo("原始错误信息：“PING was sent out of turn”");
    }

    private static String chinese(String refusal) {
        return PeerProblem.ofRefusal(refusal).phrase().chinese();
    }
}
