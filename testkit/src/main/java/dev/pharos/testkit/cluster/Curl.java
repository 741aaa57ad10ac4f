package dev.pharos.testkit.cluster;

import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * HTTP client that sends parameters in the query and no headers of an SDK, like a person with curl.
 * Tests use it to check and change a node beside the client under test.
 */
public final class Curl implements AutoCloseable {
    private static final String CONFIGS = "/v1/cs/configs";
    private static final Duration REFUSED_MAX = Duration.ofMinutes(1);

    private final String base;

    /** Empty if each request opens its own connection. */
    private final Optional<TestHttp> http;

    /**
     * Creates a client of the node at {@code ip:port}. It keeps its connections until it is closed.
     */
    public Curl(String address) {
        this(address, Optional.of(new TestHttp()));
    }

    private Curl(String address, Optional<TestHttp> http) {
        this.base = "http://" + address + "/nacos";
        this.http = http;
    }

    /** Returns a client that opens a connection for each request, so you need not close it. */
    public static Curl withoutKeepAlive(String address) {
        return new Curl(address, Optional.empty());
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
        return send(request(method, path, parameters));
    }

    /** Like {@link #send}, for a {@code POST} with a body. */
    public HttpResponse<String> post(String path, String body, String... parameters) {
        return send(request("POST", path, parameters).POST(BodyPublishers.ofString(body)));
    }

    private HttpRequest.Builder request(String method, String path, String... parameters) {
        String query = parameters.length == 0 ? "" : "?" + encode(parameters);
        return TestHttp.request(method, URI.create(base + path + query));
    }

    private static String encode(String... parameters) {
        StringJoiner pairs = new StringJoiner("&");
        for (int i = 0; i < parameters.length; i += 2) {
            pairs.add(parameters[i] + "=" + URLEncoder.encode(parameters[i + 1], UTF_8));
        }
        return pairs.toString();
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return http.isPresent() ? http.get().send(request) : TestHttp.sendOnce(request);
        } catch (IOException failure) {
            HttpRequest failed = request.build();
            throw new UncheckedIOException(failed.method() + " " + failed.uri(), failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", interrupted);
        }
    }

    /**
     * Publishes a configuration. Repeats and fails as {@link #ask} does.
     *
     * @param more names and values of other parameters, such as {@code tenant} or {@code tag}
     */
    public String publish(String group, String dataId, String content, String... more) {
        return ask("POST", CONFIGS, config(group, dataId, more, "content", content));
    }

    /** Sends a publication once, and returns any response. */
    public HttpResponse<String> tryPublish(
            String group, String dataId, String content, String... more) {
        return send("POST", CONFIGS, config(group, dataId, more, "content", content));
    }

    /** Repeats a publication after any refusal, until the node acknowledges it. */
    public void publishUntilAccepted(String group, String dataId, String content, String... more) {
        Awaitility.await("publication of " + dataId + " at " + base)
                .until(() -> tryPublish(group, dataId, content, more).body(), "true"::equals);
    }

    /**
     * Sends a publication once, and returns whether the node acknowledged it. The parameters are in
     * the body, so the content may be too long for a query.
     */
    public boolean publishAsForm(String group, String dataId, String content, String... more) {
        String form = encode("group", group, "dataId", dataId, "content", content);
        HttpRequest.Builder request =
                request("POST", CONFIGS, more)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString(form));
        return send(request).body().equals("true");
    }

    /** Returns the content of a configuration. Repeats and fails as {@link #ask} does. */
    public String read(String group, String dataId, String... more) {
        return ask("GET", CONFIGS, config(group, dataId, more));
    }

    /** Reads a configuration once, and returns any response. */
    public HttpResponse<String> tryRead(String group, String dataId, String... more) {
        return send("GET", CONFIGS, config(group, dataId, more));
    }

    /** Waits until the node serves this content. */
    public void awaitContent(String group, String dataId, String content) {
        Awaitility.await(dataId + " at " + base + " is " + content)
                .until(() -> tryRead(group, dataId).body(), content::equals);
    }

    /** Removes a configuration. Repeats and fails as {@link #ask} does. */
    public void remove(String group, String dataId, String... more) {
        ask("DELETE", CONFIGS, config(group, dataId, more));
    }

    private static String[] config(String group, String dataId, String[] more, String... last) {
        return Stream.of(new String[] {"group", group, "dataId", dataId}, more, last)
                .flatMap(Stream::of)
                .toArray(String[]::new);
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
     * Returns whether the node answers a strong read of services, which needs a leader. With MySQL,
     * a read of configurations needs no leader.
     */
    public boolean takesPart() {
        return readStrongly().statusCode() == HTTP_OK;
    }

    /** Fails with the node's response unless the node {@link #takesPart}. */
    public void assertTakesPart() {
        HttpResponse<String> response = readStrongly();
        if (response.statusCode() != HTTP_OK) {
            throw new AssertionError(response + " " + response.body());
        }
    }

    private HttpResponse<String> readStrongly() {
        String[] strong = {"consistency", "strong", "pageNo", "1", "pageSize", "1"};
        return send("GET", "/v1/ns/service/list", strong);
    }

    /** Fails unless the node takes part, and sees exactly {@code members} live voters. */
    public void assertInClusterOf(int members) {
        List<String> seen = send("GET", "/serverlist").body().lines().toList();
        if (seen.size() != members) {
            throw new AssertionError("expected " + members + " members, but the node sees " + seen);
        }
        assertTakesPart();
    }

    @Override
    public void close() {
        http.ifPresent(TestHttp::close);
    }
}
