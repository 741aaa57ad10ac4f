package dev.pharos.server.bootstrap.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.pharos.server.cluster.report.HttpProbe;
import dev.pharos.server.spi.NodeAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which answers on an HTTP port prove that a node is running. */
final class StateProbeTest {
    @Test
    void anEarlierReleaseTellsItsModeWithoutAnId() throws IOException {
        assertThat(ask(200, "{\"startup_mode\":\"standalone\"}"))
                .contains(new HttpProbe.Answer(true, Optional.empty()));
        assertThat(ask(200, "{\"startup_mode\":\"cluster\"}"))
                .contains(new HttpProbe.Answer(false, Optional.empty()));
    }

    @Test
    void aProxyOrAnotherProgramIsNoNode() throws IOException {
        assertThat(ask(503, "no healthy upstream")).isEmpty();
        assertThat(ask(200, "<html>Welcome</html>")).isEmpty();
        assertThat(ask(200, "{\"startup_mode\":[]}")).isEmpty();
        assertThat(ask(200, "{}")).isEmpty();
    }

    private static Optional<HttpProbe.Answer> ask(int status, String body) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/nacos/v1/console/server/state",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(status, 0);
                        exchange.getResponseBody().write(body.getBytes(UTF_8));
                    }
                });
        server.start();
        try {
            return new StateProbe("/nacos", Optional.empty())
                    .ask(new NodeAddress("127.0.0.1", server.getAddress().getPort()));
        } finally {
            server.stop(0);
        }
    }
}
