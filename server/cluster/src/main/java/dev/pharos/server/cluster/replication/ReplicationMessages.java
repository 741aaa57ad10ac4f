package dev.pharos.server.cluster.replication;

import dev.pharos.core.contact.ClientInfo;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.replication.Delta;
import dev.pharos.core.replication.Digest;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.core.replication.RegistrationKey;
import dev.pharos.core.replication.ReplicatedEntry;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.core.replication.WriteId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.codec.NamingFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Binary format of the messages with the topic {@code REPLICATION}. The first byte of a message is
 * its kind.
 */
final class ReplicationMessages {
    private static final int REGISTER = 1;
    private static final int DEREGISTER = 2;

    static final Format<List<RegistrationKey>> KEYS =
            Format.of(
                    (out, all) -> out.each(all, ReplicationFields::key),
                    in -> in.each(ReplicationFields::key));
    static final Format<Report> REPORT = ReplicationMessages::report;
    static final Format<PieceRequest> PIECE_REQUEST = ReplicationMessages::pieceRequest;
    static final Format<Piece> PIECE = ReplicationMessages::piece;

    /** The answer to a forwarded command: its writes, or empty if the command was refused. */
    static final Format<Optional<List<Delta>>> APPLIED =
            io -> io.optional(writes -> writes, ReplicationFields.WRITES);

    /** The kind of a message. Never reuse the number of a kind. */
    enum Kind {
        /**
         * A one-way message with the sender's writes in order. It also carries the sender's
         * timestamp for instance lists (Nacos' {@code lastRefTime}).
         */
        WRITES(1),
        /**
         * A one-way message that lists the registrations for which the sender has received a
         * heartbeat. The paths of the heartbeats follow the list. Nodes below feature level 7
         * ignore the paths, and send none.
         */
        RENEWALS(2),
        /**
         * A request that carries the sender's status report. The answer is the receiver's report.
         */
        REPORT(3),
        /**
         * A request for the next chunk of the receiver's state. The set of all ephemeral instances
         * can be too large for one message.
         */
        STATE_PIECE(4),
        /** A request that asks the receiver to apply a command. */
        COMMAND(5),
        /** A one-way message that lists the silent clients of the sender. */
        SILENT_CLIENTS(6),

        /** A request for the providers that are in contact. It needs feature level 7. */
        ROLL_CALL(7);

        private final int number;

        Kind(int number) {
            this.number = number;
        }

        <T> byte[] message(Format<T> format, T value) {
            return message(out -> format.write(out, value));
        }

        byte[] message(Consumer<ByteWriter> fields) {
            return ByteWriter.encode(number, fields);
        }
    }

    /**
     * The status report of a node.
     *
     * @param reaches whether the sender can reach the receiver
     * @param refMillis the sender's timestamp for instance lists (Nacos' {@code lastRefTime})
     * @param heardNodes the other nodes that the sender can reach
     */
    record Report(
            NodeIncarnation incarnation,
            boolean reaches,
            Digest digest,
            long refMillis,
            List<HeardNode> heardNodes) {
        /** Returns whether {@code other} includes all of the sender's own writes. */
        boolean isCoveredBy(Digest other) {
            return other.versions().upTo(incarnation) >= digest.versions().upTo(incarnation);
        }
    }

    /**
     * Another node that the sender of a report can reach.
     *
     * @param agoMillis the time since the sender last received a message from that node
     */
    record HeardNode(NodeIncarnation incarnation, long agoMillis) {}

    /**
     * A request for one chunk of a node's ephemeral instances.
     *
     * @param copy the id of the transfer to continue, or 0 to start a new transfer
     * @param from the position at which the requested chunk starts
     */
    record PieceRequest(VersionVector seen, long copy, int from) {}

    /**
     * One chunk of a node's ephemeral instances, which are sent in several messages. {@code
     * versions} and {@code order} describe all chunks together.
     *
     * @param next the position at which the next chunk starts, or empty if this is the last chunk
     */
    record Piece(
            long copy,
            Optional<Integer> next,
            VersionVector versions,
            List<ReplicatedEntry> entries,
            List<WriteId> known,
            long order) {
        Piece forLevel(int level) {
            return new Piece(
                    copy,
                    next,
                    versions,
                    entries.stream().map(one -> ReplicationFields.forLevel(one, level)).toList(),
                    known,
                    order);
        }
    }

    private ReplicationMessages() {}

    static Kind kind(ByteReader in) {
        int number = in.int8();
        for (Kind kind : Kind.values()) {
            if (kind.number == number) {
                return kind;
            }
        }
        throw in.broken("a message of an unknown kind");
    }

    static void register(ByteWriter out, Register register) {
        out.int8(REGISTER);
        NamingFields.name(out, register.service());
        out.text(register.client().value());
        out.each(register.instances(), NamingFields::instance);
        out.flag(register.sendsHeartbeats());
        out.text(register.info().path());
        out.text(register.info().kind().name()); // Nodes below feature level 8 ignore it.
    }

    static void deregister(ByteWriter out, Deregister deregister) {
        out.int8(DEREGISTER);
        NamingFields.name(out, deregister.service());
        out.text(deregister.client().value());
        out.each(deregister.earlierAddresses(), NamingFields::address);
    }

    static void renewals(ByteWriter out, List<Renew> all) {
        KEYS.write(
                out,
                all.stream().map(one -> new RegistrationKey(one.service(), one.client())).toList());
        all.forEach(one -> out.text(one.path()));
    }

    /** Decodes heartbeats. The receiver passes its own current time as {@code atMillis}. */
    static List<Renew> renewals(ByteReader in, long atMillis) {
        List<Renew> all = new ArrayList<>();
        for (RegistrationKey key : KEYS.read(in)) {
            all.add(
                    new Renew(
                            key.service(), key.client(), in.hasMore() ? in.text() : "", atMillis));
        }
        return all;
    }

    /**
     * Decodes a command. The message has no timestamp, so the receiver passes its own current time
     * as {@code atMillis}.
     */
    static EphemeralCommand command(ByteReader in, long atMillis) {
        int kind = in.int8();
        return switch (kind) {
            case REGISTER ->
                    new Register(
                            NamingFields.name(in),
                            new ClientId(in.text()),
                            in.each(NamingFields::instance),
                            in.flag(),
                            info(in),
                            atMillis);
            case DEREGISTER ->
                    new Deregister(
                            NamingFields.name(in),
                            new ClientId(in.text()),
                            in.each(NamingFields::address),
                            atMillis);
            default -> throw in.broken("a command of the unknown kind " + kind);
        };
    }

    /** A node below feature level 8 sends a heartbeat after the registration of an SDK. */
    private static ClientInfo info(ByteReader in) {
        String path = in.text();
        return new ClientInfo(
                in.hasMore() ? in.constant(ClientInfo.Kind.class) : ClientInfo.Kind.SCRIPT, path);
    }

    private static Report report(Fields<Report> io) {
        return new Report(
                io.field(Report::incarnation, ReplicationFields.INCARNATION),
                io.flag(Report::reaches),
                io.field(Report::digest, ReplicationFields.DIGEST),
                io.int64(Report::refMillis),
                io.list(Report::heardNodes, ReplicationMessages::heardNode));
    }

    private static HeardNode heardNode(Fields<HeardNode> io) {
        return new HeardNode(
                io.field(HeardNode::incarnation, ReplicationFields.INCARNATION),
                io.int64(HeardNode::agoMillis));
    }

    private static PieceRequest pieceRequest(Fields<PieceRequest> io) {
        return new PieceRequest(
                io.field(PieceRequest::seen, ReplicationFields.VERSIONS),
                io.int64(PieceRequest::copy),
                io.int32(PieceRequest::from));
    }

    private static Piece piece(Fields<Piece> io) {
        return new Piece(
                io.int64(Piece::copy),
                io.optional(Piece::next, Formats.INT32),
                io.field(Piece::versions, ReplicationFields.VERSIONS),
                io.list(Piece::entries, ReplicationFields.ENTRY),
                io.list(
                        Piece::known,
                        Format.of(ReplicationFields::writeId, ReplicationFields::writeId)),
                io.int64(Piece::order));
    }
}
