package dev.pharos.server.api.config;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.endpoint.VersionDigests;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.api.json.config.NamespaceJson;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.config.namespace.NamespaceService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Lists, creates, changes and removes namespaces in the APIs v2 and v3.
 *
 * @param formatV2 the JSON format of a namespace in API v2. The format depends on the port that
 *     receives the request
 */
public record NamespaceEndpoints(NamespaceService namespaces, NamespaceJson formatV2)
        implements Endpoints {
    private static final String[] PATHS = {"/v2/console/namespace", "/v3/console/core/namespace"};
    private static final String ADMIN_PATH = "/v3/admin/core/namespace";
    private static final int ID_MAX = 64;

    /** The characters that Nacos 2.5.1 forbids in the name of a namespace. */
    private static final String RESERVED = "@#$%^&*";

    private static final Param<Namespace> ID = text("namespaceId").as(Namespace::of).required();
    private static final Param<Namespace> CHECKED_ID =
            raw("namespaceId")
                    .as(Namespace::of)
                    .required()
                    .in(Api.CONSOLE_V3, raw("customNamespaceId").as(Namespace::of).required());
    private static final Param<String> ANY_ID =
            raw("namespaceId")
                    .about("leave it empty for the public namespace")
                    .required(new Phrase("an id"));
    private static final Param<String> NEW_ID =
            raw("namespaceId")
                    .about("leave it empty to get a random id")
                    .as(NamespaceEndpoints::newId)
                    .required(new Phrase("an id, which may be blank"))
                    .in(
                            Api.CONSOLE_V3,
                            text("customNamespaceId")
                                    .about("a random id is generated if this parameter is omitted")
                                    .as(NamespaceEndpoints::newId)
                                    .or(""));
    private static final Param<String> NAME =
            text("namespaceName").as(NamespaceEndpoints::name).required();
    private static final Param<String> DESC = Field.exact("namespaceDesc").or("");

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Lists the namespaces that the caller may read")
                        .at("/v2/console/namespace/list", "/v3/console/core/namespace/list")
                        .alsoFor(ADMIN, "/v3/admin/core/namespace/list")
                        .immediate(this::list),
                get(USER, "Shows a namespace")
                        .at(PATHS)
                        .alsoFor(ADMIN, ADMIN_PATH)
                        .takes(ANY_ID)
                        .immediate(this::detail),
                post(USER, "Creates a namespace. For administrators only")
                        .at(PATHS)
                        .alsoFor(ADMIN, ADMIN_PATH)
                        .takes(NEW_ID, NAME, DESC)
                        .async(this::create),
                put(
                                USER,
                                "Changes the name and the description of a namespace. For"
                                        + " administrators only")
                        .at(PATHS)
                        .alsoFor(ADMIN, ADMIN_PATH)
                        .takes(ID, NAME, DESC, EXPECTED)
                        .async(this::update),
                delete(USER, "Removes a namespace. For administrators only")
                        .at(PATHS)
                        .alsoFor(ADMIN, ADMIN_PATH)
                        .takes(ID, EXPECTED)
                        .async(r -> Responses.done(r, namespaces.remove(r.caller(), r.get(ID)))),
                get(USER, "Checks whether a namespace with this id has been created")
                        .at("/v3/console/core/namespace/exist")
                        .alsoFor(ADMIN, "/v3/admin/core/namespace/check")
                        .takes(CHECKED_ID)
                        .immediate(this::exists));
    }

    private HttpResponse exists(Request request) {
        Namespace namespace = request.get(CHECKED_ID);
        boolean exists =
                namespaces.isVisible(request.caller(), namespace)
                        && namespaces.find(namespace).isPresent();
        return request.api() == Api.ADMIN_V3
                ? Results.of(json -> json.number("data", exists ? 1 : 0))
                : Results.flag(exists);
    }

    private HttpResponse detail(Request request) {
        NamespaceDefinition found = namespaces.get(request.caller(), request.get(ANY_ID));
        return Results.object(json -> write(request, json, found))
                .withHeader(VersionDigests.HEADER, namespaces.digest(found));
    }

    private HttpResponse list(Request request) {
        return Results.list(
                namespaces.readable(request.caller()), (json, one) -> write(request, json, one));
    }

    private CompletionStage<HttpResponse> create(Request request) {
        String id = request.get(NEW_ID);
        ResultCode code =
                request.api() == Api.CONSOLE_V2
                        ? ResultCode.NAMESPACE_INVALID
                        : ResultCode.NAMESPACE_EXISTS;
        HttpResponse existing = Results.refusal(400, code, "namespace " + id + " exists already");
        if (!id.isEmpty()
                && namespaces.isVisible(request.caller(), Namespace.of(id))
                && namespaces.findAny(Namespace.of(id)).isPresent()) {
            return completedStage(existing);
        }
        var created = namespaces.create(request.caller(), id, request.get(NAME), request.get(DESC));
        return Responses.recover(
                Responses.done(request, created), Fault.FailedPrecondition.class, _ -> existing);
    }

    /**
     * Updates a namespace. The response is {@code true} even if the namespace does not exist, as in
     * Nacos 2.5.1 and 3.0.3.
     */
    private CompletionStage<HttpResponse> update(Request request) {
        var updated =
                namespaces.update(
                        request.caller(), request.get(ID), request.get(NAME), request.get(DESC));
        return Responses.recover(
                Responses.done(request, updated), Fault.NotFound.class, _ -> Results.flag(true));
    }

    private void write(Request request, JsonWriter json, NamespaceDefinition definition) {
        NamespaceJson format = request.api() == Api.CONSOLE_V2 ? formatV2 : NamespaceJson.OF_3X;
        format.members(json, definition, namespaces.configCount(definition.namespace()));
    }

    private static String newId(String sent) {
        String id = sent.strip();
        Optional<Phrase> expected = AllowedCharacters.WORD.expected(id, ID_MAX);
        if (!id.isEmpty() && expected.isPresent()) {
            throw Field.invalid(Fault.Topic.NAMESPACE, "namespaceId", id, expected.get());
        }
        return id;
    }

    private static String name(String name) {
        if (name.chars().anyMatch(c -> RESERVED.indexOf(c) >= 0)) {
            throw Field.invalid(
                    "namespaceName",
                    name,
                    new Phrase("a name without the characters {reserved}")
                            .with("reserved", RESERVED));
        }
        return name;
    }
}
