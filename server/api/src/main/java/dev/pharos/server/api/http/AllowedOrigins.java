package dev.pharos.server.api.http;

import dev.pharos.core.model.CommaList;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The origins whose web pages may call this node without a login, and may read its responses
 * (CORS).
 *
 * @param names the origins as browsers send them, such as {@code https://console.example}, or
 *     {@code *} for all origins
 */
public record AllowedOrigins(Set<String> names) {
    private static final String ALL = "*";

    /** The origin of a page that does not reveal its origin (RFC 6454). */
    private static final String HIDDEN = "null";

    private static final Pattern ORIGIN_OF_URL = Pattern.compile("^[^:/]+://[^/?#]*");

    /** Matches a host name that a stranger can own. It has a dot, and is not an IP address. */
    private static final Pattern DOMAIN =
            Pattern.compile("(?i)(?![\\d.]+(:|$)|\\[|[^:]*\\.localhost(:|$))[^:]*\\..*");

    /** Parses a comma-separated list of origins. */
    public static AllowedOrigins of(String list) {
        return new AllowedOrigins(Set.copyOf(CommaList.parse(list)));
    }

    /**
     * Returns the origin of the web page that has sent a call. The result is empty if no page has
     * sent the call, or if the page belongs to this node or to an allowed origin.
     *
     * @param changes whether the call changes something
     */
    public Optional<String> foreignPage(HttpCall call, boolean changes) {
        return page(call, changes).filter(origin -> !allows(origin));
    }

    private static Optional<String> page(HttpCall call, boolean changes) {
        Optional<String> origin =
                call.header("Origin").or(() -> call.header("Referer").map(AllowedOrigins::origin));
        // Browsers send this header only over HTTPS and to localhost.
        Optional<String> site = call.header("Sec-Fetch-Site");
        if (site.isPresent()) {
            return site.filter(one -> !one.equals("same-origin") && !one.equals("none"))
                    .map(_ -> origin.orElse(HIDDEN));
        }
        if (origin.isEmpty() && !isBrowser(call)) {
            return Optional.empty();
        }
        String host = call.header("Host").orElse("");
        if (origin.filter(one -> !one.endsWith("://" + host)).isPresent()) {
            return origin;
        }
        // The owner of a domain can point it at this node (DNS rebinding). The pages of that domain
        // then look like this node's own pages.
        if (isBrowser(call) && DOMAIN.matcher(host).matches()) {
            return Optional.of(call.scheme() + "://" + host);
        }
        // A page can hide its origin. The address bar sends no origin either, but it sends this
        // header. So does a hidden frame, whose page cannot read the response.
        boolean isHarmless = !changes && call.header("Upgrade-Insecure-Requests").isPresent();
        return origin.isEmpty() && !isHarmless ? Optional.of(HIDDEN) : Optional.empty();
    }

    /** Every browser sends both headers. Some tools, such as PowerShell, send one of them. */
    private static boolean isBrowser(HttpCall call) {
        return call.header("Accept-Language").isPresent()
                && call.header("User-Agent").orElse("").startsWith("Mozilla/");
    }

    private static String origin(String url) {
        return ORIGIN_OF_URL.matcher(url).results().findFirst().map(MatchResult::group).orElse(url);
    }

    private boolean allows(String origin) {
        return names.contains(ALL) || names.contains(origin);
    }

    /** Adds the CORS headers to a response when the origin of the call is allowed. */
    HttpResponse open(HttpCall call, HttpResponse response) {
        String origin = call.header("Origin").orElse(null);
        if (origin == null || !allows(origin)) {
            return response;
        }
        return response.withHeader("Access-Control-Allow-Origin", origin)
                .withHeader("Access-Control-Allow-Credentials", "true")
                .withHeader("Vary", "Origin");
    }
}
