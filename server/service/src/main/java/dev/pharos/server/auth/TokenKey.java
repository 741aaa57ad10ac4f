package dev.pharos.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** The configured key that signs tokens. {@link #toString} does not reveal the key. */
public record TokenKey(String base64) {
    /**
     * The prefixes of signing keys that are publicly known. They come from the default settings of
     * Nacos up to 2.2.0, and from sample settings of later versions. Anybody could use such a key
     * to forge a token for any user.
     */
    private static final List<String> PUBLISHED =
            List.of("SecretKey0123", "ThisIsMyCustomSecretKey");

    /**
     * Parses the value of the setting. Returns empty if it is not valid Base64 or the key is too
     * short.
     */
    public static Optional<TokenKey> of(String text) {
        return decoded(text)
                .filter(bytes -> bytes.length >= TokenSigner.KEY_MIN)
                .map(_ -> new TokenKey(text));
    }

    /** Returns whether this key is publicly known. */
    public static boolean isPublished(String text) {
        String decoded = decoded(text).map(bytes -> new String(bytes, UTF_8)).orElse("");
        return PUBLISHED.stream()
                .anyMatch(begin -> text.startsWith(begin) || decoded.startsWith(begin));
    }

    private static Optional<byte[]> decoded(String text) {
        try {
            return Optional.of(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return "key";
    }
}
