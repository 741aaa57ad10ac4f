package dev.pharos.server.api.shared;

import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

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
import dev.pharos.server.spi.StageFailures;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Lists, creates, changes and removes namespaces. */
public final class NamespaceManagementRoutes {
    private static final int ID_MAX = 64;

    /** Source: http-v1 §3 of the reference. */
    private static final String RESERVED = "@#$%^&*";

    private static final String ID = "namespaceId";

    private final NamespaceService namespaces;
    private final ApiVariant variant;

    /**
     * Differences between the versions of the API.
     *
     * @param existing the code for a namespace that cannot be created because it exists
     * @param newId the parameter with the id of a new namespace
     * @param isIdRequired whether that parameter must be there; a blank id means a random one
     */
    public record ApiVariant(
            NamespaceJson namespaceJson, ResultCode existing, String newId, boolean isIdRequired) {}

    public NamespaceManagementRoutes(NamespaceService namespaces, ApiVariant variant) {
        this.namespaces = namespaces;
        this.variant = variant;
    }

    /** Returns the routes. {@code path} ends in {@code namespace}. */
    public List<Route> routes(String path) {
        String star = variant.isIdRequired() ? "*" : "";
        return List.of(
                prompt("GET", path + "/list", _ -> list()),
                prompt("GET", path, this::detail).taking("namespaceId*"),
                prompt("POST", path, this::create)
                        .taking(variant.newId() + star + ", namespaceName*, namespaceDesc"),
                prompt("PUT", path, this::update)
                        .taking("namespaceId*, namespaceName*, namespaceDesc"),
                prompt("DELETE", path, this::remove).taking("namespaceId*"));
    }

    /** Returns the route that counts the created namespaces with an id: one or none. */
    public Route count(String path) {
        return prompt(
                        "GET",
                        path,
                        call -> {
                            int found = isCreated(call, ID) ? 1 : 0;
                            return completedStage(Results.of(json -> json.number("data", found)));
                        })
                .taking("namespaceId*");
    }

    /** Returns the route that tells whether a namespace was created. */
    public Route exists(String path) {
        return prompt(
                        "GET",
                        path,
                        call -> completedStage(Results.flag(isCreated(call, variant.newId()))))
                .taking(variant.newId() + "*");
    }

    private boolean isCreated(HttpCall call, String parameter) {
        String id = new RequestFields(call).required(parameter);
        return namespaces.find(Namespace.of(id)).isPresent();
    }

    private CompletionStage<HttpResponse> list() {
        return completedStage(Results.list(namespaces.all(), this::write));
    }

    /** An empty id stands for the public namespace. */
    private CompletionStage<HttpResponse> detail(HttpCall call) {
        String id =
                call.parameter(ID)
                        .orElseThrow(() -> new FaultException(new Fault.Invalid(ID, "", "an id")));
        NamespaceDefinition found =
                namespaces
                        .findAny(Namespace.of(id))
                        .orElseThrow(() -> new FaultException(new Fault.NotFound("namespace", id)));
        return completedStage(Results.object(json -> write(json, found)));
    }

    private CompletionStage<HttpResponse> create(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        if (variant.isIdRequired() && call.parameter(variant.newId()).isEmpty()) {
            throw new FaultException(
                    new Fault.Invalid(variant.newId(), "", "an id, which may be blank"));
        }
        String id = fields.text(variant.newId(), "");
        if (!id.isEmpty()) {
            AllowedCharacters.WORD
                    .expected(id, ID_MAX)
                    .ifPresent(
                            expected -> {
                                throw new FaultException(new Fault.Invalid(ID, id, expected));
                            });
        }
        String name = name(fields);
        if (namespaces.findAny(Namespace.of(id)).isPresent() && !id.isEmpty()) {
            return completedStage(existing(id));
        }
        return namespaces
                .create(fields.caller(), id, name, fields.text("namespaceDesc", ""))
                .handle(
                        (_, failure) ->
                                response(failure, Fault.FailedPrecondition.class, existing(id)));
    }

    private static String name(RequestFields fields) {
        String name = fields.required("namespaceName");
        if (name.chars().anyMatch(c -> RESERVED.indexOf(c) >= 0)) {
            throw new FaultException(
                    new Fault.Invalid("namespaceName", name, "none of " + RESERVED));
        }
        return name;
    }

    private HttpResponse existing(String id) {
        return Results.refusal(400, variant.existing(), "namespace " + id + " exists already");
    }

    /** Answers {@code true} if there is no such namespace, as the recorded servers do. */
    private CompletionStage<HttpResponse> update(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Namespace namespace = Namespace.of(fields.required(ID));
        String name = name(fields);
        return namespaces
                .update(fields.caller(), namespace, name, fields.text("namespaceDesc", ""))
                .handle(
                        (_, failure) ->
                                response(failure, Fault.NotFound.class, Results.flag(true)));
    }

    private CompletionStage<HttpResponse> remove(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return namespaces
                .remove(fields.caller(), Namespace.of(fields.required(ID)))
                .thenApply(_ -> Results.flag(true));
    }

    private static HttpResponse response(
            @Nullable Throwable failure, Class<? extends Fault> handled, HttpResponse expected) {
        if (failure == null) {
            return Results.flag(true);
        }
        if (StageFailures.fault(failure).filter(handled::isInstance).isPresent()) {
            return expected;
        }
        throw new CompletionException(StageFailures.cause(failure));
    }

    private void write(JsonWriter json, NamespaceDefinition definition) {
        variant.namespaceJson()
                .members(json, definition, namespaces.configCount(definition.namespace()));
    }
}
