package dev.pharos.server.api.http;

import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import java.nio.charset.StandardCharsets;

/**
 * Validates the values of request headers. Netty's own check is slow for long values, such as a
 * JWT.
 */
final class HeaderValues {
    private HeaderValues() {}

    /**
     * Accepts printable ASCII in a loop without branches, and lets Netty judge all other values.
     */
    static void validate(CharSequence value) {
        int signs = 0; // becomes negative if a byte is outside the range from ' ' to '~'
        for (byte b : value.toString().getBytes(StandardCharsets.ISO_8859_1)) {
            signs |= (b - ' ') | ('~' - b);
        }
        if (signs < 0) {
            DefaultHttpHeadersFactory.headersFactory().getValueValidator().validate(value);
        }
    }
}
