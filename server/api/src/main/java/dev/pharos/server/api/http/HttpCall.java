package dev.pharos.server.api.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.net.ForwardedAddresses;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.Principal;
import dev.pharos.server.text.JsonSize;
import dev.pharos.server.text.TextEncoding;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request that has arrived completely.
 *
 * <p>The parameters come from both the query and the form body. A parameter may be repeated with
 * the same value, because clients of version 1.1.3 do that.
 *
 * <p>Only one thread may use a call at a time.
 */
public final class HttpCall {
    /** The request header that asks for coded errors. Its value must be {@link #CODED_ERRORS}. */
    public static final String ERRORS_HEADER = "Pharos-Errors";

    public static final String CODED_ERRORS = "coded";

    private static final byte[] NOTHING = {};
    private static final Set<String> WITH_FORM = Set.of("POST", "PUT", "DELETE", "PATCH");

    /** The parameter for the text of a configuration, which is not parsed into a tree. */
    private static final String CONTENT = "content";

    /** A parameter up to this length is not counted when it is decoded. */
    private static final int SHORT_LENGTH = 256;

    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String MULTIPART = "multipart/form-data";

    /**
     * The values of {@code Content-Encoding} that name a compression. Other values are ignored,
     * because clients often send a value such as {@code utf-8} by mistake.
     */
    private static final Set<String> COMPRESSIONS =
            Set.of("gzip", "x-gzip", "deflate", "br", "zstd", "compress", "x-compress");

    /**
     * A file from a {@code multipart/form-data} body.
     *
     * @param content the bytes of the file, which must not be changed
     */
    // An array in a record breaks equals(), but uploads are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    public record Upload(byte[] content) {}

    private final RequestTarget target;
    private final HttpHeaders headers;
    private final InetSocketAddress remote;
    private final CompletableFuture<Void> disconnected = new CompletableFuture<>();
    private final CompletableFuture<Void> shutdown = new CompletableFuture<>();
    private byte[] body;
    private @Nullable RequestParameters query;
    private @Nullable RequestParameters form;
    private volatile boolean isReleased;
    private volatile Principal principal = Principal.Account.ANONYMOUS;

    /** Counts the body and what is decoded from it. Null if the call has no connection. */
    private BufferBudget.@Nullable Holding holding;

    /** The names of the long parameters that have been counted, and an empty name for the body. */
    private @Nullable Set<String> counted;

    private boolean encrypted;
    private volatile boolean isBodyRead;

    HttpCall(RequestTarget target, HttpHeaders headers, byte[] body, InetSocketAddress remote) {
        this.target = target;
        this.headers = headers;
        this.body = body;
        this.remote = remote;
    }

    /**
     * Creates a call without a connection, for tests of an API. The address of its client is
     * 127.0.0.1.
     *
     * @param uri the encoded path and query, as in a request line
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

    /** Returns the HTTP method, such as {@code GET} or {@code POST}. */
    public String method() {
        return target.method();
    }

    /** Returns the decoded path without the query, such as {@code /nacos/v1/ns/instance}. */
    public String path() {
        return target.path();
    }

    /** Returns the path and the query as the client sent them, without decoding. */
    public String rawUri() {
        return target.uri();
    }

    /**
     * Returns the value of a parameter. A parameter that was sent without a value has an empty
     * string as its value.
     *
     * <p>A parameter is checked only when it is read, so errors in unused parameters are ignored.
     * Nacos does the same.
     *
     * @throws FaultException with {@code Invalid} if the parameter has several different values, or
     *     if a value cannot be decoded
     */
    public Optional<String> parameter(String name) {
        return onlyValue(name, parameters(name));
    }

    /** Returns the value of a parameter. Throws an {@code Invalid} fault if its values differ. */
    public static Optional<String> onlyValue(String name, List<String> values) {
        for (int i = 1; i < values.size(); i++) {
            if (!values.get(i).equals(values.getFirst())) {
                throw conflictingValues(name);
            }
        }
        return values.isEmpty() ? Optional.empty() : Optional.of(values.getFirst());
    }

    /**
     * Returns the error for a parameter that was sent with several different values. The message
     * omits the values, because they may be passwords.
     */
    public static FaultException conflictingValues(String name) {
        return FaultException.invalid(
                name,
                new Phrase("given more than once, with different values"),
                Phrase.inContext("repeated parameter", "one value"));
    }

    /**
     * Returns all values of a parameter, first from the query and then from the body. Fails with
     * {@code Invalid} if a value cannot be decoded.
     */
    public List<String> parameters(String name) {
        List<String> values = new ArrayList<>();
        query().all(name, values);
        form().all(name, values);
        long length = 0;
        for (String value : values) {
            length += value.length();
        }
        if (length > SHORT_LENGTH) {
            count(name, () -> values.stream().mapToLong(value -> decodedBytes(name, value)).sum());
        }
        return values;
    }

    private static long decodedBytes(String name, String value) {
        return MemorySize.of(value) + (name.equals(CONTENT) ? 0 : JsonSize.tree(value));
    }

    /** Counts a decoded part of the request once. Fails if the node has no memory for it. */
    private void count(String part, LongSupplier bytes) {
        if (counted == null) {
            counted = new HashSet<>();
        }
        if (holding != null && counted.add(part) && !holding.add(bytes.getAsLong())) {
            throw new FaultException(holding.budget().overload());
        }
    }

    /** Returns the names of all parameters, in the order in which the client sent them. */
    public Set<String> parameterNames() {
        Set<String> names = new LinkedHashSet<>();
        query().names(names);
        form().names(names);
        return names;
    }

    /**
     * Returns the file with this field name from a multipart body. Fails with {@code Invalid} if
     * several files have that name.
     */
    public Optional<Upload> file(String name) {
        return form() instanceof RequestParameters.Multipart parts
                ? parts.file(name)
                : Optional.empty();
    }

    /** Returns the first value of a header. The name is case-insensitive. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /**
     * Returns a header that carries a name or a password. Clients send such texts in UTF-8, but the
     * HTTP server decodes all headers as ISO 8859-1.
     */
    public Optional<String> headerText(String name) {
        return header(name).map(raw -> TextEncoding.utf8(raw.getBytes(ISO_8859_1)).orElse(raw));
    }

    /** Records that the endpoint has read the body as JSON. */
    public void markBodyRead() {
        isBodyRead = true;
    }

    /** Returns the address that the connection comes from. */
    public InetSocketAddress remote() {
        return remote;
    }

    /** Returns the IP address of the connection. No header can change this address. */
    public String socketIp() {
        return remote.getAddress().getHostAddress();
    }

    /** Returns the entries of the headers in which proxies name the caller. */
    public List<String> forwardedAddresses() {
        return ForwardedAddresses.of(headers::getAll);
    }

    /**
     * Returns whether the caller wants coded errors and translations, as the command line and the
     * console do.
     */
    public boolean wantsCodedErrors() {
        return header(ERRORS_HEADER).filter(CODED_ERRORS::equals).isPresent();
    }

    /**
     * Returns {@code https} if the client used HTTPS to reach this port or a proxy in front of it.
     * Otherwise returns {@code http}.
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

    /** Returns the user or program that the {@link Authenticator} identified. */
    public Principal principal() {
        return principal;
    }

    void authenticated(Principal caller) {
        principal = caller;
    }

    /**
     * Returns the raw body, which is empty if the request has no body. The caller must not change
     * the array. The body is counted as if it were parsed as JSON.
     */
    public byte[] body() {
        count("", () -> JsonSize.parsed(body));
        return body;
    }

    /**
     * Returns whether the body begins like a JSON object. Unlike {@link #body}, this counts no
     * memory.
     */
    public boolean hasJsonObject() {
        for (byte one : body) {
            if (!Character.isWhitespace(one)) {
                return one == '{';
            }
        }
        return false;
    }

    public int bodyLength() {
        return body.length;
    }

    /** Returns the {@code Content-Type} header, including parameters such as the charset. */
    public Optional<String> contentType() {
        return header("Content-Type");
    }

    /**
     * Returns a stage that completes if the client closes the connection before the response is
     * sent. A long poll uses it to stop waiting. The stage completes on the event loop.
     */
    public CompletionStage<Void> disconnected() {
        return disconnected.minimalCompletionStage();
    }

    /**
     * Returns a stage that completes if the server shuts down. A long poll uses it to answer before
     * the connection closes. The stage completes on the event loop.
     */
    public CompletionStage<Void> shutdown() {
        return shutdown.minimalCompletionStage();
    }

    /**
     * Explains why the body was not parsed as a form. The result is empty if the body was parsed,
     * or if there is no body.
     */
    Optional<Phrase> unreadBody() {
        if (isBodyRead
                || body.length == 0
                || !WITH_FORM.contains(method())
                || isOfType(FORM)
                || isOfType(MULTIPART)) {
            return Optional.empty();
        }
        Phrase missing = Phrase.inContext("value of a parameter", "missing");
        return Optional.of(
                new Phrase("the body was not read: Content-Type is {type} (expected: {form})")
                        .with("type", contentType().map(Phrase::of).orElse(missing))
                        .with("form", FORM));
    }

    /**
     * Returns the {@code Content-Encoding} header if it says that the body is compressed. The
     * result is empty for methods whose body is never parsed, such as {@code GET}.
     */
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
        if (query == null) {
            query =
                    target.query().isEmpty()
                            ? RequestParameters.none()
                            : new RequestParameters.Form(
                                    target.queryBytes(), UTF_8, !WITH_FORM.contains(method()));
        }
        return query;
    }

    private RequestParameters form() {
        if (form == null) {
            form =
                    body.length > 0 && WITH_FORM.contains(method())
                            ? parseBody()
                            : RequestParameters.none();
        }
        return form;
    }

    private RequestParameters parseBody() {
        String type = contentType().orElse("");
        if (isOfType(FORM)) {
            return new RequestParameters.Form(body, FormCharset.of(type, body), false);
        }
        return isOfType(MULTIPART)
                ? new RequestParameters.Multipart(type, body)
                : RequestParameters.none();
    }

    private boolean isOfType(String type) {
        return contentType().orElse("").regionMatches(true, 0, type, 0, type.length());
    }

    /** Returns why the URI of the request is invalid, or an empty phrase if it is valid. */
    Phrase targetError() {
        return target.error();
    }

    /**
     * Returns whether the body and the parameters have been freed. A long poll frees them when it
     * starts to wait.
     */
    boolean isReleased() {
        return isReleased;
    }

    /** Sets the holding that counts the body. Set it before the handler of the call runs. */
    void countIn(BufferBudget.Holding ofBody) {
        holding = ofBody;
    }

    /** Frees the body and the parameters of the request, because they may use much memory. */
    void release() {
        body = NOTHING;
        query = RequestParameters.none();
        form = RequestParameters.none();
        isReleased = true;
        if (holding != null) {
            holding.close();
        }
    }

    /**
     * Runs a task if the client disconnects. Only the HTTP server uses this method; handlers use
     * {@link #disconnected()}.
     */
    void onDisconnect(Runnable task) {
        var _ = disconnected.thenRun(task);
    }

    /** Completes the stage that {@link #shutdown()} returns. */
    void signalShutdown() {
        shutdown.complete(null);
    }

    /** Completes the stage that {@link #disconnected()} returns. */
    void signalDisconnect() {
        disconnected.complete(null);
    }
}
