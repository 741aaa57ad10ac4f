package dev.pharos.server.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.net.LargeWrites;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ResponseWriterTest {
    private static final class Counted implements HttpResponse.ChunkSource {
        private final AtomicInteger asked = new AtomicInteger();
        private final AtomicInteger forgotten = new AtomicInteger();

        @Override
        public CompletionStage<byte[]> next() {
            asked.incrementAndGet();
            return new CompletableFuture<>();
        }

        @Override
        public void release() {
            forgotten.incrementAndGet();
        }
    }

    @Test
    void writesALongBodyInSeveralTurnsOfTheEventLoop() {
        EmbeddedChannel channel = new EmbeddedChannel();
        AtomicInteger turns = new AtomicInteger();
        ResponseWriter writer =
                new ResponseWriter(channel, new LargeWrites(), turns::incrementAndGet);
        writer.begin(
                HttpResponse.of(200, "text/plain", new byte[1 << 20]),
                ResponseWriter.ConnectionPersistence.KEEP_OPEN,
                false);

        assertThat(writer.writeMore()).isFalse();
        assertThat(turns).hasValue(0);
        channel.runPendingTasks();
        assertThat(turns).hasValue(1);
        var _ = channel.close();
    }

    @Test
    void requestsNoPieceAfterTheConnectionHasClosed() {
        Counted pieces = new Counted();
        EmbeddedChannel channel = new EmbeddedChannel();
        ResponseWriter writer = new ResponseWriter(channel, new LargeWrites(), () -> {});
        channel.pipeline()
                .addLast(
                        new ChannelOutboundHandlerAdapter() {
                            @Override
                            public void flush(ChannelHandlerContext context) {
                                writer.close(); // as when the connection closes
                            }
                        });
        writer.begin(
                HttpResponse.of("text/plain", pieces),
                ResponseWriter.ConnectionPersistence.CLOSE,
                false);

        writer.writeMore();

        assertThat(pieces.forgotten).hasValue(1);
        assertThat(pieces.asked).hasValue(0);
        var _ = channel.close();
    }
}
