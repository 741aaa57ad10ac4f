package dev.pharos.server.api.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ImportStreamTest {
    private final ImportStream stream = new ImportStream();

    @Test
    void sendsProgressAndThenTheResult() {
        CompletableFuture<byte[]> first = next();
        assertThat(first).isNotDone();
        assertThat(stream.reached(64, 100)).isTrue();
        assertThat(text(first)).isEqualTo("data: {\"written\":64,\"total\":100}\n\n");
        CompletableFuture<byte[]> second = next();
        stream.finish("{\"code\":0}");
        assertThat(text(second)).isEqualTo("data: {\"code\":0}\n\n");
        assertThat(text(next())).as("end").isEmpty();
    }

    @Test
    void givesASlowReaderTheNewestEvent() {
        stream.reached(64, 200);
        stream.reached(128, 200);
        assertThat(text(next())).contains("128");
        stream.reached(192, 200);
        stream.finish("{}");
        assertThat(text(next())).isEqualTo("data: {}\n\n");
        assertThat(text(next())).as("end").isEmpty();
    }

    @Test
    void stopsTheImportWhenTheReaderHasGone() {
        stream.release();
        assertThat(stream.reached(64, 100)).isFalse();
    }

    private CompletableFuture<byte[]> next() {
        return stream.next().toCompletableFuture();
    }

    private static String text(CompletableFuture<byte[]> piece) {
        return new String(piece.join(), UTF_8);
    }
}
