package dev.pharos.server.cluster.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.files.Hmac;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The secret that the nodes of a cluster share. Each side of a connection proves that it knows the
 * secret without sending it. To do so, it signs the handshakes of both sides together with a random
 * number from each side. The two sides produce different signatures, so an attacker cannot simply
 * send a received signature back.
 *
 * <p>While the operator changes the secret, a node also accepts the previous secret.
 */
final class ClusterSecret {
    private static final int NONCE_BYTES = 16;

    private final SecureRandom random = new SecureRandom();

    /** The accepted secrets, beginning with the current secret. An empty text means no secret. */
    private volatile List<String> secrets;

    ClusterSecret(Optional<String> secret, Optional<String> previous) {
        this.secrets = Stream.concat(Stream.of(secret.orElse("")), previous.stream()).toList();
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
        secrets = Stream.concat(Stream.of(known), secrets.stream().skip(1)).toList();
    }

    /** Returns whether this node has any secret. */
    boolean isSet() {
        return secrets.stream().anyMatch(secret -> !secret.isEmpty());
    }

    /** Returns the proofs of the accepting side, one for each secret. */
    List<String> welcomeProofs(Transcript transcript) {
        return secrets.reversed().stream()
                .map(secret -> proof(secret, PeerFrame.Kind.WELCOME, transcript))
                .toList();
    }

    /**
     * Returns the proof of the connecting side, made with the first secret that the accepting side
     * has proved too. The result is empty if the two sides share no secret.
     */
    Optional<String> answer(List<String> welcomeProofs, Transcript transcript) {
        return secrets.stream()
                .filter(
                        secret ->
                                welcomeProofs.stream()
                                        .anyMatch(
                                                one ->
                                                        proves(
                                                                one,
                                                                secret,
                                                                PeerFrame.Kind.WELCOME,
                                                                transcript)))
                .findFirst()
                .map(secret -> proof(secret, PeerFrame.Kind.PROOF, transcript));
    }

    /** Returns whether the proof of the connecting side fits one of the accepted secrets. */
    boolean accepts(String proof, Transcript transcript) {
        return secrets.stream()
                .anyMatch(secret -> proves(proof, secret, PeerFrame.Kind.PROOF, transcript));
    }

    private static boolean proves(
            String proof, String secret, PeerFrame.Kind by, Transcript transcript) {
        return MessageDigest.isEqual(
                proof.getBytes(UTF_8), proof(secret, by, transcript).getBytes(UTF_8));
    }

    /** Returns the signature of one side in hex, or an empty text if the secret is empty. */
    private static String proof(String secret, PeerFrame.Kind by, Transcript transcript) {
        if (secret.isEmpty()) {
            return "";
        }
        ByteWriter signed = new ByteWriter();
        signed.text(by.name());
        signed.text(transcript.dialling());
        Handshake.FORMAT.write(signed, transcript.dialler());
        signed.text(transcript.answering());
        Handshake.FORMAT.write(signed, transcript.answerer());
        return HexFormat.of().formatHex(Hmac.sha256(secret.getBytes(UTF_8), signed.toBytes()));
    }
}
