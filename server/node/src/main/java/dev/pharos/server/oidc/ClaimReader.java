package dev.pharos.server.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.login.IdentityProvider;
import dev.pharos.server.spi.login.SignInException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the user name and the roles in verified claims. If a configured claim is missing, it tries
 * the same claims as Nacos 3.2, and then Zitadel's claim.
 */
record ClaimReader(OidcSettings settings, ProviderHttp http) {
    private static final Phrase WRONG_SHAPE =
            new Phrase("it is neither a list of names nor a list of objects with a name");
    private static final Phrase ELSEWHERE =
            new Phrase(
                    "the provider sends only a reference to the values. Entra ID does that for a"
                            + " person with more than 200 groups; use app roles, or send only the"
                            + " groups that are assigned to the application");

    /**
     * Returns the identity in a token.
     *
     * @param further more claims about the same subject. Earlier sources take precedence.
     * @param failure the reason why some further claims are missing
     */
    IdentityProvider.Identity read(
            JWTClaimsSet token,
            List<Map<String, Object>> further,
            Optional<SignInException> failure) {
        List<Map<String, Object>> sources =
                Stream.concat(Stream.of(token.getClaims()), further.stream()).toList();
        String name =
                Stream.of(settings.userClaim(), "preferred_username", "email")
                        .flatMap(claim -> values(sources, claim))
                        .map(Object::toString)
                        .filter(text -> !text.isBlank())
                        .findFirst()
                        .orElse(token.getSubject());
        Optional<List<String>> groups = Optional.empty();
        Optional<SignInException> unreadable = Optional.empty();
        for (String claim : roleClaims()) {
            groups = values(sources, claim).flatMap(value -> names(value).stream()).findFirst();
            if (groups.isPresent()) {
                break;
            }
            if (unreadable.isEmpty()) {
                unreadable = problem(sources, claim).map(reason -> report(claim, reason));
            }
        }
        if (groups.isPresent() && unreadable.isEmpty()) {
            http.withdraw(FindingKind.SSO_CLAIM_UNREADABLE);
        }
        // If the configured claim was found, a failed UserInfo request does not affect the roles.
        boolean isCertain = values(sources, settings.rolesClaim()).findAny().isPresent();
        return new IdentityProvider.Identity(
                token.getIssuer(),
                token.getSubject(),
                name,
                groups,
                unreadable.or(() -> failure.filter(_ -> !isCertain)),
                sources.stream().flatMap(one -> one.keySet().stream()).distinct().sorted().toList(),
                token.getExpirationTime()
                        .toInstant()
                        .plusSeconds(OidcSettings.SKEW_SECONDS)
                        .toEpochMilli());
    }

    private SignInException report(String claim, Phrase reason) {
        return http.report(
                FindingKind.SSO_CLAIM_UNREADABLE
                        .at(IdentityProvider.PLACE)
                        .with("claim", claim)
                        .with("reason", reason));
    }

    private List<String> roleClaims() {
        return List.of(
                settings.rolesClaim(),
                "realm_access.roles",
                "resource_access." + settings.clientId() + ".roles",
                "groups",
                "urn:zitadel:iam:org:project:roles");
    }

    /** Returns why a claim has given no roles, or empty if the provider has not sent the claim. */
    private static Optional<Phrase> problem(List<Map<String, Object>> sources, String claim) {
        if (values(sources, claim).findAny().isPresent()) {
            return Optional.of(WRONG_SHAPE);
        }
        // OpenID Connect Core 5.6.2 defines _claim_names. Entra ID also sends hasgroups.
        boolean isElsewhere =
                values(sources, "_claim_names." + claim).findAny().isPresent()
                        || (claim.equals("groups")
                                && values(sources, "hasgroups").findAny().isPresent());
        return isElsewhere ? Optional.of(ELSEWHERE) : Optional.empty();
    }

    private static Stream<Object> values(List<Map<String, Object>> sources, String path) {
        return sources.stream().flatMap(claims -> find(claims, path).stream());
    }

    /**
     * Finds a claim by a path such as {@code realm_access.roles}. The names in the path may contain
     * dots too.
     */
    private static Optional<Object> find(Map<?, ?> claims, String path) {
        Optional<Object> found = Optional.ofNullable(claims.get(path));
        for (int dot = path.indexOf('.');
                found.isEmpty() && dot >= 0;
                dot = path.indexOf('.', dot + 1)) {
            if (claims.get(path.substring(0, dot)) instanceof Map<?, ?> nested) {
                found = find(nested, path.substring(dot + 1));
            }
        }
        return found;
    }

    /** Returns the role names in a claim, or empty if any part of it has an unknown shape. */
    private static Optional<List<String>> names(Object claim) {
        if (!(claim instanceof List<?> elements)) {
            return claim instanceof Number ? Optional.empty() : namesOfElement(claim);
        }
        List<Optional<List<String>>> all =
                elements.stream()
                        .filter(Objects::nonNull)
                        .map(ClaimReader::namesOfElement)
                        .toList();
        return all.contains(Optional.<List<String>>empty())
                ? Optional.empty()
                : Optional.of(all.stream().flatMap(one -> one.orElseThrow().stream()).toList());
    }

    private static Optional<List<String>> namesOfElement(Object element) {
        if (element instanceof String || element instanceof Number) {
            return Optional.of(List.of(element.toString()));
        }
        if (!(element instanceof Map<?, ?> fields)) {
            return Optional.empty();
        }
        // Casdoor sends whole role objects, including those that are turned off.
        if (fields.get("name") instanceof String name) {
            return Optional.of(
                    Objects.equals(fields.get("isEnabled"), false) ? List.of() : List.of(name));
        }
        // Zitadel maps each role to the ids and domains of the organizations that grant it.
        return fields.values().stream().allMatch(ClaimReader::isMapOfTexts)
                ? Optional.of(fields.keySet().stream().map(String::valueOf).toList())
                : Optional.empty();
    }

    private static boolean isMapOfTexts(Object value) {
        return value instanceof Map<?, ?> map
                && map.values().stream().allMatch(String.class::isInstance);
    }
}
