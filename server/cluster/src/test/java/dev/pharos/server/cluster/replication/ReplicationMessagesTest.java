package dev.pharos.server.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.contact.Witness;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.replication.RegistrationKey;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The messages about the contact with clients. */
final class ReplicationMessagesTest {
    private static final RegistrationKey KEY = EphemeralSnapshotFileTest.ONE.key();

    @Test
    void forwardsThePathOfAHeartbeatWhereOlderNodesIgnoreIt() {
        List<Renew> sent = List.of(new Renew(KEY.service(), KEY.client(), "10.0.0.9", 7));
        byte[] message = ByteWriter.encode(0, out -> ReplicationMessages.renewals(out, sent));

        assertThat(ReplicationMessages.renewals(body(message), 7)).isEqualTo(sent);
        assertThat(ReplicationMessages.KEYS.read(body(message))).containsExactly(KEY);
    }

    @Test
    void readsTheHeartbeatsOfOlderNodesWithoutAPath() {
        byte[] message =
                ByteWriter.encode(0, out -> ReplicationMessages.KEYS.write(out, List.of(KEY)));

        assertThat(ReplicationMessages.renewals(body(message), 7))
                .containsExactly(new Renew(KEY.service(), KEY.client(), "", 7));
    }

    @Test
    void neverLengthensTheContactOfAWitnessByASlowAnswer() {
        var sent = new Witness(KEY.client(), "10.0.0.9", 100, 900, true);
        byte[] answer = RollCalls.witnesses(1_000, 1_000).encode(List.of(sent));

        assertThat(RollCalls.witnesses(5_000, 5_300).decode(ByteBuffer.wrap(answer)))
                .containsExactly(new Witness(KEY.client(), "10.0.0.9", 4_400, 4_900, true));
    }

    private static ByteReader body(byte[] message) {
        return new ByteReader(ByteBuffer.wrap(message, 1, message.length - 1));
    }
}
