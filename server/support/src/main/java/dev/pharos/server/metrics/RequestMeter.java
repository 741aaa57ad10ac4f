package dev.pharos.server.metrics;

import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** Records the durations of HTTP and gRPC requests. The class is thread-safe and never blocks. */
public final class RequestMeter {
    private static final Set<String> METHODS =
            Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "PATCH", "OPTIONS");

    /** The path of the configuration API, without the context path. */
    private static final String CONFIGS = "/v1/cs/configs";

    private final String context;
    private final LabelledTimers<Http> http = new LabelledTimers<>();
    private final LabelledTimers<Rpc> rpc = new LabelledTimers<>();

    /** The labels of an HTTP request. {@code route} is empty if no route matched. */
    record Http(String method, String route, int status) {}

    /** The labels of a gRPC request. {@code errorCode} is 0 for success. */
    record Rpc(String type, int errorCode) {}

    RequestMeter(String context) {
        this.context = context;
    }

    /**
     * Records an HTTP request.
     *
     * @param route the path of the matching route, or an empty string. Never pass the requested
     *     path: each distinct value creates a new time series, so clients could fill the memory.
     */
    public void http(String method, String route, int status, long nanos) {
        String known = !route.isEmpty() || METHODS.contains(method) ? method : "UNKNOWN";
        http.record(new Http(known, route, status), nanos);
    }

    /**
     * Records a gRPC request.
     *
     * @param type a payload type that the node knows. Never pass an unknown type: each distinct
     *     value creates a new time series, so clients could fill the memory.
     */
    public void rpc(String type, int errorCode, long nanos) {
        rpc.record(new Rpc(type, errorCode), nanos);
    }

    /** Returns the number of all HTTP and gRPC requests since the start. */
    public long count() {
        return sum(_ -> true, _ -> true).count();
    }

    LabelledTimers<Http> http() {
        return http;
    }

    LabelledTimers<Rpc> rpc() {
        return rpc;
    }

    /**
     * Returns the {@code uri} label in the same form as Spring, which is the route without the
     * context path.
     */
    String uri(Http call) {
        if (call.route.isEmpty()) {
            return call.status == 404 ? "NOT_FOUND" : "UNKNOWN";
        }
        return call.route.startsWith(context) ? call.route.substring(context.length()) : call.route;
    }

    /** Returns the combined timers of HTTP and gRPC requests that read one configuration. */
    HistogramValues configReads() {
        return http.sum(call -> call.method.equals("GET") && uri(call).equals(CONFIGS))
                .plus(rpc.sum(request -> request.type.equals("ConfigQueryRequest")));
    }

    /** Returns the combined timers of requests that publish or remove one configuration. */
    HistogramValues configWrites() {
        Set<String> types = Set.of("ConfigPublishRequest", "ConfigRemoveRequest");
        return sum(
                call -> !call.method.equals("GET") && uri(call).equals(CONFIGS),
                request -> types.contains(request.type));
    }

    /**
     * Counts the configuration requests whose HTTP status or gRPC error code matches the predicate.
     */
    long configErrors(IntPredicate codes) {
        return sum(
                        call -> codes.test(call.status) && uri(call).startsWith("/v1/cs/"),
                        request ->
                                codes.test(request.errorCode) && module(request).equals("config"))
                .count();
    }

    private HistogramValues sum(Predicate<Http> calls, Predicate<Rpc> requests) {
        return http.sum(calls).plus(rpc.sum(requests));
    }

    /** Returns the Nacos module that a request type belongs to. */
    static String module(Rpc request) {
        if (request.type.startsWith("Config")) {
            return "config";
        }
        boolean internal =
                Set.of("HealthCheckRequest", "ServerCheckRequest", "UNKNOWN")
                        .contains(request.type);
        return internal ? "internal" : "naming";
    }
}
