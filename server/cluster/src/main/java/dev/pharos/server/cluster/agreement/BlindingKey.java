package dev.pharos.server.cluster.agreement;

import dev.pharos.server.files.Sha256;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPublicKeySpec;
import java.util.HexFormat;
import javax.crypto.KeyAgreement;

/**
 * A random key that lets two members compare a secret without revealing it. Each key is used for
 * one comparison.
 *
 * <p>Each member maps its secret to a point of Curve25519, and multiplies the point by its own key.
 * This is called blinding. After the other member has applied its key too, the two points are equal
 * if and only if the secrets are equal.
 *
 * <p>Unlike a hash, a blinded point cannot be tested against guessed secrets without the key. The
 * method is the Diffie-Hellman private equality test, with X25519 from RFC 7748.
 */
final class BlindingKey {
    private static final String ALGORITHM = "X25519";
    private static final BigInteger PRIME =
            BigInteger.TWO.pow(255).subtract(BigInteger.valueOf(19));
    private static final BigInteger CURVE_A = BigInteger.valueOf(486_662);
    private static final int HEX = 16;
    private static final int DIGITS_MAX = 64;

    private final PrivateKey key;

    BlindingKey() {
        try {
            key = KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair().getPrivate();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support " + ALGORITHM, e);
        }
    }

    /**
     * Maps a secret to a curve point, multiplies the point by this key, and returns the result in
     * hex.
     */
    String blind(String secret) {
        return multiply(pointOf(secret));
    }

    /**
     * Blinds a point that another member has already blinded with its own key. Throws {@code
     * IllegalArgumentException} if {@code point} is not valid.
     */
    String blindAgain(String point) {
        if (point.length() > DIGITS_MAX) {
            throw new IllegalArgumentException(
                    "a blinded secret must not have more than " + DIGITS_MAX + " digits");
        }
        return multiply(new BigInteger(point, HEX));
    }

    private String multiply(BigInteger point) {
        try {
            KeyAgreement agreement = KeyAgreement.getInstance(ALGORITHM);
            agreement.init(key);
            agreement.doPhase(
                    KeyFactory.getInstance(ALGORITHM)
                            .generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, point)),
                    true);
            byte[] littleEndian = agreement.generateSecret();
            byte[] bigEndian = new byte[littleEndian.length];
            for (int i = 0; i < littleEndian.length; i++) {
                bigEndian[i] = littleEndian[littleEndian.length - 1 - i];
            }
            return HexFormat.of().formatHex(bigEndian);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "the blinded secret is not a valid curve point: " + e.getMessage(), e);
        }
    }

    /**
     * Maps a secret to a point of Curve25519. The secret is hashed with an increasing counter until
     * the hash is a point of that curve.
     *
     * <p>About half of all hashes lie on a different curve, called the twist. Using such a hash
     * would leak one bit about the secret, because blinding does not hide which curve a point is
     * on.
     */
    private static BigInteger pointOf(String secret) {
        for (int attempt = 0; ; attempt++) {
            BigInteger u = new BigInteger(1, Sha256.of(attempt + ":" + secret)).mod(PRIME);
            BigInteger square = u.pow(3).add(CURVE_A.multiply(u.pow(2))).add(u);
            if (square.modPow(PRIME.shiftRight(1), PRIME).equals(BigInteger.ONE)) {
                return u;
            }
        }
    }
}
