package dev.pharos.server.cluster.transport;

import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import java.util.function.Consumer;

/**
 * Frame of a connection between nodes: a kind, and for messages also a topic and the number of the
 * call.
 */
final class PeerFrame {
    /** Version of the frames and of their contents; both ends must have the same. */
    static final int VERSION = 3;

    /** Size of kind, topic and number of the call. */
    static final int HEAD_BYTES = 2 + Long.BYTES;

    enum Kind {
        /** First frame of the connecting node: its handshake and a nonce. */
        HELLO(1),
        /** Answer of the accepting node: the same, and a proof that it knows the secret. */
        WELCOME(2),
        /** Proof of the connecting node that it knows the secret. */
        PROOF(3),
        /** The connecting node may send messages from now on. */
        ACCEPT(4),
        /** The connection is refused, for the reason in this frame. */
        REFUSE(5),
        PING(6),
        PONG(7),
        /** Message without an answer. */
        MESSAGE(8),
        /** Message whose answer is an {@code ANSWER} or a {@code FAILURE}. */
        REQUEST(9),
        ANSWER(10),
        FAILURE(11);

        /** Number on the wire, which is never reused. */
        final int number;

        Kind(int number) {
            this.number = number;
        }
    }

    private static final byte[] NOTHING = {};

    final Kind kind;
    final int topic;
    final long call;
    final byte[] body;

    PeerFrame(Kind kind, int topic, long call, byte[] body) {
        this.kind = kind;
        this.topic = topic;
        this.call = call;
        this.body = body;
    }

    static PeerFrame of(Kind kind) {
        return new PeerFrame(kind, 0, 0, NOTHING);
    }

    static PeerFrame of(Kind kind, Consumer<ByteWriter> fields) {
        ByteWriter out = new ByteWriter();
        fields.accept(out);
        return new PeerFrame(kind, 0, 0, out.toBytes());
    }

    /** Returns the answer to this frame. */
    PeerFrame answered(Kind answer, byte[] content) {
        return new PeerFrame(answer, topic, call, content);
    }

    ByteReader fields() {
        return new ByteReader(body);
    }
}
