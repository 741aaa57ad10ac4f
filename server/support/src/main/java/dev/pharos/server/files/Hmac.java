package dev.pharos.server.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes message authentication codes. Texts are encoded as UTF-8. */
public final class Hmac {
    private Hmac() {}

    public static byte[] sha256(byte[] key, String text) {
        return sha256(key, text.getBytes(UTF_8));
    }

    public static byte[] sha256(byte[] key, byte[] message) {
        return of(new SecretKeySpec(key, "HmacSHA256"), message);
    }

    /** Returns the HMAC of a message, using the key's algorithm. */
    public static byte[] of(SecretKeySpec key, byte[] message) {
        try {
            Mac mac = Mac.getInstance(key.getAlgorithm());
            mac.init(key);
            return mac.doFinal(message);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(
                    "this Java runtime does not support " + key.getAlgorithm(), e);
        }
    }
}
