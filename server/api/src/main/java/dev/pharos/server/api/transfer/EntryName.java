package dev.pharos.server.api.transfer;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a configuration in an archive, in the form {@code group/dataId}.
 *
 * <p>Characters that would allow path traversal are percent-encoded. Decoding is unambiguous,
 * because configuration names cannot contain a percent sign.
 */
record EntryName(String group, String dataId) {
    private static final String DOTS = "\\.+";
    private static final Pattern UNSAFE = Pattern.compile("[%/\\\\\\x00-\\x1F]");

    /** Parses {@code group/dataId}. Returns empty if the name does not have exactly two parts. */
    static Optional<EntryName> parse(String name) {
        int slash = name.indexOf('/');
        boolean hasTwoParts =
                slash > 0 && slash == name.lastIndexOf('/') && slash < name.length() - 1;
        if (!hasTwoParts) {
            return Optional.empty();
        }
        return Optional.of(
                new EntryName(decode(name.substring(0, slash)), decode(name.substring(slash + 1))));
    }

    @Override
    public String toString() {
        return encode(group) + "/" + encode(dataId);
    }

    private static String encode(String part) {
        return part.matches(DOTS)
                ? part.replace(".", "%2E")
                : UNSAFE.matcher(part)
                        .replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0)));
    }

    private static String decode(String part) {
        return Pattern.compile("%([0-9A-F]{2})")
                .matcher(part)
                .replaceAll(
                        found ->
                                Matcher.quoteReplacement(
                                        String.valueOf(
                                                (char) Integer.parseInt(found.group(1), 16))));
    }
}
