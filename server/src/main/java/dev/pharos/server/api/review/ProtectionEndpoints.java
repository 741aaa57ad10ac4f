package dev.pharos.server.api.review;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.review.ReviewParams.paths;

import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.Protection;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.review.ProtectionService;
import java.util.List;
import java.util.Optional;

/**
 * Turns two features of a namespace on and off: protection, which makes changes require approval,
 * and the syntax check of published content.
 */
public record ProtectionEndpoints(ProtectionService protections) implements Endpoints {

    /**
     * The namespace to change. It has no default, so that a misspelled parameter name cannot change
     * the public namespace by accident.
     */
    private static final Param<Namespace> MARKED = text("namespaceId").as(Namespace::of).required();

    private static final Param<Optional<String>> COLOR =
            text("color").known(Protection.COLORS.toArray(String[]::new)).optional();

    private static final Param<Optional<List<String>>> EXEMPT_ROLES =
            raw("exemptRoles")
                    .about(
                            "a comma-separated list of roles; users with one of these roles need no"
                                    + " approval for their changes")
                    .as(CommaList::parse)
                    .optional();

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                USER,
                                "Lists the protected namespaces. For each namespace, shows whether"
                                        + " the caller may publish without approval")
                        .at(paths("/namespace/protection"))
                        .immediate(this::list),
                put(
                                ADMIN,
                                "Protects a namespace, so that changes need the approval of a"
                                        + " second user")
                        .at(paths("/namespace/protection"))
                        .takes(MARKED, COLOR, EXEMPT_ROLES)
                        .blocking(this::protect),
                delete(ADMIN, "Turns off the protection of a namespace")
                        .at(paths("/namespace/protection"))
                        .takes(MARKED)
                        .blocking(this::unprotect),
                get(USER, "Lists the namespaces that refuse content with syntax errors")
                        .at(paths("/namespace/syntax-check"))
                        .immediate(
                                _ ->
                                        Results.list(
                                                protections.syntaxChecked(),
                                                (json, one) -> json.text("namespaceId", one.id()))),
                put(
                                ADMIN,
                                "Turns on the syntax check of a namespace. Every API then refuses"
                                        + " content with syntax errors")
                        .at(paths("/namespace/syntax-check"))
                        .takes(MARKED)
                        .blocking(request -> checkSyntax(request, true)),
                delete(ADMIN, "Turns off the syntax check of a namespace")
                        .at(paths("/namespace/syntax-check"))
                        .takes(MARKED)
                        .blocking(request -> checkSyntax(request, false)));
    }

    private HttpResponse list(Request request) {
        return Results.list(
                protections.all(),
                (json, one) ->
                        json.text("namespaceId", one.namespace().id())
                                .text("color", one.color())
                                .texts("exemptRoles", one.exemptRoles())
                                .flag(
                                        "exempt",
                                        protections.isExempt(request.caller(), one.namespace())));
    }

    private HttpResponse protect(Request request) {
        List<Phrase> notices =
                protections.protect(
                        request.caller(),
                        request.get(MARKED),
                        request.get(COLOR),
                        request.get(EXEMPT_ROLES));
        return Results.object(json -> json.phrases("notices", notices));
    }

    private HttpResponse unprotect(Request request) {
        protections.unprotect(request.caller(), request.get(MARKED));
        return Results.flag(true);
    }

    private HttpResponse checkSyntax(Request request, boolean isOn) {
        protections.checkSyntax(request.caller(), request.get(MARKED), isOn);
        return Results.flag(true);
    }
}
