package dev.pharos.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The HTTP client on which all callers of the testkit build. It speaks HTTP/1.1, as Nacos' clients
 * do.
 */
public final class TestHttp implements AutoCloseable {
    private static final Duration ANSWER = Duration.ofMinutes(1);

    private final HttpClient http;

    public TestHttp() {
        this(ANSWER);
    }

    /** Creates a client that gives up a connection attempt after this time. */
    public TestHttp(Duration connectTimeout) {
        this.http =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(connectTimeout)
                        .build();
    }

    /** Returns a request without a body, which waits a minute for its response. */
    public static HttpRequest.Builder request(String method, URI uri) {
        return HttpRequest.newBuilder(uri).timeout(ANSWER).method(method, BodyPublishers.noBody());
    }

    /** Sends one request on a connection of its own. */
    public static HttpResponse<String> sendOnce(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        try (TestHttp http = new TestHttp()) {
            return http.send(request);
        }
    }

    public HttpResponse<String> send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return send(request, BodyHandlers.ofString(UTF_8));
    }

    public <T> HttpResponse<T> send(HttpRequest.Builder request, BodyHandler<T> body)
            throws IOException, InterruptedException {
        return http.send(OperatorLogin.added(request.build()), body);
    }

    public <T> CompletableFuture<HttpResponse<T>> sendAsync(
            HttpRequest.Builder request, BodyHandler<T> body) {
        return http.sendAsync(OperatorLogin.added(request.build()), body);
    }

    /** Cancels the requests in progress, and closes all connections. */
    @Override
    public void close() {
        http.shutdownNow();
        http.close();
    }
}
