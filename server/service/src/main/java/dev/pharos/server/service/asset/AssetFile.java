package dev.pharos.server.service.asset;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.text.TextEncoding;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * A file of a version, in the form in which a configuration stores it.
 *
 * <p>In Nacos, only the name of a file says whether its content is Base64. Pharos follows the name
 * where it can, and otherwise puts a prefix before the Base64 text. So any bytes come back
 * unchanged.
 *
 * @param path the path below the folder of the skill. A path that could leave this folder throws an
 *     {@code Invalid} fault.
 * @param stored the content of the configuration
 */
public record AssetFile(String path, String stored) {
    private static final String PREFIX = "pharos-base64:";

    /** A text of this length fits into a gRPC message, whatever its characters are. */
    private static final int PLAIN_MAX = 1 << 20;

    /** Common names of files that every release of Nacos stores as text. */
    private static final Pattern TEXT_NAME =
            Pattern.compile(
                    "(?i).*\\.(md|txt|json|ya?ml|toml|xml|html|css|js|ts|py|sh|java|go|sql)");

    /** PostgreSQL cannot store a zero byte, and JSON needs six bytes for a control character. */
    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x08\\x0b\\x0e-\\x1f]");

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]*+={0,2}");

    /** The Java client refuses two dots anywhere in a path. A colon can name a drive on Windows. */
    private static final Pattern UNSAFE = Pattern.compile("\\.\\.|[\\\\:\\p{Cc}]|(^|/)\\.?(/|$)");

    public AssetFile {
        requireInside(path);
    }

    /** Returns the path. Throws an {@code Invalid} fault if the path could leave its folder. */
    public static String requireInside(String path) {
        if (UNSAFE.matcher(path).find()) {
            throw FaultException.invalid(
                    new Phrase("path of a file"),
                    path,
                    new Phrase(
                            "a path inside the skill, without '..', ':' and control characters"));
        }
        return path;
    }

    /** Encodes a file. A blank text needs the prefix, because a configuration cannot be blank. */
    public static AssetFile of(String path, byte[] bytes) {
        String base64 = Base64.getEncoder().encodeToString(bytes);
        if (!TEXT_NAME.matcher(path).matches() && bytes.length > 0) {
            return new AssetFile(path, base64);
        }
        return new AssetFile(
                path,
                TextEncoding.utf8(bytes)
                        .filter(
                                text ->
                                        !text.isBlank()
                                                && !CONTROL.matcher(text).find()
                                                && !text.startsWith(PREFIX))
                        .orElse(PREFIX + base64));
    }

    /**
     * Returns the file in a form that three-byte columns can store, and that does not grow in JSON.
     */
    AssetFile portable() {
        boolean isDifficult =
                stored.length() > PLAIN_MAX
                        || stored.codePoints().anyMatch(Character::isSupplementaryCodePoint);
        return isDifficult && TEXT_NAME.matcher(path).matches()
                ? new AssetFile(path, PREFIX + Base64.getEncoder().encodeToString(bytes()))
                : this;
    }

    /** Decodes the file. A content that is not valid Base64 is text, as in older Nacos. */
    public byte[] bytes() {
        boolean hasPrefix = stored.startsWith(PREFIX);
        String encoded = hasPrefix ? stored.substring(PREFIX.length()) : stored;
        boolean isBase64 =
                (hasPrefix || !TEXT_NAME.matcher(path).matches())
                        && encoded.length() % 4 == 0
                        && BASE64.matcher(encoded).matches();
        return isBase64 ? Base64.getDecoder().decode(encoded) : stored.getBytes(UTF_8);
    }
}
