package dev.pharos.server.api.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.server.api.http.HttpResponse.ChunkSource;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.config.transfer.ConfigImportService.Progress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Sends the progress and then the result of an import as server-sent events.
 *
 * <p>The import stops when the reader disconnects. A slow reader gets only the newest event.
 *
 * <p>Thread-safe.
 */
final class ImportStream implements ChunkSource, Progress {
    private static final byte[] END = {};

    private @Nullable CompletableFuture<byte[]> wanted;
    private byte @Nullable [] unsent;
    private boolean hasResult;
    private boolean isReleased;

    @Override
    public synchronized CompletionStage<byte[]> next() {
        byte[] event = unsent;
        if (event != null) {
            unsent = null;
            return completedStage(event);
        }
        if (hasResult) {
            return completedStage(END);
        }
        CompletableFuture<byte[]> next = new CompletableFuture<>();
        wanted = next;
        return next;
    }

    @Override
    public synchronized void release() {
        isReleased = true;
    }

    @Override
    public boolean reached(int written, int total) {
        // Encodes the event before it takes the lock, because an event loop may need the lock.
        var event = new ImportEvent.ImportProgress(written, total);
        return send(JsonWriter.string(json -> json.members(event)));
    }

    /** Sends the result and ends the stream. {@code json} must not contain line breaks. */
    synchronized void finish(String json) {
        hasResult = true;
        send(json);
    }

    /** Returns whether the reader is still connected. */
    private synchronized boolean send(String json) {
        byte[] event = ("data: " + json + "\n\n").getBytes(UTF_8);
        CompletableFuture<byte[]> next = wanted;
        if (next == null) {
            unsent = event;
        } else {
            wanted = null;
            next.complete(event);
        }
        return !isReleased;
    }
}
