package dev.pharos.server.bootstrap.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.api.endpoint.Access;
import java.io.ByteArrayOutputStream;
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

/** The HTTP client with which the tests of this module call a node on this machine. */
public final class NodeHttp implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final HttpClient http = HttpClient.newHttpClient();

    /** Returns a request without a body. The path includes the context path. */
    public static HttpRequest.Builder request(int port, String method, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(TIMEOUT)
                .method(method, BodyPublishers.noBody());
    }

    /** Returns a request whose body is a form, or JSON if it begins with a bracket. */
    public static HttpRequest.Builder request(int port, String method, String path, String body) {
        boolean isJson = body.startsWith("{") || body.startsWith("[");
        return request(port, method, path)
                .header(
                        "Content-Type",
                        isJson ? "application/json" : "application/x-www-form-urlencoded")
                .method(method, BodyPublishers.ofString(body));
    }

    /**
     * Adds the operator's token to an operator's request in the APIs v1 and v2. Tests of the API v3
     * and of accounts send their own login.
     *
     * @param text the path, followed by the parameters
     */
    public static HttpRequest.Builder loggedIn(
            HttpRequest.Builder request, NodeAssembly node, String method, String text) {
        String path = text.split("[?&]", 2)[0].replaceFirst("^/nacos", "");
        boolean isOfOperator =
                !path.matches("/v3/.*|/v1/auth/.*")
                        && !text.contains("accessToken=")
                        && node.operations().stream()
                                .filter(
                                        one ->
                                                one.method().equals(method.replace("HEAD", "GET"))
                                                        && one.path().equals(path))
                                .flatMap(one -> one.variants().stream())
                                .filter(
                                        one ->
                                                one.condition().stream()
                                                        .allMatch(
                                                                field ->
                                                                        text.contains(
                                                                                field.name()
                                                                                        + "=")))
                                .anyMatch(one -> one.access().row() == Access.USER.row());
        return isOfOperator ? asOperator(request) : request;
    }

    /** Returns whether a path belongs to the admin API or to the console API. */
    public static boolean isOfOperatorsApi(String path) {
        return path.matches("(?s)(/nacos)?/v3/(admin|console)/.*");
    }

    /** Adds the operator's token to a request. */
    public static HttpRequest.Builder asOperator(HttpRequest.Builder request) {
        return request.header("accessToken", InMemoryStorage.OPERATOR_TOKEN);
    }

    /** Returns a request that uploads a zip file as a browser does. */
    public static HttpRequest.Builder upload(int port, String path, byte[] zip) {
        String head =
                "--part\r\nContent-Disposition: form-data; name=\"file\";"
                        + " filename=\"a.zip\"\r\n\r\n";
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(head.getBytes(UTF_8));
        body.writeBytes(zip);
        body.writeBytes("\r\n--part--\r\n".getBytes(UTF_8));
        return request(port, "POST", path)
                .header("Content-Type", "multipart/form-data; boundary=part")
                .POST(BodyPublishers.ofByteArray(body.toByteArray()));
    }

    public HttpResponse<String> send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return send(request, BodyHandlers.ofString());
    }

    public <T> HttpResponse<T> send(HttpRequest.Builder request, BodyHandler<T> body)
            throws IOException, InterruptedException {
        return http.send(request.build(), body);
    }

    /** Returns the status and the body of the response, separated by a space. */
    public String answer(HttpRequest.Builder request) {
        HttpResponse<String> response = sendAsync(request).join();
        return response.statusCode() + " " + response.body();
    }

    public CompletableFuture<HttpResponse<String>> sendAsync(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), BodyHandlers.ofString());
    }

    @Override
    public void close() {
        http.close();
    }
}
