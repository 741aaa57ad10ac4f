package dev.pharos.server.api.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class LargeWritesTest {
    private static final int MEGABYTE = 1 << 20;

    private final EventLoop loop = new DefaultEventLoop();
    private final LargeWrites writes = new LargeWrites();
    private final List<String> done = new ArrayList<>();

    @AfterEach
    void stop() {
        var _ = loop.shutdownGracefully();
    }

    /** Each write gives the event loop another task, as a request of another client does. */
    @Test
    void servesOtherTasksAfterEachMegabyte() throws InterruptedException {
        CountDownLatch end = new CountDownLatch(3);
        Runnable write =
                () -> {
                    done.add("large");
                    loop.execute(() -> done.add("other"));
                    end.countDown();
                };
        loop.execute(
                () -> {
                    for (int i = 0; i < 3; i++) {
                        writes.add(loop, MEGABYTE, write);
                    }
                });
        assertThat(end.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(loop.submit(() -> List.copyOf(done)).sync().getNow())
                .startsWith("large", "other", "large", "other", "large");
    }
}
