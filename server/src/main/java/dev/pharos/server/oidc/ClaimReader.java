package dev.pharos.server.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.pharos.server.spi.login.IdentityProvider;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the user name and the roles in verified claims. If a configured claim is missing, it tries
 * the same claims as Nacos 3.2.
 */
record ClaimReader(OidcSettings settings) {
    /**
     * Returns the identity in a token.
     *
     * @param further more claims about the same subject. The claims of the token take precedence.
     */
    IdentityProvider.Identity read(JWTClaimsSet token, Map<String, Object> further) {
        Map<String, Object> claims = new TreeMap<>(further);
        claims.putAll(token.getClaims());
        String name =
                Stream.of(settings.claims().user(), "preferred_username", "email")
                        .flatMap(claim -> find(claims, claim).stream())
                        .map(Object::toString)
                        .filter(text -> !text.isBlank())
                        .findFirst()
                        .orElse(token.getSubject());
        Optional<List<String>> groups =
                Stream.of(
                                settings.claims().roles(),
                                "realm_access.roles",
                                "resource_access." + settings.clientId() + ".roles",
                                "groups")
                        .flatMap(claim -> find(claims, claim).flatMap(ClaimReader::texts).stream())
                        .findFirst();
        return new IdentityProvider.Identity(
                token.getIssuer(),
                token.getSubject(),
                name,
                groups,
                List.copyOf(claims.keySet()),
                token.getExpirationTime()
                        .toInstant()
                        .plusSeconds(OidcSettings.SKEW_SECONDS)
                        .toEpochMilli());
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

    /**
     * Returns the values of a list. Some providers send a single role as a string instead of a
     * list.
     */
    private static Optional<List<String>> texts(Object claim) {
        if (claim instanceof List<?> values) {
            return Optional.of(
                    values.stream().filter(Objects::nonNull).map(Object::toString).toList());
        }
        return claim instanceof String text ? Optional.of(List.of(text)) : Optional.empty();
    }
}
