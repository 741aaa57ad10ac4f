package dev.pharos.core.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/**
 * The content of a configuration, with its type and checksum.
 *
 * @param text the text as it was published, which is cipher text if {@code encryptedKey} is set
 * @param md5 the md5 of the UTF-8 text in lower-case hex, which clients use to detect changes
 * @param type text, json, xml, yaml, html, properties, toml or unset
 * @param encryptedKey the encrypted data key for cipher text, or an empty string for plain text
 * @param bytes the memory that the content uses
 * @param isReadable false if the content is encrypted and this node cannot decrypt it. This flag is
 *     never stored.
 */
public record ConfigContent(
        String text, String md5, String type, String encryptedKey, long bytes, boolean isReadable) {
    /** The beginning of each text that a node has encrypted. */
    public static final String ENCRYPTED = "pharos-aes-gcm:";

    /** The md5 that clients send for a configuration that they do not have. */
    public static final String NO_MD5 = "";

    /** All content types that Nacos knows. */
    public static final List<String> TYPES =
            List.of("properties", "xml", "json", "text", "html", "yaml", "toml", "unset");

    /** The type that is stored if a publish gives no type or an unknown type. */
    public static final String DEFAULT_TYPE = "text";

    /** Creates content with {@code isReadable} set to true, and computes its memory size. */
    public ConfigContent(String text, String md5, String type, String encryptedKey) {
        this(text, md5, type, encryptedKey, bytes(MemorySize.of(text), encryptedKey), true);
    }

    /**
     * Creates content without scanning an ASCII text. {@code utf8Bytes} must be the text's length
     * in UTF-8.
     */
    public static ConfigContent withLength(
            String text, int utf8Bytes, String md5, String type, String encryptedKey) {
        long bytes = bytes(MemorySize.of(text, utf8Bytes), encryptedKey);
        return new ConfigContent(text, md5, type, encryptedKey, bytes, true);
    }

    private static long bytes(long ofText, String encryptedKey) {
        return MemorySize.NODE + ofText + MemorySize.of(encryptedKey);
    }

    /**
     * Returns the text. Throws an {@code Unavailable} fault if this node cannot decrypt the
     * content, so that no reader gets cipher text.
     */
    @Override
    public String text() {
        return requireReadable().text;
    }

    /** Returns this content. Throws an {@code Unavailable} fault if this node cannot decrypt it. */
    public ConfigContent requireReadable() {
        if (!isReadable) {
            throw FaultException.unavailable(
                    Phrase.of(text),
                    new Phrase(
                            "if a key is missing, add it to the file set in"
                                    + " pharos.encryption.key-file; if the stored text is damaged,"
                                    + " publish the content again with curl or a client"));
        }
        return this;
    }

    /** Returns a copy with the given text and its md5. */
    public ConfigContent withText(String other) {
        return new ConfigContent(other, md5(other), type, encryptedKey);
    }

    /**
     * Returns a copy for content that this node cannot decrypt. Calling {@link #text} on the copy
     * throws a fault with the given cause.
     */
    public ConfigContent unreadable(String cause) {
        return new ConfigContent(cause, md5, type, encryptedKey, bytes, false);
    }

    /**
     * Creates content from a text, and computes its md5. An unknown type becomes {@code text}, as
     * in Nacos.
     */
    public static ConfigContent of(String text, String type, String encryptedKey) {
        byte[] utf8 = text.getBytes(UTF_8);
        String known = TYPES.contains(type) ? type : DEFAULT_TYPE;
        return withLength(text, utf8.length, md5(utf8), known, encryptedKey);
    }

    static String md5(String text) {
        return md5(text.getBytes(UTF_8));
    }

    private static String md5(byte[] utf8) {
        try {
            byte[] digest = MessageDigest.getInstance("MD5").digest(utf8);
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime does not provide MD5", e);
        }
    }
}
