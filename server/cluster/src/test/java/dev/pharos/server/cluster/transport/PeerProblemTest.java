package dev.pharos.server.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Phrase;
import org.junit.jupiter.api.Test;

final class PeerProblemTest {
    @Test
    void translatesARefusalWithItsValues() {
        Phrase sent =
                new Phrase(
                                "this node speaks version {theirs} of the protocol between nodes,"
                                        + " not version {ours}")
                        .with("theirs", 2)
                        .with("ours", 1);
        assertThat(
                        PeerProblem.ofRefusal(sent.english(), Phrase.decode(sent.encode()))
                                .phrase()
                                .chinese())
                .isEqualTo("对方的节点间协议版本为 2，而本节点为 1");
    }

    @Test
    void namesTheKindOfARefusalFromAnOlderRelease() {
        assertThat(chinese("the secret is not that of an older release")).isEqualTo("密钥不同");
        assertThat(chinese("PING was sent out of turn"))
                .isEqualTo("原始错误信息：“PING was sent out of turn”");
    }

    private static String chinese(String refusal) {
        return PeerProblem.ofRefusal(refusal, Phrase.EMPTY).phrase().chinese();
    }
}
