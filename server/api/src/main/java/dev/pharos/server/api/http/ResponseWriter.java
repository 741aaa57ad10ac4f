package dev.pharos.server.api.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.api.http.HttpResponse.ChunkSource;
import dev.pharos.server.api.http.HttpResponse.Header;
import dev.pharos.server.api.net.LargeWrites;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Writes responses to one socket.
 *
 * <p>A body is written in slices. The next slice is written only when the socket has accepted the
 * previous slice. So at most one slice is buffered for a client that stops reading.
 */
final class ResponseWriter {
    private static final byte[] NOTHING = {};
    private static final byte[] LINE_END = {'\r', '\n'};
    private static final int SLICE_BYTES = 64 << 10;

    private static final int HEAD_BYTES = 384;
    private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(US_ASCII);

    /** Says what happens to the connection after a response. */
    enum ConnectionPersistence {
        KEEP_OPEN,
        /**
         * The connection stays open, and the response has the keep-alive header that HTTP/1.0
         * needs.
         */
        KEEP_OPEN_WITH_HEADER,
        CLOSE,
        /**
         * The connection closes after a body in the chunked transfer coding. The last chunk lets
         * the client tell a complete body from a broken connection.
         */
        CHUNKED_THEN_CLOSE
    }

    private final Channel channel;
    private final LargeWrites writes;
    private final Runnable continuation;
    private byte[] body = NOTHING;
    private int sent;
    private @Nullable ChunkSource chunks;
    private boolean isChunked;
    private boolean awaitsChunk;
    private boolean awaitsTurn;

    /**
     * Creates a writer.
     *
     * @param continuation the task that calls {@link #writeMore} again. The writer runs it on the
     *     event loop of the channel when writing can continue.
     */
    ResponseWriter(Channel channel, LargeWrites writes, Runnable continuation) {
        this.channel = channel;
        this.writes = writes;
        this.continuation = continuation;
    }

    void writeContinue() {
        write(Unpooled.wrappedBuffer(CONTINUE));
    }

    /** Writes the headers and the first slice of the body. {@link #writeMore} writes the rest. */
    void begin(HttpResponse response, ConnectionPersistence persistence, boolean withoutBody) {
        byte[] whole = response.body();
        boolean bare = withoutBody || response.status() == 204 || response.status() == 304;
        int first = bare ? 0 : Math.min(whole.length, SLICE_BYTES);
        byte[] head = head(response, persistence);
        chunks = response.chunks().orElse(null);
        isChunked = persistence == ConnectionPersistence.CHUNKED_THEN_CLOSE;
        if (bare) {
            close();
        }
        body = bare ? NOTHING : whole;
        sent = first;
        write(
                channel.alloc()
                        .directBuffer(head.length + first)
                        .writeBytes(head)
                        .writeBytes(whole, 0, first));
    }

    /**
     * Encodes the status line and the headers. Building a string is faster than many small writes
     * to a pooled buffer.
     */
    private static byte[] head(HttpResponse response, ConnectionPersistence persistence) {
        StringBuilder head =
                new StringBuilder(HEAD_BYTES).append("HTTP/1.1 ").append(response.status());
        head.append(' ').append(HttpResponseStatus.valueOf(response.status()).reasonPhrase());
        if (!response.contentType().isEmpty()) {
            head.append("\r\nContent-Type: ").append(response.contentType());
        }
        for (Header header : response.headers()) {
            head.append("\r\n").append(header.name()).append(": ").append(header.value());
        }
        if (response.status() != 204 && response.chunks().isEmpty()) {
            head.append("\r\nContent-Length: ").append(response.body().length);
        }
        head.append(
                switch (persistence) {
                    case KEEP_OPEN -> "\r\n\r\n";
                    case KEEP_OPEN_WITH_HEADER -> "\r\nConnection: keep-alive\r\n\r\n";
                    case CLOSE -> "\r\nConnection: close\r\n\r\n";
                    case CHUNKED_THEN_CLOSE ->
                            "\r\nTransfer-Encoding: chunked\r\nConnection: close\r\n\r\n";
                });
        return head.toString().getBytes(UTF_8);
    }

    /**
     * Writes as much of the response as the socket accepts.
     *
     * @return whether the whole response is written and the socket has room for more
     */
    boolean writeMore() {
        boolean hasWritten = false;
        while (!awaitsTurn && hasRoom()) {
            if (sent == body.length) {
                body = NOTHING;
                sent = 0;
                requestChunk();
                return chunks == null;
            }
            if (hasWritten) {
                // Pauses before the next slice of the body, so that the event loop can serve other
                // connections.
                awaitsTurn = true;
                writes.add(channel.eventLoop(), SLICE_BYTES, this::takeTurn);
                return false;
            }
            int next = Math.min(SLICE_BYTES, body.length - sent);
            hasWritten = true;
            ByteBuf slice = Unpooled.wrappedBuffer(body, sent, next);
            sent += next;
            write(slice);
        }
        return false;
    }

    private void takeTurn() {
        awaitsTurn = false;
        continuation.run();
    }

    /**
     * Releases the source of a streamed body. Call this when the body has ended or the connection
     * has closed.
     */
    void close() {
        if (chunks != null) {
            chunks.release();
            chunks = null;
        }
    }

    private void requestChunk() {
        if (chunks != null && !awaitsChunk) {
            // If this flush fails because the connection has closed, close() runs and sets "chunks"
            // to null. So the field must be checked again afterwards.
            channel.flush();
            if (chunks == null) {
                return;
            }
            awaitsChunk = true;
            var _ =
                    chunks.next()
                            .whenComplete(
                                    (piece, failure) ->
                                            channel.eventLoop()
                                                    .execute(() -> arrived(piece, failure)));
        }
    }

    private void arrived(byte @Nullable [] piece, @Nullable Throwable failure) {
        awaitsChunk = false;
        if (failure != null || piece == null) {
            var _ = channel.close();
            return;
        }
        if (piece.length == 0) {
            close();
        }
        body = isChunked ? asChunk(piece) : piece;
        continuation.run();
    }

    /** Adds the size line and the final line break. An empty piece becomes the last chunk. */
    private static byte[] asChunk(byte[] piece) {
        byte[] size = (Integer.toHexString(piece.length) + "\r\n").getBytes(US_ASCII);
        return ByteBuffer.allocate(size.length + piece.length + LINE_END.length)
                .put(size)
                .put(piece)
                .put(LINE_END)
                .array();
    }

    private boolean hasRoom() {
        if (!channel.isWritable()) {
            channel.flush();
        }
        return channel.isWritable();
    }

    private void write(ByteBuf bytes) {
        var _ = channel.write(bytes, channel.voidPromise());
    }
}
