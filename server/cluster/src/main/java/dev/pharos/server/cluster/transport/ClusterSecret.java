package dev.pharos.server.cluster.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.files.Hmac;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The secret that the nodes of a cluster share. Each side of a connection proves that it knows the
 * secret without sending it. To do so, it signs the handshakes of both sides together with a random
 * number from each side. The two sides produce different signatures, so an attacker cannot simply
 * send a received signature back.
 */
final class ClusterSecret {
    private static final int NONCE_BYTES = 16;

    private final SecureRandom random = new SecureRandom();
    private volatile Optional<String> secret;

    ClusterSecret(Optional<String> secret) {
        this.secret = secret;
    }

    /**
     * The data that is signed to prove knowledge of the secret: the nonces and handshakes of both
     * sides of a connection, in the order in which they were sent.
     */
    record Transcript(String dialling, Handshake dialler, String answering, Handshake answerer) {}

    /** Returns an unpredictable random number, in hex. */
    String nonce() {
        byte[] bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    void replace(String known) {
        secret = Optional.of(known);
    }

    boolean isSet() {
        return secret.isPresent();
    }

    /**
     * Returns the signature with which one side of a connection proves that it knows the cluster
     * secret. The result is in hex, or is an empty string if no secret is set.
     */
    String proof(PeerFrame.Kind by, Transcript transcript) {
        Optional<String> now = secret;
        if (now.isEmpty()) {
            return "";
        }
        ByteWriter signed = new ByteWriter();
        signed.text(by.name());
        signed.text(transcript.dialling());
        Handshake.FORMAT.write(signed, transcript.dialler());
        signed.text(transcript.answering());
        Handshake.FORMAT.write(signed, transcript.answerer());
        return HexFormat.of().formatHex(Hmac.sha256(now.get().getBytes(UTF_8), signed.toBytes()));
    }

    /**
     * Returns true if the other side of the connection knows the same secret, or if neither side
     * has a secret.
     */
    boolean accepts(String proof, PeerFrame.Kind by, Transcript transcript) {
        return MessageDigest.isEqual(proof.getBytes(UTF_8), proof(by, transcript).getBytes(UTF_8));
    }
}
