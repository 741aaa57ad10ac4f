package dev.pharos.server.api.config;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Api.CONFIG_V1;
import static dev.pharos.server.api.endpoint.Field.text;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.Capacity.Kind;
import dev.pharos.core.config.Capacity.Scope;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.config.ConfigJson;
import dev.pharos.server.api.response.ConfigResponses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import dev.pharos.server.service.config.namespace.CapacityService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Shows and sets the capacity limits of groups and namespaces, as Nacos 2.5.1 and 3.0.3 do. */
public record CapacityEndpoints(CapacityService capacities) implements Endpoints {
    private static final String[] PATHS = {"/v1/cs/capacity", "/v3/admin/cs/capacity"};
    private static final String LIMITS = "quota, maxSize, maxAggrCount, maxAggrSize";

    /**
     * The group or namespace that the request names. If it names both, the namespace is used. In
     * API v1, a blank group means the whole cluster.
     */
    private static final Param<Optional<Scope>> SCOPE =
            Param.of(
                    text("namespaceId")
                            .optional()
                            .in(CONFIG_V1, text("tenant").nonBlank().optional()),
                    text("groupName").optional().in(CONFIG_V1, text("group").optional()),
                    CapacityEndpoints::scope);

    private static final Param<Capacity.Update> UPDATE =
            Param.of(
                    text("quota").integer().optional(),
                    text("maxSize").integer().optional(),
                    text("maxAggrCount").integer().optional(),
                    text("maxAggrSize").integer().optional(),
                    Capacity.Update::new);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Shows the limits and the usage of a namespace or a group")
                        .at(PATHS)
                        .takes(SCOPE)
                        .immediate(this::read),
                post(USER, "Sets the limits of a namespace or a group. For administrators only")
                        .at(PATHS)
                        .takes(SCOPE, UPDATE)
                        .async(this::limit));
    }

    private HttpResponse read(Request request) {
        Scope scope = request.get(SCOPE).orElse(null);
        if (scope == null) {
            return missing(request, subjects(request), ResultsV1.NO_DATA);
        }
        Consumer<JsonWriter> members =
                json ->
                        ConfigJson.capacity(
                                        json, capacities.capacity(scope), capacities.usage(scope))
                                .text(name(request, scope.kind()), scope.name());
        return request.api() == CONFIG_V1
                ? ConfigResponses.result(200, 200, null, json -> json.object("data", members))
                : Results.object(members);
    }

    private CompletionStage<HttpResponse> limit(Request request) {
        Scope scope = request.get(SCOPE).orElse(null);
        Capacity.Update update = request.get(UPDATE);
        if (scope == null || update.isEmpty()) {
            String names = scope == null ? subjects(request) : LIMITS;
            return completedStage(missing(request, names, json -> json.flag("data", false)));
        }
        String message =
                "successfully updated the capacity information configuration of %s to %s"
                        .formatted(name(request, scope.kind()), scope.name());
        HttpResponse done =
                request.api() == CONFIG_V1
                        ? ConfigResponses.result(200, 200, message, json -> json.flag("data", true))
                        : Results.flag(true);
        return capacities.limit(request.caller(), scope, update).thenApply(_ -> done);
    }

    private static Optional<Scope> scope(Optional<String> namespace, Optional<String> group) {
        return namespace
                .map(id -> new Scope(Kind.NAMESPACE, Namespace.of(id).id()))
                .or(() -> group.map(name -> new Scope(Kind.GROUP, name.strip())));
    }

    private static String name(Request request, Kind kind) {
        if (request.api() == CONFIG_V1) {
            return kind == Kind.GROUP ? "group" : "tenant";
        }
        return kind == Kind.GROUP ? "groupName" : "namespaceId";
    }

    private static String subjects(Request request) {
        return name(request, Kind.GROUP) + ", " + name(request, Kind.NAMESPACE);
    }

    /**
     * Refuses a request that has none of the parameters in {@code names}. For API v1, this method
     * returns the error as a JSON response. For other APIs, it throws.
     */
    private static HttpResponse missing(Request request, String names, Consumer<JsonWriter> data) {
        FaultException refusal =
                Field.invalid(names, "", new Phrase("at least one of these parameters"));
        if (request.api() != CONFIG_V1) {
            throw refusal;
        }
        return ConfigResponses.result(400, 400, refusal.fault().message(), data);
    }
}
