package dev.pharos.server.api.endpoint;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.json.IpAddressParser;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.config.ListenedConfig;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.Principal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A call of an endpoint, with the parsed values of its parameters. */
public final class Request {
    private static final List<String> SDKS = List.of("nacos-", "vip-client", "unit-nginx");

    private final HttpCall call;
    private final Api api;
    private final String route;
    private final List<Param.Step> steps;
    private final Object[] values;
    private final Optional<SentFields> own;

    /**
     * Parses the parameters of a call. Fails with {@code Invalid} if a parameter is missing or
     * invalid.
     *
     * @param route the path of the route, including the context path
     * @param own the fields of the call if it belongs to Pharos' own API
     */
    Request(
            HttpCall call,
            Api api,
            String route,
            List<Param.Step> steps,
            Optional<SentFields> own) {
        this.own = own;
        this.call = call;
        this.api = api;
        this.route = route;
        this.steps = steps;
        this.values = new Object[steps.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = steps.get(i).reader().apply(this);
        }
    }

    /**
     * Returns the value of a parameter. The endpoint must have declared the parameter, either
     * directly or as a part of another parameter.
     */
    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // The parameter's reader returns a T.
    public <T> T get(Param<T> param) {
        for (int i = 0; i < values.length; i++) {
            if (steps.get(i).param() == param) {
                return (T) values[i];
            }
        }
        throw new IllegalStateException(route + " reads a parameter that it does not declare");
    }

    public HttpCall call() {
        return call;
    }

    public Api api() {
        return api;
    }

    /** Returns all values of a parameter. */
    List<String> parameters(String name) {
        return own.isPresent() ? own.get().values(name) : call.parameters(name);
    }

    /** Returns the value of a parameter. Fails with {@code Invalid} if its values differ. */
    Optional<String> parameter(String name) {
        return HttpCall.onlyValue(name, parameters(name));
    }

    JsonObject jsonBody() {
        return own.flatMap(SentFields::json).orElseGet(() -> Json.parse(call.body()));
    }

    String pathEnd() {
        return call.path().substring(Math.min(call.path().length(), route.indexOf('*')));
    }

    /**
     * Returns the caller of the request. Each API takes the caller's details from different headers
     * and parameters, as in Nacos 2.5.1.
     */
    public Caller caller() {
        Caller caller = caller(call, api, call.principal());
        for (Object value : values) {
            if (value instanceof ExpectedVersion expected && !expected.isAny()) {
                return caller.expecting(expected);
            }
        }
        return caller;
    }

    /** Returns the first service or configuration that the parameters name. */
    public Optional<Resource> resource() {
        return Stream.of(values).flatMap(value -> resource(value).stream()).findFirst();
    }

    private static Optional<Resource> resource(Object value) {
        return switch (value) {
            case ServiceName service -> Optional.of(Resource.of(service));
            case ConfigKey key -> Optional.of(Resource.of(key));
            case ListenedConfig listened -> resource(listened.key());
            case List<?> all when !all.isEmpty() -> resource(all.getFirst());
            default -> Optional.empty();
        };
    }

    /** Works like {@link #caller()}, for a request about MCP servers, agents, skills or prompts. */
    public Caller aiCaller() {
        return caller().inAiApi();
    }

    /** Works like {@link #caller()}, for a call that has not reached its endpoint yet. */
    public static Caller caller(HttpCall call, Api api, Principal principal) {
        Caller caller = sender(call, api, principal);
        return call.wantsCodedErrors() ? caller.with(Deadline.OPERATOR) : caller;
    }

    private static Caller sender(HttpCall call, Api api, Principal principal) {
        String ip = ip(call);
        Optional<String> version = call.header("Client-Version");
        String agent = call.header("User-Agent").orElse("");
        if (api == Api.NAMING_V1 || api == Api.CONSOLE_V1 || api == Api.PROMETHEUS) {
            String app = call.parameter("app").orElse("");
            return new Caller(
                    call.socketIp(),
                    version.filter(Request::isSdk).orElse(agent),
                    app,
                    principal,
                    ip);
        }
        Optional<String> named = api == Api.CONFIG_V1 ? Optional.empty() : call.parameter("app");
        String app =
                named.map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .or(() -> call.headerText("Client-AppName"))
                        .orElse("");
        Caller caller =
                new Caller(ip, version.orElse(agent), app, principal, ip).from(call.socketIp());
        boolean isPlainRead = api.generation() < 3 && call.method().equals("GET");
        return isPlainRead ? caller : caller.withToken(() -> AccessTokens.of(call));
    }

    /**
     * Returns the client's address. It is taken from a proxy header if the request has such a
     * header.
     */
    public String ip() {
        return ip(call);
    }

    /** Works like {@link #ip()}, for a call that has not reached its endpoint yet. */
    public static String ip(HttpCall call) {
        return IpAddressParser.clientAddress(call::header, call.socketIp());
    }

    private static boolean isSdk(String agent) {
        String lower = agent.toLowerCase(Locale.ROOT);
        return SDKS.stream().anyMatch(lower::startsWith);
    }
}
