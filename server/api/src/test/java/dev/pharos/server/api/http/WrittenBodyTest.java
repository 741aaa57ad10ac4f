package dev.pharos.server.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class WrittenBodyTest {
    @Test
    void endsTheContentWhenTheClientHasGone() throws Exception {
        CountDownLatch ended = new CountDownLatch(1);
        WrittenBody body =
                WrittenBody.start(
                        HttpCall.of("GET", "/p", Map.of(), new byte[0]),
                        task -> Thread.ofVirtual().start(task),
                        out -> {
                            // Writes again when it is closed, as those of JSON and archives do.
                            try (OutputStream buffered = new BufferedOutputStream(out)) {
                                buffered.write(new byte[1 << 20]);
                            } finally {
                                ended.countDown();
                            }
                        });
        assertThat(body.next().toCompletableFuture().get(1, TimeUnit.MINUTES)).isNotEmpty();

        body.release();

        assertThat(ended.await(1, TimeUnit.MINUTES)).isTrue();
    }
}
