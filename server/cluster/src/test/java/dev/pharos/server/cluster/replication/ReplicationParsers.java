package dev.pharos.server.cluster.replication;

import dev.pharos.core.contact.RollCall;
import dev.pharos.core.contact.Witness;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.replication.Delta;
import dev.pharos.core.replication.Digest;
import dev.pharos.core.replication.LamportTimestamp;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.core.replication.RegistrationKey;
import dev.pharos.core.replication.ReplicaState;
import dev.pharos.core.replication.ReplicatedEntry;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.CodecParsers;
import dev.pharos.server.cluster.replication.ReplicationMessages.HeardNode;
import dev.pharos.server.cluster.replication.ReplicationMessages.Piece;
import dev.pharos.server.cluster.replication.ReplicationMessages.PieceRequest;
import dev.pharos.server.cluster.replication.ReplicationMessages.Report;
import dev.pharos.server.fixtures.Parser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Parsers of the messages and files that have ephemeral instances. */
public final class ReplicationParsers {
    private static final ReplicaState STATE = EphemeralSnapshotFileTest.SOME.state();
    private static final ReplicatedEntry ENTRY = EphemeralSnapshotFileTest.ONE;
    private static final NodeIncarnation NODE = ENTRY.id().incarnation();
    private static final List<Delta> WRITES =
            List.of(
                    new Delta.Put(ENTRY),
                    new Delta.Removal(
                            ENTRY.id(),
                            ENTRY.key(),
                            ENTRY.birth(),
                            ENTRY.id(),
                            new LamportTimestamp(3, NODE.node(), 4, NODE.node())));

    private ReplicationParsers() {}

    public static List<Parser> all(Path folder) throws IOException {
        Path snapshot = folder.resolve("instances");
        new EphemeralSnapshotFile(snapshot).write(EphemeralSnapshotFileTest.SOME);
        return List.of(
                messages(),
                Parser.ofChecksummedFile(
                        "instance-snapshot",
                        snapshot,
                        file -> new EphemeralSnapshotFile(file).read()),
                journal(folder.toAbsolutePath()));
    }

    private static Parser messages() {
        List<Function<ByteReader, ?>> readers =
                List.of(
                        ReplicationFields.WRITES::read,
                        in -> ReplicationMessages.renewals(in, 0),
                        RollCalls.CALL::read,
                        RollCalls.witnesses(0, 0)::read,
                        ReplicationMessages.REPORT::read,
                        ReplicationMessages.PIECE_REQUEST::read,
                        ReplicationMessages.PIECE::read,
                        in -> ReplicationMessages.command(in, 0),
                        in -> ReplicationMessages.command(in, 0));
        VersionVector versions = STATE.versions();
        RegistrationKey key = ENTRY.key();
        List<Instance> instances = ENTRY.value().registration().instances();
        List<Consumer<ByteWriter>> writers =
                List.of(
                        out -> ReplicationFields.WRITES.write(out, WRITES),
                        out ->
                                ReplicationMessages.renewals(
                                        out,
                                        List.of(new Renew(key.service(), key.client(), "a", 0))),
                        out ->
                                RollCalls.CALL.write(
                                        out, new RollCall(List.of(key.service()), List.of("a"))),
                        out ->
                                RollCalls.witnesses(0, 0)
                                        .write(
                                                out,
                                                List.of(
                                                        new Witness(
                                                                key.client(), "a", 1, 2, true))),
                        out ->
                                ReplicationMessages.REPORT.write(
                                        out,
                                        new Report(
                                                NODE,
                                                true,
                                                new Digest(versions, 5),
                                                6,
                                                List.of(new HeardNode(NODE, 7)))),
                        out ->
                                ReplicationMessages.PIECE_REQUEST.write(
                                        out, new PieceRequest(versions, 1, 2)),
                        out ->
                                ReplicationMessages.PIECE.write(
                                        out,
                                        new Piece(
                                                1,
                                                Optional.of(2),
                                                versions,
                                                List.of(ENTRY),
                                                List.of(ENTRY.id()),
                                                3)),
                        out ->
                                ReplicationMessages.register(
                                        out,
                                        new Register(
                                                key.service(), key.client(), instances, true, 0)),
                        out ->
                                ReplicationMessages.deregister(
                                        out,
                                        new Deregister(
                                                key.service(),
                                                key.client(),
                                                List.of(instances.getFirst().address()),
                                                0)));
        return CodecParsers.ofFields("replication-message", readers, writers);
    }

    private static Parser journal(Path folder) throws IOException {
        Path snapshot = folder.resolve("journal");
        try (EphemeralJournal journal = new EphemeralJournal(snapshot)) {
            journal.append(WRITES);
            journal.append(WRITES.reversed());
        }
        return Parser.ofChecksummedFile(
                "instance-journal",
                folder.resolve("journal.writes-1"),
                _ -> {
                    try (EphemeralJournal journal = new EphemeralJournal(snapshot)) {
                        var _ = journal.read();
                    }
                });
    }
}
