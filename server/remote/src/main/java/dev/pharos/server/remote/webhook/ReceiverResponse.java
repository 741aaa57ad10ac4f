package dev.pharos.server.remote.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The HTTP response from the receiver of a webhook, with the status and the beginning of the body.
 *
 * <p>At most {@value #BYTES_MAX} bytes of the body are read. The same limit applies to each header
 * line.
 *
 * @param retryAfter the value of the header Retry-After, or zero if it is not a number of seconds
 */
record ReceiverResponse(int status, String body, Duration retryAfter) {
    private static final int BYTES_MAX = 16_384;
    private static final Duration RETRY_AFTER_MAX = Duration.ofHours(1);
    private static final Pattern RETRY_AFTER = Pattern.compile("retry-after:\\s*+(\\d{1,18})");

    /**
     * Returns whether the receiver has accepted (2xx) or refused (4xx) this particular message.
     * Returns false for a timeout (408), a rate limit (429) or a server error, which could happen
     * to any message.
     */
    boolean isVerdict() {
        return status / 100 == 2 || (status / 100 == 4 && status != 408 && status != 429);
    }

    /**
     * Reads an HTTP response. If reading fails, the message of the {@code IOException} contains no
     * text from the response.
     */
    static ReceiverResponse read(InputStream in) throws IOException {
        while (true) {
            String first = line(in);
            if (!first.matches("(?s)HTTP/1\\.\\d [1-5]\\d\\d( .*)?")) {
                throw new PhrasedException(new Phrase("the answer is not HTTP"));
            }
            int status = Integer.parseInt(first.substring(9, 12));
            int length = status == 204 ? 0 : BYTES_MAX;
            boolean isChunked = false;
            long retrySeconds = 0;
            for (String line = line(in); !line.isEmpty(); line = line(in)) {
                String header = line.toLowerCase(Locale.ROOT);
                if (header.startsWith("content-length:")) {
                    length = Math.min(length, size(header.substring(header.indexOf(':') + 1), 10));
                }
                Matcher retry = RETRY_AFTER.matcher(header);
                if (retry.matches()) {
                    retrySeconds =
                            Math.min(Long.parseLong(retry.group(1)), RETRY_AFTER_MAX.toSeconds());
                }
                isChunked |= header.startsWith("transfer-encoding:") && header.contains("chunked");
            }
            if (status >= 200) {
                return new ReceiverResponse(
                        status,
                        new String(isChunked ? chunks(in) : in.readNBytes(length), UTF_8),
                        Duration.ofSeconds(retrySeconds));
            }
        }
    }

    private static byte[] chunks(InputStream in) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        while (true) {
            int size = size(line(in).split(";", 2)[0], 16);
            body.write(in.readNBytes(Math.min(size, BYTES_MAX - body.size())));
            if (size == 0 || body.size() == BYTES_MAX) {
                return body.toByteArray();
            }
            line(in);
        }
    }

    private static int size(String digits, int radix) throws IOException {
        try {
            return Math.clamp(Long.parseLong(digits.strip(), radix), 0, BYTES_MAX);
        } catch (NumberFormatException _) {
            throw new PhrasedException(new Phrase("the answer has an invalid length"));
        }
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new PhrasedException(
                        new Phrase("the connection was closed before the answer was complete"));
            }
            if (line.length() == BYTES_MAX) {
                throw new PhrasedException(new Phrase("the answer has a line that is too long"));
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }
}
