package dev.pharos.server.cluster.replication;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.state.NamingState.Registrations.Registration;
import dev.pharos.core.replication.EphemeralSnapshot;
import dev.pharos.core.replication.RegistrationKey;
import dev.pharos.core.replication.ReplicaState;
import dev.pharos.core.replication.ReplicatedEntry;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.core.replication.WriteId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ChecksummedFile;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.cluster.codec.StringPool;
import dev.pharos.server.cluster.codec.SubjectCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A file with a snapshot of the ephemeral instances. It contains the timestamp for instance lists
 * (Nacos' {@code lastRefTime}), the version vector, and one part for each registration. Format
 * version 1, which only standalone nodes wrote, has one part for each service instead.
 *
 * <p>A new file replaces the old file atomically. After a crash of the process, one of the two
 * files is intact. After a crash of the machine, both may be damaged.
 */
record EphemeralSnapshotFile(Path file) {
    private static final ChecksummedFile.Kind KIND =
            new ChecksummedFile.Kind(
                    new Phrase("snapshot of instances"), 0x504841524f535049L, 2, 1); // "PHAROSPI"
    private static final int TIME = 1;
    private static final int SERVICE = 2;
    private static final int VERSIONS = 3;
    private static final int ENTRY = 4;

    void write(EphemeralSnapshot snapshot) throws IOException {
        new ChecksummedFile(file, KIND).replace(to -> write(snapshot, new SubjectCodec.Parts(to)));
    }

    private static void write(EphemeralSnapshot snapshot, SubjectCodec.Parts parts) {
        parts.add(TIME, Formats.INT64, snapshot.refMillis());
        parts.add(VERSIONS, ReplicationFields.VERSIONS, snapshot.state().versions());
        parts.addAll(ENTRY, ReplicationFields.ENTRY, snapshot.state().entries());
    }

    /**
     * Returns the snapshot, or empty if the file does not exist.
     *
     * @throws IOException if the file is invalid. Its one-line message names the problem and its
     *     position.
     */
    Optional<EphemeralSnapshot> read() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        long[] refMillis = {0};
        StringPool strings = new StringPool();
        VersionVector versions = new VersionVector();
        List<ReplicatedEntry> entries = new ArrayList<>();
        Consumer<ByteBuffer> readPart =
                part -> {
                    ByteReader in = new ByteReader(part, strings);
                    switch (in.int8()) {
                        case TIME -> refMillis[0] = in.int64();
                        case SERVICE -> entries.addAll(service(in));
                        case VERSIONS -> versions.merge(ReplicationFields.VERSIONS.read(in));
                        case ENTRY -> entries.add(ReplicationFields.entry(in));
                        default -> throw in.broken("a part of an unknown kind");
                    }
                    in.end();
                };
        new ChecksummedFile(file, KIND).read(readPart);
        ReplicaState state = new ReplicaState(versions, entries, Set.of(), 0);
        return Optional.of(new EphemeralSnapshot(state, refMillis[0]));
    }

    /**
     * Reads a part in format version 1. It contains the registrations of one service, from oldest
     * to newest.
     */
    private static List<ReplicatedEntry> service(ByteReader part) {
        ServiceName name = NamingFields.name(part);
        WriteId id = ReplicatedEntry.UNTAGGED;
        List<ReplicatedEntry> entries = new ArrayList<>();
        part.each(
                in -> {
                    ClientId client = new ClientId(in.text());
                    Registration registration =
                            new Registration(
                                    client,
                                    in.flag(),
                                    in.each(NamingFields::instance),
                                    entries.size() + 1L);
                    var value = new ReplicatedEntry.Value(registration, id.incarnation(), false);
                    RegistrationKey key = new RegistrationKey(name, client);
                    return entries.add(new ReplicatedEntry(key, id, id, 0, value));
                });
        return entries;
    }
}
