package dev.pharos.core.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.FaultException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/**
 * Content of a configuration with its type and checksum.
 *
 * @param text text as published, or cipher text when {@code encryptedKey} is set
 * @param md5 md5 of the text in UTF-8, in lower-case hex; clients compare it
 * @param type text, json, xml, yaml, html, properties, toml or unset
 * @param encryptedKey encrypted data key of cipher text; empty for plain text
 * @param bytes memory taken
 * @param isReadable false for an encrypted content that this node cannot decrypt; never stored
 */
public record ConfigContent(
        String text, String md5, String type, String encryptedKey, long bytes, boolean isReadable) {
    /** Md5 that clients send for a configuration that they do not have. */
    public static final String NO_MD5 = "";

    /** All types that Nacos knows. */
    public static final List<String> TYPES =
            List.of("properties", "xml", "json", "text", "html", "yaml", "toml", "unset");

    private static final String DEFAULT_TYPE = "text";

    /** Content whose memory size is computed. */
    public ConfigContent(String text, String md5, String type, String encryptedKey) {
        this(
                text,
                md5,
                type,
                encryptedKey,
                MemorySize.NODE + MemorySize.of(text) + MemorySize.of(encryptedKey),
                true);
    }

    /** Returns the text. Fails: {@code Unavailable}, thrown, so that no reader gets cipher text. */
    @Override
    public String text() {
        return requireReadable().text;
    }

    /** Returns this content. Fails: as {@link #text}. */
    public ConfigContent requireReadable() {
        if (!isReadable) {
            throw FaultException.unavailable(
                    text,
                    "add a missing key to the file that pharos.encryption.key-file names;"
                            + " publish over a damaged text with curl or a client");
        }
        return this;
    }

    /** Returns the content with another text. */
    public ConfigContent withText(String other) {
        return new ConfigContent(other, md5(other), type, encryptedKey);
    }

    /** Returns the content as a node has it that cannot decrypt it. */
    public ConfigContent unreadable(String cause) {
        return new ConfigContent(cause, md5, type, encryptedKey, bytes, false);
    }

    /**
     * Content whose md5 is computed; unknown types become {@code text}.
     *
     * <p>Source: golden 20-config-v1-basic/pub-type-*.
     */
    public static ConfigContent of(String text, String type, String encryptedKey) {
        return new ConfigContent(
                text, md5(text), TYPES.contains(type) ? type : DEFAULT_TYPE, encryptedKey);
    }

    static String md5(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("MD5").digest(text.getBytes(UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has MD5", e);
        }
    }
}
