package dev.pharos.server.api.config;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Field.raw;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.config.NamespaceJson;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.ResultsV1;
import dev.pharos.server.service.config.namespace.NamespaceService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Lists, creates, changes and removes namespaces in API v1. Most refused requests get the response
 * {@code false}, as in Nacos 2.5.1.
 *
 * @param format the JSON format of a namespace. The format depends on the port that receives the
 *     request
 */
public record NamespaceEndpointsV1(NamespaceService namespaces, NamespaceJson format)
        implements Endpoints {
    private static final String PATH = "/v1/console/namespaces";
    private static final int ID_MAX = 128;
    private static final HttpResponse TRUE = HttpResponse.json(200, "true");
    private static final HttpResponse FALSE = HttpResponse.json(200, "false");

    private static final Param<String> ID = raw("namespaceId").required();
    private static final Param<Optional<String>> NEW_ID = raw("customNamespaceId").optional();
    private static final Param<Optional<String>> CHECKED_ID =
            raw("customNamespaceId").requiredByHandler();
    private static final Param<String> NAME = raw("namespaceName").required();
    private static final Param<Namespace> CHANGED_ID =
            raw("namespace").as(Namespace::of).required();
    private static final Param<String> CHANGED_NAME = raw("namespaceShowName").required();
    private static final Param<String> DESC = raw("namespaceDesc").or("");

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Lists the namespaces that the caller may read")
                        .at(PATH)
                        .immediate(this::list),
                get(USER, "Checks whether a namespace exists")
                        .at(PATH)
                        .when(raw("checkNamespaceIdExist").is("true"))
                        .takes(CHECKED_ID)
                        .immediate(
                                r ->
                                        r.get(CHECKED_ID)
                                                .map(id -> exists(r, id))
                                                .orElseGet(() -> list(r))),
                get(USER, "Shows a namespace")
                        .at(PATH)
                        .when(raw("show").is("all"))
                        .takes(ID)
                        .immediate(this::detail),
                post(USER, "Creates a namespace. For administrators only")
                        .at(PATH)
                        .takes(NEW_ID, NAME, DESC)
                        .async(this::create),
                put(
                                USER,
                                "Changes the name and the description of a namespace. For"
                                        + " administrators only")
                        .at(PATH)
                        .takes(CHANGED_ID, CHANGED_NAME, DESC)
                        .async(this::update),
                delete(USER, "Removes a namespace. For administrators only")
                        .at(PATH)
                        .takes(ID)
                        .async(this::remove));
    }

    private HttpResponse list(Request request) {
        List<NamespaceDefinition> readable = namespaces.readable(request.caller());
        return ResultsV1.of(
                json -> json.objects("data", readable, (item, one) -> write(item, one, format)));
    }

    private HttpResponse exists(Request request, String id) {
        Namespace namespace = Namespace.of(id);
        return !id.isBlank()
                        && namespaces.isVisible(request.caller(), namespace)
                        && namespaces.findAny(namespace).isPresent()
                ? TRUE
                : FALSE;
    }

    /**
     * Shows a namespace. If the request names the public namespace by an empty id, the response
     * also has an empty id. Nacos 3.0.3 does the same.
     */
    private HttpResponse detail(Request request) {
        String id = request.get(ID);
        NamespaceDefinition found = namespaces.get(request.caller(), id);
        return Responses.object(
                request, json -> write(json, found, id.isEmpty() ? NamespaceJson.OF_2X : format));
    }

    private CompletionStage<HttpResponse> create(Request request) {
        String id = request.get(NEW_ID).orElse("");
        if (request.get(NAME).isBlank()) {
            return completedStage(FALSE);
        }
        // Only Nacos 3 refuses an invalid namespace id, so refuse it only on the port that imitates
        // Nacos 3. Older versions replace an invalid id with a random id.
        Optional<Phrase> expected = AllowedCharacters.WORD.expected(id, ID_MAX);
        if (!id.isBlank() && format.equals(NamespaceJson.OF_3X) && expected.isPresent()) {
            throw Field.invalid("customNamespaceId", id, expected.get());
        }
        if (!id.isBlank() && Namespace.of(id).isPublic()) {
            return completedStage(TRUE); // The public namespace always exists.
        }
        var created = namespaces.create(request.caller(), id, request.get(NAME), request.get(DESC));
        return Responses.recover(
                Responses.done(request, created), Fault.FailedPrecondition.class, _ -> FALSE);
    }

    /**
     * Updates a namespace. The response is {@code true} even if the namespace does not exist, and
     * {@code false} if a value is invalid or too long.
     */
    private CompletionStage<HttpResponse> update(Request request) {
        var updated =
                namespaces.update(
                        request.caller(),
                        request.get(CHANGED_ID),
                        request.get(CHANGED_NAME),
                        request.get(DESC));
        var known =
                Responses.recover(
                        Responses.done(request, updated), Fault.NotFound.class, _ -> TRUE);
        var valid = Responses.recover(known, Fault.Invalid.class, _ -> FALSE);
        return Responses.recover(valid, Fault.TooLarge.class, _ -> FALSE);
    }

    private CompletionStage<HttpResponse> remove(Request r) {
        return Responses.done(r, namespaces.remove(r.caller(), Namespace.of(r.get(ID))));
    }

    private void write(JsonWriter json, NamespaceDefinition definition, NamespaceJson shown) {
        shown.members(json, definition, namespaces.configCount(definition.namespace()));
    }
}
