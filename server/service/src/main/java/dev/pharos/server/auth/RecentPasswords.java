package dev.pharos.server.auth;

import dev.pharos.server.files.Hmac;
import java.security.MessageDigest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches verified passwords, so that checking them again takes only a microsecond. The npm client
 * sends its password with each request, and bcrypt is deliberately slow.
 *
 * <p>The cache holds one password for each user, as an HMAC with a random key that is private to
 * this process. The class is thread-safe and never blocks.
 */
public final class RecentPasswords {
    private static final int KEY_BYTES = 32;

    private final byte[] key = Secrets.randomBytes(KEY_BYTES);
    private final Map<String, Remembered> passwords = new ConcurrentHashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // these records are never compared with equals
    private record Remembered(String hash, byte[] code) {}

    /**
     * Caches the verified password of a user.
     *
     * @param hash the stored hash of the password. The cache entry is valid only as long as the
     *     user has this hash.
     */
    public void remember(String user, String hash, String password) {
        passwords.put(user, new Remembered(hash, Hmac.sha256(key, password)));
    }

    public boolean isKnown(String user, String hash, String password) {
        Remembered known = passwords.get(user);
        return known != null
                && known.hash().equals(hash)
                && MessageDigest.isEqual(known.code(), Hmac.sha256(key, password));
    }
}
