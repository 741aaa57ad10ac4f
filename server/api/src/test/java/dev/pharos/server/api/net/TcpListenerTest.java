package dev.pharos.server.api.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated // Another test could take a port between its release and the next bind.
final class TcpListenerTest {
    private final EventLoops loops = new EventLoops(1);
    private final CountDownLatch greeted = new CountDownLatch(1);
    private final Consumer<Channel> greeting = _ -> greeted.countDown();

    @AfterEach
    void stop() {
        loops.close();
    }

    @Test
    void acceptsConnectionsUntilClosed() throws IOException, InterruptedException {
        int port;
        try (TcpListener listener = bind(0)) {
            port = listener.port();
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            greeted.await();
        }
        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port))
                .isInstanceOf(IOException.class);
    }

    @Test
    void freesThePortOnClose() throws IOException {
        int port = 0;
        for (int i = 0; i < 100; i++) {
            try (TcpListener listener = bind(port)) {
                port = listener.port();
            }
        }
        assertThat(port).isPositive();
    }

    @Test
    void reportsATakenPortInOneLine() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = other.getLocalPort();
            assertThatThrownBy(() -> bind(port))
                    .hasMessage(
                            "port %d is taken by another program; choose another port with"
                                    + " server.port",
                            port);
        }
    }

    @Test
    void reportsAForeignAddressInOneLine() {
        byte[] documentation = {(byte) 192, 0, 2, 1};
        assertThatThrownBy(
                        () ->
                                TcpListener.bind(
                                        loops,
                                        new InetSocketAddress(
                                                InetAddress.getByAddress(documentation), 0),
                                        "server.port",
                                        greeting))
                .hasMessage("192.0.2.1 is not an address of this machine");
    }

    @Test
    void namesItsThreads() throws InterruptedException {
        CountDownLatch ran = new CountDownLatch(1);
        String[] name = new String[1];
        loops.group()
                .execute(
                        () -> {
                            name[0] = Thread.currentThread().getName();
                            ran.countDown();
                        });
        ran.await();
        assertThat(name[0]).startsWith("pharos-loop-");
        assertThatThrownBy(() -> new EventLoops(0)).hasMessageContaining("at least 1");
    }

    private TcpListener bind(int port) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        return TcpListener.bind(loops, address, "server.port", greeting);
    }
}
