package dev.pharos.server.service.asset;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.text.TextEncoding;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A file of a version, in the form in which a configuration stores it.
 *
 * <p>In Nacos, only the name of a file says whether its content is Base64. Pharos follows the name
 * where it can, and also records the encoding in a tag. So any bytes come back unchanged.
 *
 * @param path the path below the folder of the skill. A path that could leave this folder throws an
 *     {@code Invalid} fault.
 * @param stored the content of the configuration
 */
public record AssetFile(String path, String stored, boolean isBase64) {
    private static final String TEXT_TAG = "pharos.encoding=text";
    private static final String BASE64_TAG = "pharos.encoding=base64";

    /** Stands for an empty file, because a configuration cannot be blank. */
    private static final String EMPTY = "=";

    /** Common names of files that every release of Nacos stores as text. */
    private static final Pattern TEXT_NAME =
            Pattern.compile(
                    "(?i).*\\.(md|txt|json|ya?ml|toml|xml|html|css|js|ts|py|sh|java|go|sql)");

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

    /** Encodes the bytes of a file. PostgreSQL cannot store a zero byte in a text. */
    public static AssetFile of(String path, byte[] bytes) {
        return TextEncoding.utf8(bytes)
                .filter(
                        text ->
                                TEXT_NAME.matcher(path).matches()
                                        && !text.isBlank()
                                        && text.indexOf(0) < 0)
                .map(text -> new AssetFile(path, text, false))
                .orElseGet(
                        () ->
                                new AssetFile(
                                        path,
                                        bytes.length == 0
                                                ? EMPTY
                                                : Base64.getEncoder().encodeToString(bytes),
                                        true));
    }

    /** Reads a stored file. A content that is not valid Base64 is text, as in older Nacos. */
    static AssetFile of(String path, Configuration config) {
        String text = config.content().text();
        List<String> tags = config.metadata().tags().orElse(List.of());
        boolean isMeant =
                tags.contains(BASE64_TAG)
                        || (!tags.contains(TEXT_TAG) && !TEXT_NAME.matcher(path).matches());
        boolean isValid =
                text.equals(EMPTY) || (text.length() % 4 == 0 && BASE64.matcher(text).matches());
        return new AssetFile(path, text, isMeant && isValid);
    }

    /** Returns whether Pharos has written a stored file. */
    static boolean isTagged(Configuration config) {
        return !Collections.disjoint(
                config.metadata().tags().orElse(List.of()), List.of(TEXT_TAG, BASE64_TAG));
    }

    String tag() {
        return isBase64 ? BASE64_TAG : TEXT_TAG;
    }

    public byte[] bytes() {
        return isBase64
                ? Base64.getDecoder().decode(stored.equals(EMPTY) ? "" : stored)
                : stored.getBytes(UTF_8);
    }
}
