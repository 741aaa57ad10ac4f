package dev.pharos.server.cli.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.AllowedCharacters;
import java.net.URLDecoder;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Converts data IDs and groups to file names that are valid on Linux, macOS and Windows.
 *
 * <p>The file names use three characters that cannot occur in a data ID or group. {@code %} starts
 * an escaped character, as in {@code %3A} for a colon. {@code +} starts a number, such as {@code
 * +2}, that distinguishes names that differ only in case. {@code @} separates a shortened name from
 * the hash of the full name.
 */
final class FileNames {
    /**
     * The maximum length of a file name in bytes. Most file systems allow 255 bytes. The remaining
     * bytes are reserved for a suffix such as {@code +2}.
     */
    private static final int BYTES_MAX = 240;

    private static final int SHORTENED_CHARACTERS = 40;

    private static final Pattern DEVICE =
            Pattern.compile("(?i)(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?");

    /** Matches hidden files, and the temporary files of editors, merge tools and file managers. */
    private static final Pattern IGNORED =
            Pattern.compile(
                    "(?is)\\..*|.*~|#.*#|.*\\.(bak|orig|rej|swp|swo|tmp)"
                            + "|thumbs\\.db|desktop\\.ini|__MACOSX");

    private FileNames() {}

    static boolean isIgnored(String file) {
        return IGNORED.matcher(file).matches();
    }

    static boolean isShortened(String file) {
        return file.contains("@");
    }

    /**
     * Returns an unused file name for a data ID or group.
     *
     * @param taken the file names that are already used in the folder, normalized by {@link
     *     #folded}. This method adds the new name to the set.
     */
    static String fileOf(String name, Set<String> taken) {
        String plain = escaped(name);
        if (plain.getBytes(UTF_8).length > BYTES_MAX) {
            plain =
                    escaped(name.substring(0, Math.min(name.length(), SHORTENED_CHARACTERS)))
                                    .replaceFirst("^(.{0,60}).*", "$1")
                            + "@"
                            + ConfigContent.of(name, "", "").md5();
        }
        int dot = plain.contains(".") ? plain.lastIndexOf('.') : plain.length();
        String file = plain;
        for (int number = 2; !taken.add(folded(file)); number++) {
            file = plain.substring(0, dot) + "+" + number + plain.substring(dot);
        }
        return file;
    }

    /**
     * Converts a file name back to a data ID or group. The result may be invalid if a user has
     * named the file by hand.
     */
    static String nameOf(String file) {
        // Normalizes the name, because macOS may store an accented letter as two characters: the
        // letter and the accent.
        String composed =
                Normalizer.normalize(file, Normalizer.Form.NFC)
                        .replaceFirst("\\+\\d+(?=(\\.[^.]*)?$)", "");
        try {
            return URLDecoder.decode(composed.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException _) {
            return composed;
        }
    }

    /**
     * Normalizes the case and the Unicode form of a file name. Two names have the same result if
     * some file system treats them as the same file.
     */
    static String folded(String file) {
        return Normalizer.normalize(file, Normalizer.Form.NFKD)
                .toLowerCase(Locale.ROOT)
                .toUpperCase(Locale.ROOT);
    }

    private static String escaped(String name) {
        boolean keepsLetters =
                Normalizer.isNormalized(name, Normalizer.Form.NFC) && isWritable(name);
        boolean isSpecial = DEVICE.matcher(name).matches() || isIgnored(name);
        int last = name.length() - 1;
        int dot = name.lastIndexOf('.');
        StringBuilder file = new StringBuilder();
        for (int i = 0; i <= last; i++) {
            char c = name.charAt(i);
            boolean isSafe =
                    AllowedCharacters.LETTERS.allows(c) && c != ':' && (c < 0x80 || keepsLetters);
            boolean isMarked =
                    (i == 0 && isSpecial)
                            || (i == dot && (i == last || isIgnored("a" + name.substring(i))));
            if (isSafe && !isMarked) {
                file.append(c);
            } else {
                file.append(
                        HexFormat.of()
                                .withPrefix("%")
                                .withUpperCase()
                                .formatHex(String.valueOf(c).getBytes(UTF_8)));
            }
        }
        return file.toString();
    }

    /**
     * Returns whether this process can use the non-ASCII letters of a name in a path. That depends
     * on its locale.
     */
    private static boolean isWritable(String name) {
        try {
            Path _ = Path.of(name.replaceAll("\\p{ASCII}", "a"));
            return true;
        } catch (InvalidPathException _) {
            return false;
        }
    }
}
