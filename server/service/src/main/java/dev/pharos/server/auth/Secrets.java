package dev.pharos.server.auth;

import dev.pharos.server.files.Sha256;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * Generates and hashes random secrets. They cannot be guessed, so they need no slow password hash.
 */
public final class Secrets {
    private static final int BYTES = 24;

    private Secrets() {}

    /** Returns 48 random hexadecimal digits. */
    public static String random() {
        return HexFormat.of().formatHex(randomBytes(BYTES));
    }

    public static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }

    /** Returns a text of random characters from an alphabet. */
    public static String randomText(String alphabet, int length) {
        StringBuilder text = new StringBuilder();
        new SecureRandom()
                .ints(length, 0, alphabet.length())
                .forEach(index -> text.append(alphabet.charAt(index)));
        return text.toString();
    }

    /** Returns the SHA-256 hash of a text in hexadecimal. */
    public static String hash(String text) {
        return HexFormat.of().formatHex(Sha256.of(text));
    }
}
