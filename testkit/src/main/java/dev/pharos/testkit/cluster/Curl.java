package dev.pharos.testkit.cluster;

import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * HTTP client that sends parameters in the query and no headers of an SDK, like a person with curl.
 * Tests use it to check and change a node beside the client under test.
 */
public final class Curl implements AutoCloseable {
    private static final Duration ANSWER = Duration.ofMinutes(3);
    private static final Duration REFUSED_MAX = Duration.ofMinutes(3);

    private final String base;
    private final TestHttp http = new TestHttp();

    /** Creates a client of the node at {@code ip:port}. */
    public Curl(String address) {
        this.base = "http://" + address + "/nacos";
    }

    /**
     * Returns the body of the response. A refusal with 503 has changed nothing, and is frequent on
     * a busy machine, where leaders lose their place and databases answer late; so the call is
     * repeated. Fails: when the status is not 200 in the end.
     */
    public String ask(String method, String path, String... parameters) {
        HttpResponse<String> reply = sendUntilAccepted(method, path, parameters);
        if (reply.statusCode() != HTTP_OK) {
            throw new AssertionError(
                    method + " " + reply.uri() + ": " + reply.statusCode() + " " + reply.body());
        }
        return reply.body();
    }

    private HttpResponse<String> sendUntilAccepted(
            String method, String path, String... parameters) {
        AtomicReference<HttpResponse<String>> reply =
                new AtomicReference<>(send(method, path, parameters));
        if (reply.get().statusCode() == HTTP_UNAVAILABLE) {
            try {
                Awaitility.await()
                        .pollInSameThread()
                        .atMost(REFUSED_MAX)
                        .until(
                                () -> {
                                    reply.set(send(method, path, parameters));
                                    return reply.get().statusCode() != HTTP_UNAVAILABLE;
                                });
            } catch (ConditionTimeoutException _) { // the caller reports the refusal
            }
        }
        return reply.get();
    }

    /** Returns any response. Fails: {@code UncheckedIOException} when none arrives. */
    public HttpResponse<String> send(String method, String path, String... parameters) {
        return send(method, HttpRequest.BodyPublishers.noBody(), path, parameters);
    }

    /** Like {@link #send}, for a {@code POST} with a body. */
    public HttpResponse<String> post(String path, String body, String... parameters) {
        return send("POST", HttpRequest.BodyPublishers.ofString(body), path, parameters);
    }

    private HttpResponse<String> send(
            String method, HttpRequest.BodyPublisher body, String path, String... parameters) {
        StringBuilder target = new StringBuilder(base).append(path);
        for (int i = 0; i < parameters.length; i += 2) {
            target.append(i == 0 ? '?' : '&').append(parameters[i]).append('=');
            target.append(URLEncoder.encode(parameters[i + 1], UTF_8));
        }
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(target.toString()))
                        .timeout(ANSWER)
                        .method(method, body);
        try {
            return http.send(request);
        } catch (IOException failure) {
            throw new UncheckedIOException(method + " " + target, failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", interrupted);
        }
    }

    /** Returns the instances of a service as JSON, unhealthy ones too. */
    public String instances(String service) {
        return ask("GET", "/v1/ns/instance/list", "serviceName", service);
    }

    /** Returns the healthy instances of a service as JSON. */
    public String healthyInstances(String service) {
        return ask("GET", "/v1/ns/instance/list", "serviceName", service, "healthyOnly", "true");
    }

    /**
     * Returns whether the node takes part in its Raft group: then it passes the barrier of a strong
     * read. The read is of services, because with MySQL one of configurations needs no leader.
     */
    public boolean takesPart() {
        String[] strong = {"consistency", "strong", "pageNo", "1", "pageSize", "1"};
        return send("GET", "/v1/ns/service/list", strong).statusCode() == HTTP_OK;
    }

    /** Returns whether the node takes part, and sees so many living members that vote. */
    public boolean isInClusterOf(int members) {
        return send("GET", "/serverlist").body().lines().count() == members && takesPart();
    }

    @Override
    public void close() {
        http.close();
    }
}
