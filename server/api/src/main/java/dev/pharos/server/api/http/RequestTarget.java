package dev.pharos.server.api.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.pharos.core.model.Phrase;
import org.jspecify.annotations.Nullable;

/**
 * The parsed URI of an HTTP request (the "request target" of RFC 9112).
 *
 * @param uri the URI as sent, with one character for each byte
 * @param path the decoded path, or the raw path if it cannot be decoded
 * @param query the raw query without the question mark, which may be empty
 * @param error the rule that the URI violates, or an empty phrase if the URI is valid
 */
record RequestTarget(String method, String uri, String path, String query, Phrase error) {
    /** Bit sets of the ASCII characters that a URI must not contain. */
    private static final long UNFIT_LOW =
            ~0L >>> 31 | 1L << '"' | 1L << '#' | 1L << '<' | 1L << '>';

    private static final long UNFIT_HIGH =
            1L << '\\' | 1L << '^' | 1L << '`' | 1L << '{' | 1L << '|' | 1L << '}' | 1L << 0x7f;

    static RequestTarget parse(String method, String uri) {
        int start = pathStart(uri);
        int mark = uri.indexOf('?', start);
        String raw = mark < 0 ? uri.substring(start) : uri.substring(start, mark);
        String query = mark < 0 ? "" : uri.substring(mark + 1);
        Phrase complaint = error(uri, start);
        String path = complaint.isEmpty() ? decode(raw) : raw;
        if (path == null) {
            return new RequestTarget(method, uri, raw, query, new Phrase("percent-encoded UTF-8"));
        }
        if (complaint.isEmpty()) {
            complaint = ambiguity(raw, path);
        }
        return new RequestTarget(method, uri, path.isEmpty() ? "/" : path, query, complaint);
    }

    byte[] queryBytes() {
        return query.getBytes(ISO_8859_1);
    }

    /**
     * Returns the index at which the path starts. A proxy may send the scheme and the host before
     * the path.
     */
    private static int pathStart(String uri) {
        if (uri.startsWith("/") || uri.indexOf("://") < 0) {
            return 0;
        }
        int slash = uri.indexOf('/', uri.indexOf("://") + 3);
        return slash < 0 ? uri.length() : slash;
    }

    private static @Nullable String decode(String raw) {
        if (raw.indexOf('%') < 0) {
            return raw;
        }
        byte[] bytes = raw.getBytes(ISO_8859_1);
        return RequestParameters.decode(bytes, 0, bytes.length, false);
    }

    /**
     * Checks the URI against RFC 3986. Returns the violated rule, or an empty phrase if the URI is
     * valid. Nacos' web server also refuses invalid URIs.
     */
    private static Phrase error(String uri, int start) {
        for (int i = 0; i < uri.length(); i++) {
            char c = uri.charAt(i);
            if (c > 0x7f || ((c < 64 ? UNFIT_LOW : UNFIT_HIGH) >>> c & 1) != 0) {
                return new Phrase("percent-encoding (%XX) in place of {characters}")
                        .with(
                                "characters",
                                c > ' ' && c < 0x7f
                                        ? c
                                        : new Phrase(
                                                "spaces, control characters and non-ASCII"
                                                        + " characters"));
            }
        }
        boolean rooted = uri.startsWith("/", start) || start > 0 || uri.equals("*");
        return rooted ? Phrase.EMPTY : new Phrase("a slash at the beginning");
    }

    /**
     * Checks that the path has only one interpretation, and returns the violated rule or an empty
     * string. An ambiguous path such as {@code /a/../b} is refused, because it could bypass the
     * access rules of a proxy in front of this server.
     */
    private static Phrase ambiguity(String raw, String path) {
        if (raw.indexOf(';') >= 0) {
            return new Phrase("a path without semicolons");
        }
        if (path.contains("//")) {
            return new Phrase("a path without double slashes");
        }
        if (path.contains("/.") && hasDotSegment(path)) {
            return new Phrase("a path without '.' or '..' as a segment");
        }
        if (path.length() == raw.length()) {
            return Phrase.EMPTY;
        }
        if (raw.contains("%2F") || raw.contains("%2f") || path.indexOf('\\') >= 0) {
            return new Phrase("a path without encoded slashes or backslashes");
        }
        return path.chars().anyMatch(Character::isISOControl)
                ? new Phrase("a path without control characters")
                : Phrase.EMPTY;
    }

    private static boolean hasDotSegment(String path) {
        return (path + "/").contains("/./") || (path + "/").contains("/../");
    }
}
