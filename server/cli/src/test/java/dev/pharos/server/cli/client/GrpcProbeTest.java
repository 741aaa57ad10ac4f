package dev.pharos.server.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Phrase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLServerSocketFactory;
import org.junit.jupiter.api.Test;

final class GrpcProbeTest {
    /** The server has no certificate, so it answers each handshake with an alert. */
    @Test
    void acceptsAPortThatRefusesTheTlsHandshake() throws IOException {
        assertThat(problemAt(SSLServerSocketFactory.getDefault())).isEmpty();
    }

    @Test
    void reportsAPortThatOnlyClosesConnections() throws IOException {
        assertThat(problemAt(ServerSocketFactory.getDefault())).isPresent();
    }

    private static Optional<Phrase> problemAt(ServerSocketFactory factory) throws IOException {
        try (ServerSocket port =
                factory.createServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> readAndClose(port));
            return GrpcProbe.problem("127.0.0.1", port.getLocalPort());
        }
    }

    private static void readAndClose(ServerSocket port) {
        while (!port.isClosed()) {
            try (Socket socket = port.accept()) {
                socket.getInputStream().read(new byte[4096]);
            } catch (IOException _) {
                // A handshake has failed, or the test has ended.
            }
        }
    }
}
