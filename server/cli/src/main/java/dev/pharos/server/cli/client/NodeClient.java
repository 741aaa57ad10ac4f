package dev.pharos.server.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.console.DataAge;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.httpclient.OutgoingRequest;
import dev.pharos.server.httpclient.OutgoingRequest.Route;
import dev.pharos.server.httpclient.SizeLimit;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.tls.ClientTls;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** An HTTP client for one node. */
public final class NodeClient {
    private static final Phrase CLIENT_CERTIFICATE =
            new Phrase("if the node requires a client certificate, add --cert FILE and --key FILE");

    private static final int PAGE = 500;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /** After each such period without an answer, the client checks that the node is alive. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The time after which the client gives up, even if the node is alive. */
    private static final Duration ANSWER_MAX = Duration.ofMinutes(15);

    private static final Duration READ_TIMEOUT = ANSWER_MAX.plus(PATIENCE);
    private static final Duration HEALTH_CHECK = Duration.ofSeconds(15);
    private static final String LIVENESS = "/v1/console/health/liveness";
    private static final String USUAL_CONTEXT = "/nacos";
    private static final String SERVER = "--server";
    private static final String ENVELOPE_START = "{\"code\":";

    /** The name of the command line option that sets the address. Error messages mention it. */
    private String option = SERVER;

    private String base;
    private String token = "";
    private Optional<ClientTls> tls = Optional.empty();
    private boolean isOwnNode;
    private Duration patience = PATIENCE;
    private Consumer<Phrase> staleWarning = _ -> {};
    private @Nullable SSLSocketFactory sockets;

    /**
     * The URL to try if the first request gets a 404. It is the base URL without {@code /nacos}.
     * The field is cleared after the first response.
     */
    private String root = "";

    /**
     * The HTTP status and body that a node has returned.
     *
     * @param error the message of a refusal in both languages. Nacos does not send it.
     */
    public record Response(int status, String body, Optional<Phrase> error, boolean isNotFound) {

        private static Response of(OutgoingRequest.Response response) {
            return of(response.status(), response.body());
        }

        /**
         * Reads an answer that may be a coded error. The node wraps a plain-text error of the API
         * v1 in JSON, and this method unwraps it. So callers see the same text from every server.
         */
        static Response of(int status, String body) {
            JsonObject envelope =
                    status == HttpURLConnection.HTTP_OK ? JsonObject.EMPTY : envelopeIn(body);
            if (!(envelope.members().get("error") instanceof JsonObject texts && texts.has("en"))) {
                return new Response(status, body, Optional.empty(), false);
            }
            String english = texts.text("en", "");
            Phrase error = Phrase.computed(language -> texts.text(language.toString(), english));
            String plain = envelope.has("data") ? body : envelope.scalar("message").orElse(body);
            return new Response(
                    status, plain, Optional.of(error), texts.text("code", "").equals("not-found"));
        }

        /**
         * Returns the envelope in the body. Returns an empty object for any other body, such as the
         * error page of a proxy.
         */
        private static JsonObject envelopeIn(String body) {
            return body.startsWith(ENVELOPE_START)
                    ? Json.read(body).orElse(JsonObject.EMPTY)
                    : JsonObject.EMPTY;
        }

        /**
         * Returns the reason for a refusal. It stays English if the node has sent no Chinese text.
         */
        public Phrase reason() {
            return error.orElseGet(() -> Phrase.of(uncodedReason()));
        }

        /** Returns the error message in a v2 or v3 envelope, or else the whole body. */
        private String uncodedReason() {
            JsonObject envelope = envelopeIn(body);
            String message = envelope.scalar("message").orElse(body.strip());
            // Leaves out the standard message of a result code, such as "server error", when the
            // data field has a more exact reason.
            boolean isStandard =
                    Stream.of(ResultCode.values())
                            .map(ResultCode::message)
                            .anyMatch(message::equals);
            return envelope.scalar("data")
                    .filter(data -> !data.isBlank() && !data.equals("false"))
                    .map(data -> isStandard || data.equals(message) ? data : message + ": " + data)
                    .orElse(message);
        }

        public boolean isSuccess() {
            return status == HttpURLConnection.HTTP_OK;
        }

        /**
         * Returns whether this is the error that the v2 and v3 APIs return for an unknown service.
         */
        public boolean isMissingService() {
            return status == HttpURLConnection.HTTP_BAD_REQUEST
                    && body.startsWith("{")
                    && Json.parse(body).integer("code", 0) == ResultCode.SERVICE_NOT_FOUND.number();
        }
    }

    /** Thrown when no node answers at the address. */
    public static final class UnreachableException extends PhrasedException {
        private static final long serialVersionUID = 1;

        public UnreachableException(Phrase message, @Nullable IOException cause) {
            super(message, cause);
        }
    }

    /**
     * Thrown when a change was sent but no answer arrived. The node may or may not have made the
     * change.
     */
    public static final class OutcomeUnknownException extends PhrasedException {
        private static final long serialVersionUID = 1;

        private OutcomeUnknownException(Phrase message, IOException cause) {
            super(message, cause);
        }
    }

    /** Creates a client for a base URL, which is the part of the URL before {@code /v1}. */
    public NodeClient(String base) {
        this.base = base;
    }

    /**
     * Sets a callback that is called when the node warns that its data may be out of date. Only the
     * first warning is reported.
     */
    public void onStaleData(Consumer<Phrase> warning) {
        staleWarning = warning;
    }

    /** Shortens the time between two checks of a slow node, for tests. */
    NodeClient withPatience(Duration other) {
        patience = other;
        return this;
    }

    /** Sets the certificates to use for HTTPS. */
    public NodeClient withTls(ClientTls other) {
        tls = Optional.of(other);
        return this;
    }

    /** Logs in, and sends the token with every request. */
    public NodeClient loggedIn(String user, String password) throws IOException {
        Response response = post("/v1/auth/login", Map.of("username", user, "password", password));
        return withToken(object(response).text("accessToken", ""));
    }

    /** Sends this token with every request. */
    public NodeClient withToken(String other) {
        token = other;
        return this;
    }

    /**
     * Creates a client for a node on this machine, whose address was read from its data folder.
     * Over HTTPS the client accepts any certificate, because a node's certificate is rarely issued
     * for its local address.
     */
    public static NodeClient forOwnNode(String base, ClientTls certificates, String token) {
        NodeClient client = new NodeClient(base).withTls(certificates);
        client.token = token;
        client.isOwnNode = true;
        return client;
    }

    /** Creates a client for the address given with {@code --server}. */
    public static NodeClient forAddress(String address) throws IOException {
        return forAddress(SERVER, address);
    }

    /**
     * Creates a client for an address that a user has typed. The scheme and the context path are
     * optional.
     *
     * @param option the name of the command line option or of the variable that gave the address
     */
    public static NodeClient forAddress(String option, String address) throws IOException {
        String whole = address.contains("://") ? address : "http://" + address;
        Optional<URI> uri = uri(whole);
        if (uri.isEmpty()
                || uri.get().getHost() == null
                || !uri.get().getScheme().matches("https?")) {
            throw new PhrasedException(
                    new Phrase("{option} {address} (expected: HOST:PORT)")
                            .with("option", option)
                            .with("address", address));
        }
        NodeClient client = new NodeClient(whole.replaceAll("/$", ""));
        // A message can suggest only an option, and --server overrides a variable.
        client.option = option.startsWith("-") ? option : SERVER;
        if (List.of("", "/").contains(uri.get().getPath())) {
            client.root = client.base;
            client.base += USUAL_CONTEXT;
        }
        return client;
    }

    private static Optional<URI> uri(String text) {
        try {
            return Optional.of(new URI(text));
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    public String base() {
        return base;
    }

    public Response find(String path, Map<String, String> parameters) throws IOException {
        return ask("GET", path + "?" + Forms.encode(parameters), Map.of(), "");
    }

    public Response send(String path, Map<String, String> headers, Map<String, String> parameters)
            throws IOException {
        return ask("POST", path, headers, Forms.encode(parameters));
    }

    public Response post(String path, Map<String, String> parameters) throws IOException {
        return send(path, Map.of(), parameters);
    }

    public Response put(String path, Map<String, String> parameters) throws IOException {
        return ask("PUT", path, Map.of(), Forms.encode(parameters));
    }

    public Response delete(String path, Map<String, String> parameters) throws IOException {
        return ask("DELETE", path + "?" + Forms.encode(parameters), Map.of(), "");
    }

    /**
     * Sends a write request and never retries it. In contrast, the other methods of this class let
     * the JDK retry a request when the connection breaks.
     *
     * @throws OutcomeUnknownException if the node was reached but did not answer
     */
    public Response change(
            String method, String path, Map<String, String> query, String type, byte[] body)
            throws IOException {
        String target = path + "?" + Forms.encode(query);
        OutgoingRequest request =
                request(method, target, Map.of("Content-Type", type), body, READ_TIMEOUT)
                        .withoutRetry();
        try {
            whileAlive(request::connect);
        } catch (IOException e) {
            throw silent(e);
        }
        Response response;
        try {
            response = Response.of(whileAlive(() -> request.send(SizeLimit.NONE)));
        } catch (IOException e) {
            throw new OutcomeUnknownException(
                    new Phrase("{node} has not answered: {reason}")
                            .with("node", base)
                            .with("reason", Phrase.messageOf(e)),
                    e);
        }
        return isAtRoot(response) ? change(method, path, query, type, body) : response;
    }

    /** Sends a form as a write request, which is never retried. */
    public Response change(String method, String path, Map<String, String> form)
            throws IOException {
        return change(method, path, Map.of(), Forms.TYPE, Forms.encode(form).getBytes(UTF_8));
    }

    /** Returns a JSON object. Fails with the node's message when the response is an error. */
    public JsonObject object(String path, Map<String, String> parameters) throws IOException {
        return object(find(path, parameters));
    }

    public JsonObject object(Response response) throws IOException {
        requireSuccess(response);
        return Json.parse(response.body());
    }

    /** Returns the {@code data} object of an answer of the API v3, or fails if it has none. */
    public JsonObject data(JsonObject envelope) throws IOException {
        Phrase missing = new Phrase("{node} sent an answer without data").with("node", base);
        return envelope.object("data").orElseThrow(() -> new PhrasedException(missing));
    }

    /** Sends a POST request to the API v3, and returns the {@code data} object of the answer. */
    public JsonObject call(String path, Map<String, String> parameters) throws IOException {
        return data(object(post(path, parameters)));
    }

    /** Fails with the node's message if the response is an error. */
    public void requireSuccess(Response response) throws IOException {
        if (!response.isSuccess()) {
            throw refused(response);
        }
    }

    /**
     * Reads all pages of a search, and returns the items of all pages. Fails with the node's
     * message if a response is an error.
     *
     * @param search the parameters of the search, which may include {@code pageSize}
     * @param list the name of the JSON array that contains the items of a page
     */
    public List<JsonObject> pages(String path, Map<String, String> search, String list)
            throws IOException {
        return pages(search, Integer.MAX_VALUE, query -> object(path, query).objects(list));
    }

    /** Reads the items of one page. */
    public interface PageReader<T> {
        List<T> read(Map<String, String> query) throws IOException;
    }

    public static <T> List<T> pages(Map<String, String> search, int limit, PageReader<T> reader)
            throws IOException {
        List<T> all = new ArrayList<>();
        Map<String, String> query = new TreeMap<>(search);
        query.putIfAbsent("pageSize", String.valueOf(Math.min(limit, PAGE)));
        int size = Integer.parseInt(query.get("pageSize"));
        for (int page = 1; ; page++) {
            query.put("pageNo", String.valueOf(page));
            List<T> items = reader.read(query);
            all.addAll(items);
            if (items.size() < size || all.size() >= limit) {
                return all.subList(0, Math.min(limit, all.size()));
            }
        }
    }

    public PhrasedException refused(Response response) {
        boolean isDenied = response.status() == HttpURLConnection.HTTP_FORBIDDEN;
        // Convert times only for status 403, which can name the expiry of a token. Other errors may
        // quote the user's input, which must stay unchanged.
        Phrase reason = isDenied ? response.reason().map(Words::withLocalTimes) : response.reason();
        Phrase message =
                new Phrase("{node} answers {status}: {reason}")
                        .with("node", base)
                        .with("status", response.status())
                        .with("reason", reason);
        if (isDenied && token.isEmpty()) {
            message = message.plus(new Phrase(" (to log in, set PHAROS_USER and PHAROS_PASSWORD)"));
        }
        if (reason.english().matches("namespace \\S+ not found")) {
            message =
                    message.plus(
                            new Phrase(" (pharos namespace list shows the existing namespaces)"));
        }
        return response.isNotFound()
                ? new NotFoundException(message)
                : new PhrasedException(message);
    }

    /**
     * Downloads a body of any size into a file. Fails with the node's message if the response is an
     * error.
     */
    public void download(String method, String path, Path to) throws IOException {
        OutgoingRequest request = request(method, path, Map.of(), new byte[0], READ_TIMEOUT);
        if (method.equals("POST")) {
            request.withoutRetry();
        }
        Response refusal;
        try {
            int status = whileAlive(request::start);
            if (status == HttpURLConnection.HTTP_OK) {
                try (InputStream body = request.responseBody();
                        OutputStream out = Files.newOutputStream(to)) {
                    body.transferTo(out);
                } catch (IOException e) {
                    throw new PhrasedException(
                            new Phrase("the download from {node} has failed: {reason}")
                                    .with("node", base)
                                    .with("reason", Phrase.messageOf(e)),
                            e);
                }
                return;
            }
            try (InputStream body = request.responseBody()) {
                refusal = Response.of(status, new String(body.readAllBytes(), UTF_8));
            }
            if (isAtRoot(refusal)) {
                download(method, path, to);
                return;
            }
        } catch (ConnectException | UnknownHostException e) {
            throw silent(e);
        }
        throw refused(refusal);
    }

    private OutgoingRequest request(
            String method, String path, Map<String, String> headers, byte[] body, Duration timeout)
            throws IOException {
        Map<String, String> all = new TreeMap<>(headers);
        all.putIfAbsent(HttpCall.ERRORS_HEADER, HttpCall.CODED_ERRORS);
        if (!token.isEmpty()) {
            all.putIfAbsent("Authorization", "Bearer " + token);
        }
        var options =
                new OutgoingRequest.Options(
                        Route.PROXY_AND_REDIRECTS, CONNECT_TIMEOUT, timeout, sockets());
        return new OutgoingRequest(options, method, URI.create(base + path), all, body);
    }

    /** All requests share one factory, so that they reuse the TLS session. */
    private Optional<SSLSocketFactory> sockets() throws IOException {
        if (sockets == null && tls.isPresent() && base.startsWith("https:")) {
            sockets = isOwnNode ? tls.get().unverifiedSockets() : tls.get().sockets();
        }
        return Optional.ofNullable(sockets);
    }

    /** Sends a request whose path already has its query. The form may be empty. */
    public Response ask(String method, String path, Map<String, String> headers, String form)
            throws IOException {
        try {
            Map<String, String> all = new TreeMap<>(headers);
            if (!form.isEmpty()) {
                all.put("Content-Type", Forms.TYPE);
            }
            OutgoingRequest request =
                    request(method, path, all, form.getBytes(UTF_8), READ_TIMEOUT);
            OutgoingRequest.Response answer = whileAlive(() -> request.send(SizeLimit.NONE));
            Optional<String> warning = answer.header(DataAge.HEADER);
            if (warning.isPresent()) {
                staleWarning.accept(
                        Phrase.computed(language -> translated(answer, language, warning.get())));
                staleWarning = _ -> {};
            }
            Response response = Response.of(answer);
            return isAtRoot(response) ? ask(method, path, headers, form) : response;
        } catch (IOException e) {
            throw silent(e);
        }
    }

    /**
     * Runs an exchange, and waits for as long as the node shows that it is alive. A large request
     * can take minutes, so a timeout alone cannot tell a slow node from a hanging node.
     */
    private <T> T whileAlive(Callable<T> exchange) throws IOException {
        FutureTask<T> task = new FutureTask<>(exchange);
        Thread.ofPlatform().daemon().start(task);
        for (Duration waited = patience; ; waited = waited.plus(patience)) {
            try {
                return task.get(patience.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException _) {
                if (waited.compareTo(ANSWER_MAX) >= 0) {
                    throw new PhrasedException(
                            new Phrase(
                                            "{node} is running, but has not finished the request in"
                                                    + " {minutes} minutes (check it with pharos"
                                                    + " doctor)")
                                    .with("node", base)
                                    .with("minutes", waited.toMinutes()));
                }
                if (!isAlive() && !task.isDone()) {
                    throw new UnreachableException(
                            new Phrase(
                                            "{node} accepts connections, but answers neither the"
                                                    + " request nor a health check (the node may be"
                                                    + " paused or overloaded; select another"
                                                    + " node with"
                                                    + " {option} HOST:PORT)")
                                    .with("node", base)
                                    .with("option", option),
                            null);
                }
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException failure
                        ? failure
                        : new IOException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException(e);
            }
        }
    }

    /** Returns whether the node answers a health check, with any status. */
    private boolean isAlive() {
        try {
            request("GET", LIVENESS, Map.of(), new byte[0], HEALTH_CHECK).send(SizeLimit.NONE);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static String translated(
            OutgoingRequest.Response answer, Language language, String warning) {
        return language.isEnglish()
                ? warning
                : answer.header(DataAge.translatedHeader(language))
                        .map(sent -> URLDecoder.decode(sent, UTF_8))
                        .orElse(warning);
    }

    /**
     * Handles a node that has no context path. If the response is a 404 and the node answers
     * without {@code /nacos}, this client switches to that URL and returns true.
     */
    private boolean isAtRoot(Response response) throws IOException {
        String other = root;
        root = "";
        if (other.isEmpty() || response.status() != HttpURLConnection.HTTP_NOT_FOUND) {
            return false;
        }
        NodeClient client = new NodeClient(other);
        client.tls = tls;
        if (!client.find(LIVENESS, Map.of()).isSuccess()) {
            return false;
        }
        base = other;
        return true;
    }

    private IOException silent(IOException e) {
        if (e instanceof PhrasedException) {
            return e;
        }
        if (e instanceof SSLException) {
            return new PhrasedException(
                    new Phrase("the TLS handshake failed with {node}: {reason}")
                            .with("node", base)
                            .with("reason", refusal(e)),
                    e);
        }
        Phrase reason =
                e instanceof UnknownHostException
                        ? new Phrase("unknown host {host}").with("host", Phrase.messageOf(e))
                        : Phrase.messageOf(e);
        boolean isBroken = isBroken(e);
        Phrase remedy =
                new Phrase("start the node, or select another node with {option} HOST:PORT")
                        .with("option", option);
        if (isBroken && base.startsWith("https:")) {
            // Suggest a client certificate, even though there was no TLS error. A node that rejects
            // the certificate may close the connection before the TLS error reaches this client.
            remedy =
                    new Phrase("{first}; otherwise {second}")
                            .with("first", CLIENT_CERTIFICATE)
                            .with("second", remedy);
        } else if (isBroken && e instanceof SocketException) {
            remedy = new Phrase("the address may need https://; {remedy}").with("remedy", remedy);
        }

        return new UnreachableException(
                new Phrase("no node answers at {node}: {reason} ({remedy})")
                        .with("node", base)
                        .with("reason", reason)
                        .with("remedy", remedy),
                e);
    }

    /**
     * Returns whether the failure happened after the connection was established, for example
     * because it was closed or the answer was not understood.
     */
    public static boolean isBroken(IOException failure) {
        return !(failure instanceof ConnectException
                || failure instanceof NoRouteToHostException
                || failure instanceof UnknownHostException
                || failure instanceof SocketTimeoutException);
    }

    private static boolean isUntrusted(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(
                        one ->
                                one instanceof CertPathBuilderException
                                        || one instanceof CertPathValidatorException);
    }

    /** Returns the reason for a TLS failure, together with advice. */
    private static Phrase refusal(IOException e) {
        Phrase reason = Phrase.messageOf(e);
        String text = reason.english();
        Phrase remedy;
        if (isUntrusted(e)) {
            reason = new Phrase("its certificate is not trusted");
            remedy = new Phrase("give the certificate of its issuer with --cacert FILE");
        } else if (text.contains("fatal alert")) {
            remedy = CLIENT_CERTIFICATE;
        } else if (text.contains("plaintext") || text.contains("unrecognized SSL message")) {
            remedy = new Phrase("if the node does not use TLS, use http://");
        } else {
            remedy = new Phrase("check that the node's certificate is valid for this host name");
        }
        return new Phrase("{reason} ({remedy})").with("reason", reason).with("remedy", remedy);
    }
}
