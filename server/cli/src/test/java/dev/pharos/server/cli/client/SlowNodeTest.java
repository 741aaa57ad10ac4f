package dev.pharos.server.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** A command waits for a node that is slow, but alive. */
final class SlowNodeTest {
    private static final int CHECKS = 3;

    @Test
    void waitsWhileTheNodeAnswersItsHealthCheck() throws IOException {
        Semaphore checks = new Semaphore(0);
        HttpServer node =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        node.createContext(
                "/v1/console/health/liveness",
                check -> {
                    checks.release();
                    answer(check);
                });
        node.createContext(
                "/slow",
                request -> {
                    request.getRequestBody().readAllBytes();
                    checks.drainPermits();
                    checks.acquireUninterruptibly(CHECKS);
                    answer(request);
                });
        node.start();
        try {
            NodeClient client =
                    new NodeClient("http://localhost:" + node.getAddress().getPort())
                            .withPatience(Duration.ofMillis(10));

            assertThat(client.find("/slow", Map.of()).isSuccess()).isTrue();
            assertThat(client.change("POST", "/slow", Map.of("a", "1")).isSuccess()).isTrue();
        } finally {
            node.stop(0);
        }
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(200, -1);
        }
    }
}
