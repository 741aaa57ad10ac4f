package dev.pharos.server.api.dns;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;

/**
 * Normalizes DNS labels for comparison. A normalized label has one character for each byte, with
 * ASCII letters in lower case.
 */
final class Labels {
    private Labels() {}

    /** Normalizes the bytes of a label, as RFC 4343 requires. This modifies the array. */
    static String of(byte[] bytes) {
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] >= 'A' && bytes[i] <= 'Z') {
                bytes[i] = (byte) (bytes[i] - 'A' + 'a');
            }
        }
        return new String(bytes, ISO_8859_1);
    }

    /** Normalizes a text as a single label, even if it contains dots. */
    static String of(String text) {
        return of(text.getBytes(UTF_8));
    }

    /** Joins normalized labels into a readable name. */
    static String join(List<String> labels) {
        return new String(String.join(".", labels).getBytes(ISO_8859_1), UTF_8);
    }

    /** Splits a name at its dots into normalized labels. */
    static List<String> split(String name) {
        return Arrays.asList(of(name).split("\\.", -1));
    }
}
