package dev.pharos.server.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.FaultException;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request that has arrived completely. Query and form body are one set of parameters: the
 * values of the query come first. A parameter may be repeated with the same value, as clients 1.1.3
 * do.
 *
 * <p>Thread: one at a time.
 */
public final class HttpCall {
    private static final byte[] NOTHING = {};
    private static final Set<String> WITH_FORM = Set.of("POST", "PUT", "DELETE", "PATCH");
    private static final List<String> PROXY_HEADERS =
            List.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via");
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String MULTIPART = "multipart/form-data";

    /**
     * Real compressions. Any other value is a common mistake, such as {@code utf-8}, and is
     * ignored.
     */
    private static final Set<String> COMPRESSIONS =
            Set.of("gzip", "x-gzip", "deflate", "br", "zstd", "compress", "x-compress");

    /**
     * A file from a {@code multipart/form-data} body.
     *
     * @param fileName as sent by the client, perhaps empty
     * @param contentType as declared by the client, perhaps empty
     * @param content not to be changed
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Upload(String fileName, String contentType, byte[] content) {}

    private final RequestTarget target;
    private final HttpHeaders headers;
    private final InetSocketAddress remote;
    private final CompletableFuture<Void> disconnected = new CompletableFuture<>();
    private final CompletableFuture<Void> shutdown = new CompletableFuture<>();
    private byte[] body;
    private @Nullable RequestParameters query;
    private @Nullable RequestParameters form;
    private volatile boolean isReleased;
    private volatile String user = "";
    private Runnable onRelease = () -> {};
    private boolean encrypted;

    HttpCall(RequestTarget target, HttpHeaders headers, byte[] body, InetSocketAddress remote) {
        this.target = target;
        this.headers = headers;
        this.body = body;
        this.remote = remote;
    }

    /**
     * Creates a call without a connection, for tests of an API; its client is 127.0.0.1.
     *
     * @param uri encoded and with the query, as in a request line
     */
    public static HttpCall of(String method, String uri, Map<String, String> headers, byte[] body) {
        DefaultHttpHeaders some = new DefaultHttpHeaders();
        headers.forEach(some::add);
        return new HttpCall(
                RequestTarget.parse(method, uri),
                some,
                body,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
    }

    /** Returns the method as sent, in capitals: {@code GET}, {@code POST}. */
    public String method() {
        return target.method();
    }

    /** Returns the decoded path without the query: {@code /nacos/v1/ns/instance}. */
    public String path() {
        return target.path();
    }

    /** Returns the request target as sent: encoded, with the query. */
    public String rawUri() {
        return target.uri();
    }

    /**
     * Returns the value of a parameter; a parameter without a value is an empty string.
     *
     * @throws dev.pharos.core.model.FaultException Invalid when the parameter has different values,
     *     or when a value cannot be decoded. Parameters that no endpoint reads are ignored, as in
     *     Nacos
     */
    public Optional<String> parameter(String name) {
        List<String> values = parameters(name);
        for (int i = 1; i < values.size(); i++) {
            if (!values.get(i).equals(values.getFirst())) {
                throw conflictingValues(name);
            }
        }
        return values.isEmpty() ? Optional.empty() : Optional.of(values.getFirst());
    }

    /** Returns the refusal of different values. It omits them, because they may be passwords. */
    public static FaultException conflictingValues(String name) {
        return FaultException.invalid(
                name, "given more than once, with different values", "one value");
    }

    /**
     * Returns all values of a parameter, those of the query first. Fails: {@code Invalid} if a
     * value cannot be decoded.
     */
    public List<String> parameters(String name) {
        List<String> values = new ArrayList<>();
        query().all(name, values);
        form().all(name, values);
        return values;
    }

    /** Returns the names of all parameters, in the order sent. */
    public Set<String> parameterNames() {
        Set<String> names = new LinkedHashSet<>();
        query().names(names);
        form().names(names);
        return names;
    }

    /**
     * Returns a file of a multipart body. Fails: {@code Invalid} if several files have the name.
     */
    public Optional<Upload> file(String name) {
        return form() instanceof RequestParameters.Multipart parts
                ? parts.file(name)
                : Optional.empty();
    }

    /** Returns the first value of a header, whatever the case of its name. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** Returns the address of the client's end of the connection. */
    public InetSocketAddress remote() {
        return remote;
    }

    /** Returns whether the client is on this machine, and no proxy there calls for another one. */
    public boolean isFromThisMachine() {
        InetAddress client = remote.getAddress();
        try {
            // A client that connects to an address of its own machine has that address itself.
            return (client.isLoopbackAddress() || NetworkInterface.getByInetAddress(client) != null)
                    && PROXY_HEADERS.stream().noneMatch(headers::contains);
        } catch (SocketException _) {
            return false;
        }
    }

    /**
     * Returns {@code https} if the client uses it, to this port or to a proxy, else {@code http}.
     */
    public String scheme() {
        boolean isHttps =
                encrypted
                        || header("X-Forwarded-Proto")
                                .filter("https"::equalsIgnoreCase)
                                .isPresent();
        return isHttps ? "https" : "http";
    }

    /** Records that the request came over TLS. */
    void encrypted() {
        encrypted = true;
    }

    /**
     * Returns the user whom the {@link Authenticator} has recognized; empty if it asks for none.
     */
    public String user() {
        return user;
    }

    void authenticated(String name) {
        user = name;
    }

    /** Returns the body as sent, empty when there is none; not to be changed. */
    public byte[] body() {
        return body;
    }

    /** Returns the declared type of the body, with its parameters. */
    public Optional<String> contentType() {
        return header("Content-Type");
    }

    /**
     * Completes when the client has closed the connection before the response, so that a parked
     * call can be dropped; otherwise never. Completes on the event loop.
     */
    public CompletionStage<Void> disconnected() {
        return disconnected.minimalCompletionStage();
    }

    /**
     * Completes when the server shuts down, so that a parked call is answered while its client can
     * still be reached; otherwise never. Completes on the event loop.
     */
    public CompletionStage<Void> shutdown() {
        return shutdown.minimalCompletionStage();
    }

    /**
     * Returns the reason why a body was not read as a form; empty when it was, or there is none.
     */
    Optional<String> unreadBody() {
        if (body.length == 0 || !WITH_FORM.contains(method()) || isForm() || isMultipart()) {
            return Optional.empty();
        }
        return Optional.of(
                "the body was not read: Content-Type is "
                        + contentType().orElse("missing")
                        + " (expected: "
                        + FORM
                        + ")");
    }

    /** Returns the declared compression of a body that would be read for parameters. */
    Optional<String> compression() {
        return header("Content-Encoding")
                .filter(_ -> body.length > 0 && WITH_FORM.contains(method()))
                .filter(
                        coding ->
                                Arrays.stream(coding.split(",", -1))
                                        .map(one -> one.strip().toLowerCase(Locale.ROOT))
                                        .anyMatch(COMPRESSIONS::contains));
    }

    private RequestParameters query() {
        RequestParameters parameters = query;
        if (parameters == null) {
            parameters =
                    target.query().isEmpty()
                            ? RequestParameters.none()
                            : new RequestParameters.Form(
                                    target.queryBytes(), UTF_8, !WITH_FORM.contains(method()));
            query = parameters;
        }
        return parameters;
    }

    private RequestParameters form() {
        RequestParameters parameters = form;
        if (parameters == null) {
            parameters = body.length > 0 ? formOf() : RequestParameters.none();
            form = parameters;
        }
        return parameters;
    }

    private RequestParameters formOf() {
        if (!WITH_FORM.contains(method())) {
            return RequestParameters.none();
        }
        if (isForm()) {
            return new RequestParameters.Form(
                    body, FormCharset.of(contentType().orElse(""), body), false);
        }
        return isMultipart()
                ? new RequestParameters.Multipart(contentType().orElse(""), body)
                : RequestParameters.none();
    }

    private boolean isForm() {
        return isOfType(FORM);
    }

    private boolean isMultipart() {
        return isOfType(MULTIPART);
    }

    private boolean isOfType(String type) {
        return contentType().orElse("").regionMatches(true, 0, type, 0, type.length());
    }

    /** Returns what was expected of a request target that is not valid; empty when it is. */
    String targetError() {
        return target.error();
    }

    /** Returns whether the call is parked, and has released its body and parameters. */
    boolean isReleased() {
        return isReleased;
    }

    /**
     * Sets the task that runs when the call releases its body and parameters. Called before the
     * call is served.
     */
    void onRelease(Runnable task) {
        onRelease = task;
    }

    /** Releases the body and the parameters, which may be large. */
    void release() {
        body = NOTHING;
        query = RequestParameters.none();
        form = RequestParameters.none();
        isReleased = true;
        onRelease.run();
    }

    /** Runs a task when the client has gone; for the engine. */
    void onDisconnect(Runnable task) {
        var _ = disconnected.thenRun(task);
    }

    /** Signals that the server shuts down. */
    void signalShutdown() {
        shutdown.complete(null);
    }

    /** Signals that the connection has closed. */
    void signalDisconnect() {
        disconnected.complete(null);
    }
}
