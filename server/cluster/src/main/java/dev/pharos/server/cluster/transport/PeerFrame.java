package dev.pharos.server.cluster.transport;

import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import java.util.function.Consumer;

/**
 * A frame on a connection between nodes. Every frame has a kind. Frames that carry a message also
 * have a topic, and a call number that matches an answer to its request.
 *
 * @param isDropped whether the body was dropped on arrival, because the node had no memory for it
 */
@SuppressWarnings("ArrayRecordComponent") // Frames are never compared.
record PeerFrame(Kind kind, int topic, long call, byte[] body, boolean isDropped) {
    /**
     * The version of the protocol between nodes. Both nodes of a connection must use the same
     * version.
     */
    static final int VERSION = 3;

    /** The size of a frame's head, which holds the kind, the topic and the call number. */
    static final int HEAD_BYTES = 2 + Long.BYTES;

    enum Kind {
        /**
         * The first frame of the connecting node. It contains that node's handshake and a nonce.
         */
        HELLO(1),
        /**
         * The answer of the accepting node. It contains that node's handshake, a nonce, and a proof
         * that it knows the secret.
         */
        WELCOME(2),
        /** The connecting node's proof that it knows the secret. */
        PROOF(3),
        /** The connecting node may send messages from now on. */
        ACCEPT(4),
        /**
         * The connection is refused or ended. The frame contains the reason, and tells whether the
         * accepting node is shutting down.
         */
        REFUSE(5),
        PING(6),
        PONG(7),
        /** A message that gets no answer. */
        MESSAGE(8),
        /** A message that is answered with {@code ANSWER} or {@code FAILURE}. */
        REQUEST(9),
        ANSWER(10),
        FAILURE(11);

        /** The number that represents the kind in a frame. Never reuse a number. */
        final int number;

        Kind(int number) {
            this.number = number;
        }
    }

    private static final byte[] NOTHING = {};

    PeerFrame(Kind kind, int topic, long call, byte[] body) {
        this(kind, topic, call, body, false);
    }

    static PeerFrame of(Kind kind) {
        return new PeerFrame(kind, 0, 0, NOTHING);
    }

    static PeerFrame of(Kind kind, Consumer<ByteWriter> fields) {
        return new PeerFrame(kind, 0, 0, ByteWriter.encode(fields));
    }

    static PeerFrame dropped(Kind kind, int topic, long call) {
        return new PeerFrame(kind, topic, call, NOTHING, true);
    }

    /** Creates the answer to this frame. */
    PeerFrame answered(Kind answer, byte[] content) {
        return new PeerFrame(answer, topic, call, content);
    }

    ByteReader fields() {
        return new ByteReader(body);
    }
}
