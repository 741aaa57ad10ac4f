package dev.pharos.server.api.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.http.HttpResponse.ChunkSource;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.Principal;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ChangeStreamsTest {
    private final SystemRuntime world = new SystemRuntime((_, _) -> {});
    private final AtomicInteger services = new AtomicInteger();
    private final AtomicInteger configs = new AtomicInteger();
    private final ChangeStreams streams =
            new ChangeStreams(world, Map.of("services", services::get, "configs", configs::get));

    @AfterEach
    void close() {
        streams.close();
        world.close();
    }

    @Test
    void namesWhatHasChanged() {
        ChunkSource stream = streams.stream(Principal.Account.ANONYMOUS);
        assertThat(next(stream)).isEqualTo(":\n\n");
        services.incrementAndGet();
        assertThat(next(stream)).isEqualTo("data: services\n\n");
        configs.incrementAndGet();
        assertThat(next(stream)).isEqualTo("data: configs\n\n");
    }

    @Test
    void notifiesASlowReaderOfEachSubjectOnce() {
        ChunkSource slow = streams.stream(Principal.Account.ANONYMOUS);
        ChunkSource quick = streams.stream(Principal.Account.ANONYMOUS);
        next(slow);
        next(quick);
        for (int i = 0; i < 3; i++) {
            services.incrementAndGet();
            assertThat(next(quick)).isEqualTo("data: services\n\n");
        }
        configs.incrementAndGet();
        assertThat(next(quick)).isEqualTo("data: configs\n\n");
        assertThat(next(slow)).isEqualTo("data: configs services\n\n");
    }

    @Test
    void endsWithTheNode() {
        ChunkSource stream = streams.stream(Principal.Account.ANONYMOUS);
        next(stream);
        var waiting = stream.next().toCompletableFuture();
        streams.close();
        assertThat(waiting.join()).isEmpty();
        assertThat(next(stream)).isEmpty();
    }

    private static String next(ChunkSource stream) {
        byte[] piece = stream.next().toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
        return new String(piece, UTF_8);
    }
}
