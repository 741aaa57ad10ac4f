package dev.pharos.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Configured key that signs tokens. Its text form hides it. */
public record TokenKey(String base64) {
    /**
     * Beginnings of keys from Nacos' sample files and documentation: whoever knows them could make
     * tokens of any user. Source: Nacos up to 2.2.0, and later samples.
     */
    private static final List<String> PUBLISHED =
            List.of("SecretKey0123", "ThisIsMyCustomSecretKey");

    /** Returns the key of a setting; empty if it is not Base64 of enough bytes. */
    public static Optional<TokenKey> of(String text) {
        return decoded(text)
                .filter(bytes -> bytes.length >= TokenSigner.KEY_MIN)
                .map(_ -> new TokenKey(text));
    }

    /** Returns whether everybody can know this key. */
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
