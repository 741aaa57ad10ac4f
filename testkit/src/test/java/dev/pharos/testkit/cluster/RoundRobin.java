package dev.pharos.testkit.cluster;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * HTTP proxy in front of several nodes, which sends each request to the next one. A node that
 * cannot be reached or closes the connection is skipped; if all fail, the response is 502.
 */
final class RoundRobin implements AutoCloseable {
    private static final Duration ANSWER = Duration.ofSeconds(20);

    /** Headers of the connection, which are not forwarded. */
    private static final Set<String> OWN =
            Set.of(
                    "connection",
                    "content-length",
                    "expect",
                    "host",
                    "transfer-encoding",
                    "upgrade");

    private final List<String> nodes;
    private final AtomicInteger turn = new AtomicInteger();
    private final HttpServer front;
    private final TestHttp back = new TestHttp(ANSWER);

    RoundRobin(List<NodeProcess> nodes) throws IOException {
        this.nodes = nodes.stream().map(NodeProcess::address).toList();
        this.front =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        front.createContext("/", this::handle);
        front.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        front.start();
    }

    /** Returns the address of the proxy. */
    String address() {
        return "127.0.0.1:" + front.getAddress().getPort();
    }

    private void handle(HttpExchange asked) throws IOException {
        try (asked) {
            byte[] body = asked.getRequestBody().readAllBytes();
            Optional<HttpResponse<byte[]>> answer = Optional.empty();
            int first = turn.getAndIncrement();
            for (int i = 0; i < nodes.size() && answer.isEmpty(); i++) {
                int next = Math.floorMod(first + i, nodes.size());
                answer = ask(nodes.get(next), asked, body);
            }
            if (answer.isEmpty()) {
                asked.sendResponseHeaders(502, -1);
                return;
            }
            byte[] said = answer.get().body();
            answer.get()
                    .headers()
                    .firstValue("Content-Type")
                    .ifPresent(type -> asked.getResponseHeaders().set("Content-Type", type));
            asked.sendResponseHeaders(
                    answer.get().statusCode(), said.length == 0 ? -1 : said.length);
            asked.getResponseBody().write(said);
        }
    }

    private Optional<HttpResponse<byte[]>> ask(String node, HttpExchange asked, byte[] body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://" + node + asked.getRequestURI()))
                        .timeout(ANSWER)
                        .method(asked.getRequestMethod(), BodyPublishers.ofByteArray(body));
        asked.getRequestHeaders().forEach((name, values) -> copy(request, name, values));
        try {
            return Optional.of(back.send(request, BodyHandlers.ofByteArray()));
        } catch (IOException _) {
            return Optional.empty();
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new IOException(ended));
        }
    }

    private static void copy(HttpRequest.Builder request, String name, List<String> values) {
        if (!OWN.contains(name.toLowerCase(Locale.ROOT))) {
            values.forEach(value -> request.header(name, value));
        }
    }

    @Override
    public void close() {
        front.stop(0);
        back.close();
    }
}
