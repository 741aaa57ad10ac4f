package dev.pharos.server.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * An HTTP response. The server adds the headers {@code Content-Length} and {@code Connection}. For
 * a {@code HEAD} request, the server sends the length of the body but not the body.
 *
 * <p>Create responses with the static methods, which check the status and the content type.
 *
 * @param contentType the content type, or an empty string if the response has none
 * @param body the bytes of the body, which must not be changed
 * @param isShared whether the bytes are already kept elsewhere, so that the response needs no extra
 *     memory
 * @param chunks the source of the body, if the body is streamed
 * @param headers all headers except {@code Content-Type}, {@code Content-Length} and {@code
 *     Connection}
 */
@SuppressWarnings("ArrayRecordComponent") // Responses are never compared.
public record HttpResponse(
        int status,
        String contentType,
        byte[] body,
        boolean isShared,
        Optional<ChunkSource> chunks,
        List<Header> headers) {
    private static final byte[] NOTHING = {};

    /**
     * A response header. Control characters are replaced by spaces, so that a value cannot inject
     * another header.
     */
    public record Header(String name, String value) {
        public Header {
            name = printable(name);
            value = printable(value);
        }

        private static String printable(String text) {
            for (int i = 0; i < text.length(); i++) {
                if (Character.isISOControl(text.charAt(i))) {
                    return text.replaceAll("\\p{Cc}", " ");
                }
            }
            return text;
        }
    }

    /**
     * Supplies a response body of unknown length.
     *
     * <p>An HTTP/1.1 client gets the body in the chunked transfer coding, so it notices a truncated
     * body. An HTTP/1.0 client sees only that the connection closes. So also use a body format in
     * which the client can detect a truncated body.
     */
    public interface ChunkSource {
        /**
         * Returns the next piece of the body. An empty piece marks the end.
         *
         * <p>This method runs on the event loop of the connection, so it must not block. It is
         * called again only after the previous stage has completed.
         */
        CompletionStage<byte[]> next();

        /**
         * Returns how many bytes of memory this source of a streamed body uses until {@link
         * #release} is called.
         */
        default int memoryBytes() {
            return 0;
        }

        /**
         * Frees the resources of the streamed body. This is called when the body has ended or the
         * client has disconnected.
         */
        void release();
    }

    /**
     * Creates a response.
     *
     * @param contentType the content type, or an empty string to omit that header
     * @param body the body, which is not copied and must not be changed afterwards
     */
    public static HttpResponse of(int status, String contentType, byte[] body) {
        if (status < 200 || status > 599) {
            throw new IllegalArgumentException("status: " + status + " (expected: 200..599)");
        }
        String type = Header.printable(contentType);
        return new HttpResponse(status, type, body, false, Optional.empty(), List.of());
    }

    /** Creates a response of plain text in UTF-8. */
    public static HttpResponse text(int status, String text) {
        return of(status, "text/plain;charset=UTF-8", text.getBytes(UTF_8));
    }

    /** Creates a JSON response. The array is not copied. */
    public static HttpResponse json(int status, byte[] json) {
        return of(status, "application/json", json);
    }

    /** Creates a JSON response from a string. */
    public static HttpResponse json(int status, String json) {
        return json(status, json.getBytes(UTF_8));
    }

    /** Creates a response whose body is sent piece by piece. */
    public static HttpResponse of(String contentType, ChunkSource chunks) {
        return new HttpResponse(200, contentType, NOTHING, false, Optional.of(chunks), List.of());
    }

    /** Creates a response without a body and without a content type. */
    public static HttpResponse empty(int status) {
        return of(status, "", NOTHING);
    }

    /** Returns a copy with another body. */
    public HttpResponse withBody(byte[] other) {
        return new HttpResponse(status, contentType, other, false, Optional.empty(), headers);
    }

    /** Returns a copy with one more header line. */
    public HttpResponse withHeader(String name, String value) {
        List<Header> more = new ArrayList<>(headers.size() + 1);
        more.addAll(headers);
        more.add(new Header(name, value));
        return new HttpResponse(status, contentType, body, isShared, chunks, List.copyOf(more));
    }

    /** Returns a copy with another content type. An empty type omits the header. */
    public HttpResponse withContentType(String type) {
        return new HttpResponse(status, Header.printable(type), body, isShared, chunks, headers);
    }

    /**
     * Returns a copy of this response whose body does not count towards the memory limit for unread
     * responses. Use this when the body is already in memory elsewhere, such as in a cache.
     */
    public HttpResponse ofSharedBody() {
        return new HttpResponse(status, contentType, body, true, chunks, headers);
    }
}
