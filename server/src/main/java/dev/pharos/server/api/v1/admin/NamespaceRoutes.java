package dev.pharos.server.api.v1.admin;

import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.NamespaceJson;
import dev.pharos.server.service.config.NamespaceService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * {@code /v1/console/namespaces}: lists, creates, changes and removes namespaces. Source: golden
 * 30-console-v1.
 */
final class NamespaceRoutes {
    private static final int ID_MAX = 128;

    private final NamespaceService namespaces;
    private final NamespaceJson namespaceJson;

    NamespaceRoutes(NamespaceService namespaces, NamespaceJson namespaceJson) {
        this.namespaceJson = namespaceJson;
        this.namespaces = namespaces;
    }

    /** Returns the routes. {@code root} ends in {@code /v1/console}. */
    List<Route> routes(String root) {
        return List.of(
                prompt("GET", root + "/namespaces", this::read),
                prompt("POST", root + "/namespaces", this::create),
                prompt("PUT", root + "/namespaces", this::update),
                prompt("DELETE", root + "/namespaces", this::remove));
    }

    private CompletionStage<HttpResponse> read(HttpCall call) {
        Optional<String> requestedId = call.parameter("customNamespaceId");
        if (says(call, "checkNamespaceIdExist", "true") && requestedId.isPresent()) {
            return now(truth(!requestedId.get().isBlank() && find(requestedId.get()).isPresent()));
        }
        if (says(call, "show", "all")) {
            String id = required(call, "namespaceId");
            NamespaceDefinition found =
                    find(id).orElseThrow(
                                    () -> new FaultException(new Fault.NotFound("namespace", id)));
            // Asked for by an empty id, the public namespace keeps it, also in 3.0.3.
            NamespaceJson shown = id.isEmpty() ? NamespaceJson.OF_2X : namespaceJson;
            int configs = namespaces.configCount(found.namespace());
            return now(
                    HttpResponse.json(
                            200, JsonWriter.object(json -> shown.members(json, found, configs))));
        }
        return now(list());
    }

    private HttpResponse list() {
        return HttpResponse.json(
                200,
                JsonWriter.object(
                        json ->
                                json.number("code", 200)
                                        .nullMember("message")
                                        .array("data", namespaces.all(), this::writeItem)));
    }

    private void writeItem(JsonWriter json, NamespaceDefinition definition) {
        json.element(members -> write(members, definition));
    }

    private CompletionStage<HttpResponse> create(HttpCall call) {
        String id = call.parameter("customNamespaceId").orElse("");
        String name = required(call, "namespaceName");
        String desc = call.parameter("namespaceDesc").orElse("");
        if (name.isBlank()) {
            return now(truth(false));
        }
        if (!id.isBlank() && namespaceJson.equals(NamespaceJson.OF_3X)) {
            requireWord(id);
        }
        if (!id.isBlank() && Namespace.of(id).isPublic()) {
            return now(truth(true)); // exists always: golden 30-console-v1/create-public
        }
        return namespaces
                .create(caller(call), id, name, desc)
                .thenApply(_ -> truth(true))
                .exceptionally(NamespaceRoutes::falseIfThere);
    }

    /** Nacos 3 refuses an id that earlier versions replaced (golden 55/create-bad-id). */
    private static void requireWord(String id) {
        AllowedCharacters.WORD
                .expected(id, ID_MAX)
                .ifPresent(
                        expected -> {
                            throw new FaultException(
                                    new Fault.Invalid("customNamespaceId", id, expected));
                        });
    }

    private CompletionStage<HttpResponse> update(HttpCall call) {
        Namespace namespace = Namespace.of(required(call, "namespace"));
        String name = required(call, "namespaceShowName");
        String desc = call.parameter("namespaceDesc").orElse("");
        return namespaces
                .update(caller(call), namespace, name, desc)
                .thenApply(_ -> truth(true))
                .exceptionally(NamespaceRoutes::trueIfAbsent);
    }

    private CompletionStage<HttpResponse> remove(HttpCall call) {
        return namespaces
                .remove(caller(call), Namespace.of(required(call, "namespaceId")))
                .thenApply(_ -> truth(true));
    }

    private Optional<NamespaceDefinition> find(String id) {
        return namespaces.findAny(Namespace.of(id));
    }

    private void write(JsonWriter json, NamespaceDefinition definition) {
        namespaceJson.members(json, definition, namespaces.configCount(definition.namespace()));
    }

    /** Answers {@code false} if the namespace exists already; any other failure stays one. */
    private static HttpResponse falseIfThere(Throwable failure) {
        if (isRefusedBy(Fault.FailedPrecondition.class, failure)) {
            return truth(false);
        }
        throw new CompletionException(StageFailures.cause(failure));
    }

    /**
     * Answers {@code true} if there is no such namespace, since nothing needs a change, and {@code
     * false} if the name breaks the rules.
     */
    private static HttpResponse trueIfAbsent(Throwable failure) {
        if (isRefusedBy(Fault.NotFound.class, failure)) {
            return truth(true);
        }
        if (isRefusedBy(Fault.Invalid.class, failure)
                || isRefusedBy(Fault.TooLarge.class, failure)) {
            return truth(false);
        }
        throw new CompletionException(StageFailures.cause(failure));
    }

    private static boolean isRefusedBy(Class<? extends Fault> kind, Throwable failure) {
        return StageFailures.fault(failure).filter(kind::isInstance).isPresent();
    }

    private static boolean says(HttpCall call, String name, String value) {
        return call.parameter(name).filter(value::equals).isPresent();
    }

    private static String required(HttpCall call, String name) {
        return call.parameter(name)
                .orElseThrow(() -> new FaultException(new Fault.Invalid(name, "", "a value")));
    }

    private static Caller caller(HttpCall call) {
        return new Caller(
                call.remote().getAddress().getHostAddress(),
                call.header("User-Agent").orElse(""),
                "",
                call.user());
    }

    private static HttpResponse truth(boolean value) {
        return HttpResponse.json(200, Boolean.toString(value));
    }

    private static CompletionStage<HttpResponse> now(HttpResponse response) {
        return CompletableFuture.completedStage(response);
    }
}
