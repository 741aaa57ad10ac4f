package dev.pharos.server.cluster.agreement;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPublicKeySpec;
import java.util.HexFormat;
import javax.crypto.KeyAgreement;

/**
 * A random key for one comparison of secrets between two members. Each member maps its secret to a
 * point of Curve25519, and multiplies the point by its own key. After the other member has applied
 * its key too, the two points are equal exactly if the secrets are equal.
 *
 * <p>Unlike a hash, a blinded point cannot be tested against guessed secrets without the key.
 * Source: the Diffie-Hellman form of a private equality test, with X25519 of RFC 7748.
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
            throw new IllegalStateException("every Java has " + ALGORITHM, e);
        }
    }

    /** Returns the blinded point of a secret, in hex. */
    String blind(String secret) {
        return multiply(pointOf(secret));
    }

    /**
     * Applies this key to a point that another member has blinded. Fails: {@code
     * IllegalArgumentException} if the text is no usable point.
     */
    String blindAgain(String point) {
        if (point.length() > DIGITS_MAX) {
            throw new IllegalArgumentException("a point has at most " + DIGITS_MAX + " digits");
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
            throw new IllegalArgumentException("not a usable point: " + e.getMessage(), e);
        }
    }

    /**
     * Hashes until the result is on the curve. Half of all numbers are on its twist instead, and
     * blinding would not hide which half a secret belongs to.
     */
    private static BigInteger pointOf(String secret) {
        for (int attempt = 0; ; attempt++) {
            BigInteger u = new BigInteger(1, sha256(attempt + ":" + secret)).mod(PRIME);
            BigInteger square = u.pow(3).add(CURVE_A.multiply(u.pow(2))).add(u);
            if (square.modPow(PRIME.shiftRight(1), PRIME).equals(BigInteger.ONE)) {
                return u;
            }
        }
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
