package dev.pharos.server.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.replication.Delta;
import dev.pharos.core.replication.Digest;
import dev.pharos.core.replication.LamportTimestamp;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.core.replication.ReplicatedEntry;
import dev.pharos.core.replication.WriteId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class ReplicationFieldsTest {
    @Test
    void readsWhatItWrote() {
        var state = EphemeralSnapshotFileTest.SOME.state();
        assertThat(
                        copy(
                                state.versions(),
                                ReplicationFields.VERSIONS::write,
                                ReplicationFields.VERSIONS::read))
                .isEqualTo(state.versions());
        Digest digest = new Digest(state.versions(), -5);
        assertThat(copy(digest, ReplicationFields.DIGEST::write, ReplicationFields.DIGEST::read))
                .isEqualTo(digest);
        for (ReplicatedEntry entry : state.entries()) {
            Delta put = new Delta.Put(entry);
            Delta removal =
                    new Delta.Removal(
                            new WriteId(new NodeIncarnation(new NodeId("n2"), -1), 9),
                            entry.key(),
                            entry.birth(),
                            entry.id(),
                            new LamportTimestamp(3, new NodeId("n3"), 4, new NodeId("n4")));
            assertThat(copy(put, ReplicationFields::delta, ReplicationFields::delta))
                    .isEqualTo(put);
            assertThat(copy(removal, ReplicationFields::delta, ReplicationFields::delta))
                    .isEqualTo(removal);
        }
    }

    private static <T> T copy(
            T value, BiConsumer<ByteWriter, T> write, Function<ByteReader, T> read) {
        ByteWriter out = new ByteWriter();
        write.accept(out, value);
        ByteReader in = new ByteReader(ByteBuffer.wrap(out.toBytes()));
        T copy = read.apply(in);
        in.end();
        return copy;
    }
}
