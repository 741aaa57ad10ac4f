package dev.pharos.server.api.http;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Streams a body from the thread that writes it to the connection that sends it. The body is passed
 * in pieces, and only two pieces are in memory at a time.
 */
public final class WrittenBody extends OutputStream implements HttpResponse.ChunkSource {
    private static final int PIECE_BYTES = 64 << 10;

    private static final byte[] END = {};

    /** Writes a body. May block. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private final byte[] piece = new byte[PIECE_BYTES];
    private int filled;

    /**
     * The connection's requests for the next piece of the body. Each request is a future, which the
     * writing thread completes with the piece.
     *
     * <p>There is only one request at a time. The queue has a second slot so that {@link #release}
     * can add a dummy future to wake the writing thread.
     */
    private final BlockingQueue<CompletableFuture<byte[]>> requestedChunks =
            new ArrayBlockingQueue<>(2);

    private volatile boolean isReleased;

    private WrittenBody() {}

    /**
     * Starts to write the body of a response on another thread. That thread blocks while the client
     * reads too slowly, and gets an exception if the client disconnects.
     *
     * @param tasks the executor on which the content is written
     */
    public static WrittenBody start(HttpCall call, Executor tasks, Content content) {
        WrittenBody body = new WrittenBody();
        call.onDisconnect(body::release);
        tasks.execute(() -> body.write(content));
        return body;
    }

    @Override
    public CompletionStage<byte[]> next() {
        CompletableFuture<byte[]> next = new CompletableFuture<>();
        requestedChunks.add(next);
        return next;
    }

    /**
     * Returns the estimated memory use: two pieces of the body, and the size of a third piece for
     * the writer's own buffers.
     */
    @Override
    public int memoryBytes() {
        return 3 * PIECE_BYTES;
    }

    @Override
    public void release() {
        isReleased = true;
        var _ = requestedChunks.offer(new CompletableFuture<>());
    }

    private void write(Content content) {
        try {
            content.writeTo(this);
            flush();
            wanted().complete(END);
        } catch (IOException | RuntimeException failure) {
            if (!isReleased) {
                failNext(failure);
            }
        }
    }

    private void failNext(Exception failure) {
        try {
            wanted().completeExceptionally(failure);
        } catch (IOException _) { // The client has disconnected, so nobody waits for the failure.
        }
    }

    @Override
    public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int count = Math.min(length - done, PIECE_BYTES - filled);
            System.arraycopy(bytes, offset + done, piece, filled, count);
            filled += count;
            done += count;
            if (filled == PIECE_BYTES) {
                flush();
            }
        }
    }

    /**
     * Waits until the connection asks for the next piece of the body, and then passes the buffered
     * bytes to the connection.
     */
    @Override
    public void flush() throws IOException {
        if (filled > 0) {
            wanted().complete(Arrays.copyOf(piece, filled));
            filled = 0;
        }
    }

    private CompletableFuture<byte[]> wanted() throws IOException {
        try {
            // Check before waiting: after a disconnect, nobody requests another piece, so take()
            // would block forever. The writer may still call flush() at that point, for example
            // when it closes its stream.
            requireClient();
            CompletableFuture<byte[]> next = requestedChunks.take();
            requireClient();
            return next;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the node is shutting down", e);
        }
    }

    private void requireClient() throws IOException {
        if (isReleased) {
            throw new IOException("the client has disconnected");
        }
    }
}
