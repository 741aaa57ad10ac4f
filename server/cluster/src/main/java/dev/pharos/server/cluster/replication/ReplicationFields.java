package dev.pharos.server.cluster.replication;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.contact.ClientInfo;
import dev.pharos.core.memory.SharedTexts;
import dev.pharos.core.memory.SharedValues;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.state.NamingState.Registrations.Registration;
import dev.pharos.core.replication.Delta;
import dev.pharos.core.replication.Digest;
import dev.pharos.core.replication.LamportTimestamp;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.core.replication.RegistrationKey;
import dev.pharos.core.replication.ReplicatedEntry;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.core.replication.VersionVector.SeenRange;
import dev.pharos.core.replication.WriteId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.codec.NamingFields;
import java.util.List;

/**
 * Binary format of the replicated registrations of ephemeral instances, used between nodes and in
 * snapshots.
 */
final class ReplicationFields {
    private static final int PUT = 1;
    private static final int REMOVAL = 2;

    /** The flags of an entry. Only nodes with {@link FeatureLevel#CLIENT_INFO} read the second. */
    private static final int GONE = 1;

    private static final int HAS_INFO = 2;
    private static final SharedValues<ClientInfo> INFOS = new SharedValues<>();

    /**
     * Deduplicates {@link NodeIncarnation} objects to save memory. Each registration refers to
     * three such objects, but only a few different values exist: one for each start of a node.
     */
    private static final SharedValues<NodeIncarnation> INCARNATIONS = new SharedValues<>();

    static final Format<NodeIncarnation> INCARNATION =
            Format.of(ReplicationFields::incarnation, ReplicationFields::incarnation);
    static final Format<ReplicatedEntry> ENTRY =
            Format.of(ReplicationFields::entry, ReplicationFields::entry);
    static final Format<List<Delta>> WRITES =
            Format.of(
                    (out, all) -> out.each(all, ReplicationFields::delta),
                    in -> in.each(ReplicationFields::delta));
    static final Format<VersionVector> VERSIONS =
            Format.list(ReplicationFields::seenRange)
                    .convert(VersionVector::of, VersionVector::seenRanges);
    static final Format<Digest> DIGEST =
            io -> new Digest(io.field(Digest::versions, VERSIONS), io.int64(Digest::hash));

    private ReplicationFields() {}

    static void incarnation(ByteWriter out, NodeIncarnation incarnation) {
        out.text(incarnation.node().value());
        out.int64(incarnation.boot());
    }

    static NodeIncarnation incarnation(ByteReader in) {
        return INCARNATIONS.share(new NodeIncarnation(new NodeId(in.word()), in.int64()));
    }

    static void writeId(ByteWriter out, WriteId id) {
        incarnation(out, id.incarnation());
        out.int64(id.seq());
    }

    static WriteId writeId(ByteReader in) {
        return new WriteId(incarnation(in), in.int64());
    }

    static void key(ByteWriter out, RegistrationKey key) {
        NamingFields.name(out, key.service());
        out.text(key.client().value());
    }

    static RegistrationKey key(ByteReader in) {
        return new RegistrationKey(
                NamingFields.name(in), new ClientId(SharedTexts.share(in.text())));
    }

    static void entry(ByteWriter out, ReplicatedEntry entry) {
        key(out, entry.key());
        writeId(out, entry.birth());
        writeId(out, entry.id());
        out.int64(entry.count());
        Registration registration = entry.value().registration();
        out.flag(registration.sendsHeartbeats());
        out.each(registration.instances(), NamingFields::instance);
        out.int64(registration.order());
        incarnation(out, entry.value().home());
        boolean hasInfo = !registration.info().equals(ClientInfo.UNKNOWN);
        out.int8((entry.value().gone() ? GONE : 0) | (hasInfo ? HAS_INFO : 0));
        if (hasInfo) {
            out.text(registration.info().kind().name());
            out.text(registration.info().path());
        }
    }

    static ReplicatedEntry entry(ByteReader in) {
        RegistrationKey key = key(in);
        WriteId birth = writeId(in);
        WriteId id = writeId(in);
        long count = in.int64();
        boolean sendsHeartbeats = in.flag();
        List<Instance> instances = in.each(NamingFields::instance);
        long order = in.int64();
        NodeIncarnation home = incarnation(in);
        int flags = in.int8();
        if (flags > (GONE | HAS_INFO)) {
            throw in.broken("a registration with the unknown flags " + flags);
        }
        ClientInfo info =
                (flags & HAS_INFO) == 0
                        ? ClientInfo.UNKNOWN
                        : INFOS.share(
                                new ClientInfo(
                                        in.constant(ClientInfo.Kind.class),
                                        SharedTexts.share(in.text())));
        var registration = new Registration(key.client(), sendsHeartbeats, instances, order, info);
        return new ReplicatedEntry(
                key,
                birth,
                id,
                count,
                new ReplicatedEntry.Value(registration, home, (flags & GONE) != 0));
    }

    /** Returns the form of an entry that a node with this feature level can read. */
    static ReplicatedEntry forLevel(ReplicatedEntry entry, int level) {
        if (level >= FeatureLevel.CLIENT_INFO.number()) {
            return entry;
        }
        Registration full = entry.value().registration();
        var plain =
                new Registration(
                        full.client(), full.sendsHeartbeats(), full.instances(), full.order());
        var value = new ReplicatedEntry.Value(plain, entry.value().home(), entry.value().gone());
        return new ReplicatedEntry(entry.key(), entry.birth(), entry.id(), entry.count(), value);
    }

    static Delta forLevel(Delta write, int level) {
        return write instanceof Delta.Put(var entry)
                ? new Delta.Put(forLevel(entry, level))
                : write;
    }

    private static void stamp(ByteWriter out, LamportTimestamp timestamp) {
        out.int64(timestamp.order());
        out.text(timestamp.registrar().value());
        out.int64(timestamp.count());
        out.text(timestamp.writer().value());
    }

    private static LamportTimestamp stamp(ByteReader in) {
        return new LamportTimestamp(
                in.int64(), new NodeId(in.word()), in.int64(), new NodeId(in.word()));
    }

    static void delta(ByteWriter out, Delta delta) {
        switch (delta) {
            case Delta.Put(ReplicatedEntry entry) -> {
                out.int8(PUT);
                entry(out, entry);
            }
            case Delta.Removal removal -> {
                out.int8(REMOVAL);
                writeId(out, removal.id());
                key(out, removal.key());
                writeId(out, removal.birth());
                writeId(out, removal.removed());
                stamp(out, removal.timestamp());
            }
        }
    }

    static Delta delta(ByteReader in) {
        int kind = in.int8();
        return switch (kind) {
            case PUT -> new Delta.Put(entry(in));
            case REMOVAL ->
                    new Delta.Removal(writeId(in), key(in), writeId(in), writeId(in), stamp(in));
            default -> throw in.broken("a write of the unknown kind " + kind);
        };
    }

    private static SeenRange seenRange(Fields<SeenRange> io) {
        return new SeenRange(
                io.field(SeenRange::incarnation, INCARNATION),
                io.int64(SeenRange::upTo),
                io.list(SeenRange::beyond, Formats.INT64));
    }
}
