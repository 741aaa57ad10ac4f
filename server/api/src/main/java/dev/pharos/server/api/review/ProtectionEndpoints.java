package dev.pharos.server.api.review;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.Protection;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoint.Form;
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

    /**
     * The protection of a namespace.
     *
     * @param color red, orange, purple, blue or green
     * @param exemptRoles users with one of these roles need no approval
     * @param exempt whether the caller needs no approval
     */
    @JsonTypeName("Protection")
    public record ProtectionStatus(
            Namespace namespaceId,
            String color,
            List<String> exemptRoles,
            boolean exempt,
            String digest) {}

    /** Warnings about a new protection. */
    record ProtectionNotices(List<String> notices, List<String> noticesZh) {}

    /** A namespace that refuses content with syntax errors. */
    public record CheckedNamespace(Namespace namespaceId) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                USER,
                                "Lists the protected namespaces. For each namespace, shows whether"
                                        + " the caller may publish without approval")
                        .atOps("/namespace/protection")
                        .answersList(ProtectionStatus.class, this::list),
                put(
                                ADMIN,
                                "Protects a namespace, so that changes need the approval of a"
                                        + " second user")
                        .atOps("/namespace/protection")
                        .takes(MARKED, COLOR, EXEMPT_ROLES, EXPECTED)
                        .returns(Form.ONE, ProtectionNotices.class)
                        .blocking(this::protect),
                delete(ADMIN, "Turns off the protection of a namespace")
                        .atOps("/namespace/protection")
                        .takes(MARKED, EXPECTED)
                        .confirms(r -> protections.unprotect(r.caller(), r.get(MARKED))),
                get(USER, "Lists the namespaces that refuse content with syntax errors")
                        .atOps("/namespace/syntax-check")
                        .answersList(CheckedNamespace.class, this::checked),
                put(
                                ADMIN,
                                "Turns on the syntax check of a namespace. Every API then refuses"
                                        + " content with syntax errors")
                        .atOps("/namespace/syntax-check")
                        .takes(MARKED)
                        .confirms(r -> protections.checkSyntax(r.caller(), r.get(MARKED), true)),
                delete(ADMIN, "Turns off the syntax check of a namespace")
                        .atOps("/namespace/syntax-check")
                        .takes(MARKED)
                        .confirms(r -> protections.checkSyntax(r.caller(), r.get(MARKED), false)));
    }

    private List<ProtectionStatus> list(Request r) {
        return protections.all(r.caller()).stream().map(one -> status(r, one)).toList();
    }

    private ProtectionStatus status(Request r, Protection one) {
        boolean isExempt = protections.isExempt(r.caller(), one.namespace());
        return new ProtectionStatus(
                one.namespace(),
                one.color(),
                one.exemptRoles(),
                isExempt,
                ProtectionService.digest(one));
    }

    private List<CheckedNamespace> checked(Request r) {
        return protections.syntaxChecked(r.caller()).stream().map(CheckedNamespace::new).toList();
    }

    private HttpResponse protect(Request r) {
        List<Phrase> notices =
                protections.protect(r.caller(), r.get(MARKED), r.get(COLOR), r.get(EXEMPT_ROLES));
        return Results.object(json -> json.phrases("notices", notices));
    }
}
