package dev.pharos.server.service.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.files.Hmac;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A key that encrypts contents with AES-256-GCM. A stored text consists of {@code
 * pharos-aes-gcm:ID:}, followed by the nonce, the cipher text and the tag in Base64.
 *
 * <p>The nonce is an HMAC of the configuration's name and text. So the same version always gives
 * the same cipher text, and two stored copies of it can be compared by md5. The class is
 * thread-safe.
 */
final class ContentKey {
    static final int BYTES = 32;

    private static final String PREFIX = ConfigContent.ENCRYPTED;
    private static final int ID_BYTES = 4;
    private static final int HEADER_LENGTH = PREFIX.length() + 2 * ID_BYTES + 1;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final String id;
    private final SecretKeySpec forTexts;
    private final byte[] forNonces;

    ContentKey(byte[] secret) {
        this.id = HexFormat.of().formatHex(Hmac.sha256(secret, "id"), 0, ID_BYTES);
        this.forTexts = new SecretKeySpec(Hmac.sha256(secret, "text"), "AES");
        this.forNonces = Hmac.sha256(secret, "nonce");
    }

    /**
     * Returns the id of the key that decrypts a stored text, or empty if the text is not encrypted.
     */
    static Optional<String> idOf(String stored) {
        return stored.startsWith(PREFIX) && stored.startsWith(":", HEADER_LENGTH - 1)
                ? Optional.of(stored.substring(PREFIX.length(), HEADER_LENGTH - 1))
                : Optional.empty();
    }

    String id() {
        return id;
    }

    String encrypt(ConfigKey name, String text) {
        byte[] nonce = Arrays.copyOf(Hmac.sha256(forNonces, name + "\0" + text), NONCE_BYTES);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(text.getBytes(UTF_8));
            byte[] whole =
                    ByteBuffer.allocate(NONCE_BYTES + encrypted.length)
                            .put(nonce)
                            .put(encrypted)
                            .array();
            return PREFIX + id + ":" + Base64.getEncoder().encodeToString(whole);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime cannot encrypt with AES-GCM", e);
        }
    }

    /** Returns the decrypted text, or empty if the stored text is damaged. */
    Optional<String> decrypt(String stored) {
        try {
            byte[] whole = Base64.getDecoder().decode(stored.substring(HEADER_LENGTH).strip());
            if (whole.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
                return Optional.empty();
            }
            Cipher cipher = cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(whole, NONCE_BYTES));
            return Optional.of(
                    new String(
                            cipher.doFinal(whole, NONCE_BYTES, whole.length - NONCE_BYTES), UTF_8));
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private Cipher cipher(int mode, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, forTexts, new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }
}
