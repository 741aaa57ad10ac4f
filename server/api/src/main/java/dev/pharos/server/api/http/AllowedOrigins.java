package dev.pharos.server.api.http;

import dev.pharos.core.model.CommaList;
import java.util.Set;

/**
 * The origins whose web pages may read responses of this node in a browser (CORS).
 *
 * @param names the origins as browsers send them, such as {@code https://console.example}, or
 *     {@code *} for all origins
 */
public record AllowedOrigins(Set<String> names) {
    private static final String ALL = "*";

    /** Parses a comma-separated list of origins. */
    public static AllowedOrigins of(String list) {
        return new AllowedOrigins(Set.copyOf(CommaList.parse(list)));
    }

    /** Adds the CORS headers to a response when the origin of the call is allowed. */
    HttpResponse open(HttpCall call, HttpResponse response) {
        String origin = call.header("Origin").orElse(null);
        if (origin == null || !(names.contains(ALL) || names.contains(origin))) {
            return response;
        }
        return response.withHeader("Access-Control-Allow-Origin", origin)
                .withHeader("Access-Control-Allow-Credentials", "true")
                .withHeader("Vary", "Origin");
    }
}
