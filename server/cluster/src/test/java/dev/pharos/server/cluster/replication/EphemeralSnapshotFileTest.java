package dev.pharos.server.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.state.NamingState.Registrations.Registration;
import dev.pharos.core.replication.EphemeralSnapshot;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.core.replication.RegistrationKey;
import dev.pharos.core.replication.ReplicaState;
import dev.pharos.core.replication.ReplicatedEntry;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.core.replication.WriteId;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.ChecksummedFile;
import dev.pharos.server.cluster.codec.NamingFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EphemeralSnapshotFileTest {
    private static final ServiceName ORDERS = new ServiceName(new Namespace("ns"), "größer", "o");

    private static final NodeIncarnation HERE = new NodeIncarnation(new NodeId("n1"), 7);

    static final EphemeralSnapshot SOME =
            new EphemeralSnapshot(
                    new ReplicaState(
                            VersionVector.of(
                                    List.of(new VersionVector.SeenRange(HERE, 2, List.of(5L)))),
                            List.of(
                                    entry(ORDERS, "10.0.0.1", 1),
                                    entry(ORDERS, "10.0.0.2", 2),
                                    entry(new ServiceName(Namespace.PUBLIC, "g", "p"), "h", 5)),
                            Set.of(),
                            0),
                    1_700_000_000_000L);

    /** Two registrations that no snapshot contains. */
    static final ReplicatedEntry ONE = registered(entry(ORDERS, "10.0.1.1", 7));

    static final ReplicatedEntry OTHER = registered(entry(ORDERS, "10.0.1.2", 8));

    private static final EphemeralSnapshot NONE =
            new EphemeralSnapshot(new ReplicaState(new VersionVector(), List.of(), Set.of(), 0), 1);

    @TempDir private Path folder;

    private static ReplicatedEntry registered(ReplicatedEntry entry) {
        return new ReplicatedEntry(
                entry.key(), entry.id(), entry.id(), entry.count(), entry.value());
    }

    private static ReplicatedEntry entry(ServiceName service, String ip, int seq) {
        Instance instance =
                Instance.at(ORDERS, ip, 80)
                        .withWeight(0.5)
                        .withHealthy(false)
                        .withMetadata(Map.of("版本", "2"));
        ClientId client = ClientId.address(ip, 80, true);
        Registration registration = new Registration(client, seq % 2 == 0, List.of(instance), seq);
        return new ReplicatedEntry(
                new RegistrationKey(service, client),
                new WriteId(HERE, 1),
                new WriteId(HERE, seq),
                seq + 10,
                new ReplicatedEntry.Value(registration, HERE, seq % 2 == 1));
    }

    /** Version 1 was written by standalone nodes: its entries have no write ids, only an order. */
    @Test
    void readsVersionOne() throws IOException {
        Path path = folder.resolve("instances");
        new ChecksummedFile(
                        path,
                        new ChecksummedFile.Kind(
                                new Phrase("picture", "快照"), 0x504841524f535049L, 1))
                .write(
                        parts -> {
                            ByteWriter time = new ByteWriter();
                            time.int8(1);
                            time.int64(5);
                            parts.accept(time.toBytes());
                            ByteWriter service = new ByteWriter();
                            service.int8(2);
                            NamingFields.name(service, ORDERS);
                            service.each(
                                    List.of("old", "new"),
                                    (to, client) -> {
                                        to.text(client);
                                        to.flag(false);
                                        to.each(
                                                List.of(Instance.at(ORDERS, client, 80)),
                                                NamingFields::instance);
                                    });
                            parts.accept(service.toBytes());
                        });
        EphemeralSnapshot read = new EphemeralSnapshotFile(path).read().orElseThrow();
        assertThat(read.refMillis()).isEqualTo(5);
        assertThat(read.state().versions()).isEqualTo(new VersionVector());
        assertThat(read.state().entries())
                .extracting(entry -> entry.value().registration())
                .containsExactly(
                        new Registration(
                                new ClientId("old"),
                                false,
                                List.of(Instance.at(ORDERS, "old", 80)),
                                1),
                        new Registration(
                                new ClientId("new"),
                                false,
                                List.of(Instance.at(ORDERS, "new", 80)),
                                2));
    }

    @Test
    void readsTheLatestSnapshotOnly() throws IOException {
        EphemeralSnapshotFile file = new EphemeralSnapshotFile(folder.resolve("instances"));
        assertThat(file.read()).isEmpty();
        file.write(NONE);
        file.write(SOME);
        assertThat(file.read()).contains(SOME);
        try (var names = Files.list(folder)) {
            assertThat(names).hasSize(1);
        }
    }

    @Test
    void ignoresAnIncompleteNewFile() throws IOException {
        Path path = folder.resolve("instances");
        EphemeralSnapshotFile file = new EphemeralSnapshotFile(path);
        file.write(SOME);
        byte[] whole = Files.readAllBytes(path);
        Files.write(folder.resolve("instances.new"), Arrays.copyOf(whole, whole.length / 2));
        assertThat(file.read()).contains(SOME);
        file.write(SOME);
        assertThat(file.read()).contains(SOME);
    }

    @Test
    void refusesEveryTruncatedFile() throws IOException {
        Path path = folder.resolve("instances");
        EphemeralSnapshotFile file = new EphemeralSnapshotFile(path);
        file.write(SOME);
        byte[] whole = Files.readAllBytes(path);
        for (int length = 0; length < whole.length; length++) {
            Files.write(path, Arrays.copyOf(whole, length));
            assertThatThrownBy(file::read)
                    .as("%s bytes", length)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(path.toString());
        }
    }

    @Test
    void detectsEveryFlippedBit() throws IOException {
        Path path = folder.resolve("instances");
        EphemeralSnapshotFile file = new EphemeralSnapshotFile(path);
        file.write(SOME);
        byte[] whole = Files.readAllBytes(path);
        for (int bit = 0; bit < whole.length * 8; bit++) {
            byte[] changed = whole.clone();
            changed[bit / 8] ^= (byte) (1 << bit % 8);
            Files.write(path, changed);
            assertThatThrownBy(file::read)
                    .as("bit %s", bit)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(path.toString());
        }
    }
}
