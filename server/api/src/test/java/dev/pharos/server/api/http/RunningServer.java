package dev.pharos.server.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.Router.Section;
import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.api.net.LoopClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** An HTTP server on a free port, with a few endpoints for tests. */
final class RunningServer implements AutoCloseable {
    static final Duration LONG = Duration.ofMinutes(5);

    /** Answers an error with its message, and a status for its kind. */
    static final ErrorResponder FAULTS =
            new ErrorResponder() {
                @Override
                public HttpResponse response(HttpCall call, Throwable failure) {
                    if (!(failure instanceof FaultException refused)) {
                        return HttpResponse.text(500, "defect");
                    }
                    int status =
                            switch (refused.fault()) {
                                case Fault.TooLarge _ -> 413;
                                case Fault.Busy _, Fault.Unavailable _ -> 503;
                                case Fault.Invalid _ -> 400;
                                default -> 409;
                            };
                    return HttpResponse.text(status, refused.fault().message());
                }

                @Override
                public HttpResponse notFound(HttpCall call) {
                    return HttpResponse.text(404, "nothing at " + call.path());
                }

                @Override
                public HttpResponse methodNotAllowed(HttpCall call, Set<String> allowed) {
                    return HttpResponse.text(405, String.join(",", allowed));
                }
            };

    final LoopClock clock = new LoopClock(2);
    final EventLoops loops = clock.loops();
    final HttpServer server;
    final int port;
    final Map<String, CompletableFuture<HttpResponse>> parked = new ConcurrentHashMap<>();
    final Map<String, HttpCall> calls = new ConcurrentHashMap<>();
    final AtomicInteger gone = new AtomicInteger();
    final Queue<AccessListener.Access> accesses = new ConcurrentLinkedQueue<>();
    private final List<RawHttpClient> clients = new ArrayList<>();

    RunningServer(HttpLimits limits) {
        Section section = new Section("/t", routes(), FAULTS);
        server =
                new HttpServer(
                        loops,
                        limits,
                        Router.of(List.of(section), FAULTS),
                        AllowedOrigins.of("http://a.example, http://b.example"),
                        accesses::add);
        try {
            port =
                    server.start(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                            "server.port",
                            Optional.empty());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a server with limits that no test reaches by accident. */
    static RunningServer standard() {
        return new RunningServer(HttpLimits.STANDARD);
    }

    static HttpLimits limits(HttpLimits.Timeouts timeouts) {
        HttpLimits standard = HttpLimits.STANDARD;
        return new HttpLimits(standard.sizes(), timeouts, standard.counts());
    }

    static HttpLimits limits(HttpLimits.Sizes sizes) {
        HttpLimits standard = HttpLimits.STANDARD;
        return new HttpLimits(sizes, standard.timeouts(), standard.counts());
    }

    static HttpLimits limits(HttpLimits.Counts counts) {
        HttpLimits standard = HttpLimits.STANDARD;
        return new HttpLimits(standard.sizes(), standard.timeouts(), counts);
    }

    RawHttpClient connect() throws IOException {
        RawHttpClient client = new RawHttpClient(port);
        clients.add(client);
        return client;
    }

    HttpCall call(String id) {
        return requireNonNull(calls.get(id));
    }

    void answerParked(String id, String text) {
        requireNonNull(parked.get(id)).complete(HttpResponse.text(200, text));
    }

    /** Returns whether a new client is served normally. */
    boolean serves() throws IOException {
        try (RawHttpClient client = new RawHttpClient(port)) {
            return client.ask("GET", "/t/echo?a=1").response().body().equals("a=[1]");
        }
    }

    @Override
    public void close() throws IOException {
        for (RawHttpClient client : clients) {
            client.close();
        }
        server.close();
        loops.close();
    }

    private List<Route> routes() {
        return List.of(
                route("GET", "/t/echo", RunningServer::echo),
                route("POST", "/t/echo", RunningServer::echo),
                route("PUT", "/t/echo", RunningServer::echo),
                route("POST", "/t/size", RunningServer::size),
                route("POST", "/t/thread", RunningServer::thread),
                route("GET", "/t/big", RunningServer::largeAnswer),
                route("GET", "/t/stream", RunningServer::stream),
                route("GET", "/t/later", this::later),
                route("GET", "/t/throws", _ -> refuse()),
                route("GET", "/t/fails", call -> later(call).thenCompose(_ -> refuse())),
                route("GET", "/t/defect", _ -> defect()),
                route(Route.Mode.LONG_POLL, "GET", "/t/park", this::park),
                route(Route.Mode.LONG_POLL, "POST", "/t/park", this::park),
                route(Route.Mode.BLOCKING, "GET", "/t/block", RunningServer::block));
    }

    /** Returns the kind of thread that the endpoint runs on. */
    private static CompletableFuture<HttpResponse> thread(HttpCall call) {
        boolean isVirtual = Thread.currentThread().isVirtual();
        int length = call.parameter("a").orElse("").length();
        return CompletableFuture.completedFuture(
                HttpResponse.text(200, (isVirtual ? "virtual " : "loop ") + length));
    }

    private static CompletableFuture<HttpResponse> echo(HttpCall call) {
        StringBuilder text = new StringBuilder();
        for (String name : call.parameterNames()) {
            text.append(name).append('=').append(call.parameters(name));
        }
        return completedFuture(HttpResponse.text(200, text.toString()));
    }

    private static CompletableFuture<HttpResponse> size(HttpCall call) {
        int content = call.parameter("content").map(String::length).orElse(-1);
        return completedFuture(HttpResponse.text(200, call.body().length + " " + content));
    }

    private static CompletableFuture<HttpResponse> largeAnswer(HttpCall call) {
        int bytes = call.parameter("bytes").map(Integer::parseInt).orElseThrow();
        return completedFuture(HttpResponse.text(200, "x".repeat(bytes)));
    }

    /** Streams the requested number of bytes. With the parameter {@code fails}, it then fails. */
    private static CompletableFuture<HttpResponse> stream(HttpCall call) {
        int bytes = call.parameter("bytes").map(Integer::parseInt).orElseThrow();
        WrittenBody.Content content =
                out -> {
                    out.write("x".repeat(bytes).getBytes(UTF_8));
                    if (call.parameter("fails").isPresent()) {
                        throw new IOException("a failure that the test wants");
                    }
                };
        WrittenBody body = WrittenBody.start(call, Thread::startVirtualThread, content);
        return completedFuture(HttpResponse.of("text/plain", body));
    }

    private CompletableFuture<HttpResponse> later(HttpCall call) {
        String text = call.parameter("say").orElse("");
        return CompletableFuture.supplyAsync(() -> HttpResponse.text(200, text));
    }

    private CompletableFuture<HttpResponse> park(HttpCall call) {
        CompletableFuture<HttpResponse> response = new CompletableFuture<>();
        String id = call.parameter("id").orElse("");
        calls.put(id, call);
        parked.put(id, response);
        var _ =
                call.disconnected()
                        .thenRun(
                                () -> {
                                    parked.remove(id);
                                    gone.incrementAndGet();
                                });
        return response;
    }

    private static CompletableFuture<HttpResponse> block(HttpCall call) {
        byte[] who = (Thread.currentThread().isVirtual() ? "virtual" : "loop").getBytes(UTF_8);
        return completedFuture(HttpResponse.of(200, "", who));
    }

    private static CompletableFuture<HttpResponse> refuse() {
        throw new FaultException(new Fault.Invalid("port", "70000", Phrase.of("1..65535")));
    }

    private static CompletableFuture<HttpResponse> defect() {
        throw new IllegalStateException("a failure that the test wants");
    }

    private static Route route(String method, String path, Route.Handler handler) {
        return new Route(
                method, path, Route.Mode.NON_BLOCKING, Authenticator.NONE, Set.of(), handler);
    }

    private static Route route(Route.Mode mode, String method, String path, Route.Handler handler) {
        return new Route(method, path, mode, Authenticator.NONE, Set.of(), handler);
    }
}
