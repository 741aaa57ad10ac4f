package dev.pharos.server.api.http;

import dev.pharos.server.spi.log.NamedRefusals;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the route of a call among the routes of all APIs.
 *
 * <p>The router first looks for the exact path, and then for the path without its trailing slash.
 * Next it tries a route that ends in {@code *}, and last the longest route that ends in {@code **}.
 * It then selects among the routes of that path by the HTTP method.
 */
public final class Router {

    /**
     * The routes of one API. A path belongs to the section with the longest matching prefix.
     *
     * @param prefix the prefix without a trailing slash, such as {@code /nacos/v1/ns}, or an empty
     *     string to match all paths
     * @param routes the routes, whose paths must start with the prefix
     * @param errors the responder for errors on the paths of this section
     */
    public record Section(String prefix, List<Route> routes, ErrorResponder errors) {
        public Section {
            routes = List.copyOf(routes);
            if (!prefix.isEmpty() && (!prefix.startsWith("/") || prefix.endsWith("/"))) {
                throw new IllegalArgumentException(
                        "a prefix must start but not end with a slash: " + prefix);
            }
            for (Route route : routes) {
                if (!covers(prefix, route.path())) {
                    throw new IllegalArgumentException(route.path() + " is not below " + prefix);
                }
            }
        }

        /**
         * Returns whether the path is at or below the prefix. An empty prefix matches every request
         * target, even {@code *}.
         */
        private static boolean covers(String prefix, String path) {
            return prefix.isEmpty()
                    || (path.startsWith(prefix)
                            && (path.length() == prefix.length()
                                    || path.charAt(prefix.length()) == '/'));
        }
    }

    /** A wildcard at the end of a route that matches one path segment. */
    private static final String ANY_PART = "*";

    /** A wildcard at the end of a route that matches any number of path segments. */
    private static final String ANY_PARTS = "**";

    /** The result of looking up a route. */
    sealed interface Found {
        ErrorResponder errors();

        record Served(Route route, ErrorResponder errors) implements Found {}

        record NotFound(ErrorResponder errors) implements Found {}

        record NotAllowed(Set<String> methods, ErrorResponder errors) implements Found {}
    }

    /**
     * The routes of one path. The map is keyed by HTTP method, and keeps the order in which the
     * routes were declared.
     */
    private record PathRoutes(Section section, Map<String, Found.Served> methods) {
        /**
         * Finds the route for an HTTP method. If {@code HEAD} has no route, it uses the route for
         * {@code GET}.
         */
        Found find(String method) {
            Found.Served served = methods.get(method);
            if (served == null && method.equals("HEAD")) {
                served = methods.get("GET");
            }
            return served != null
                    ? served
                    : new Found.NotAllowed(
                            Collections.unmodifiableSet(methods.keySet()), section.errors());
        }
    }

    private final List<Section> sections;
    private final Map<String, PathRoutes> places = new HashMap<>();

    /** The routes that end in {@code **}. The key is the path before the wildcard. */
    private final Map<String, PathRoutes> prefixes = new LinkedHashMap<>();

    private final NamedRefusals refusals;

    private Router(List<Section> sections, NamedRefusals refusals) {
        this.sections = List.copyOf(sections);
        this.refusals = refusals;
        for (Section section : this.sections) {
            section.routes().forEach(route -> add(section, route));
        }
    }

    /**
     * Creates a router.
     *
     * @param elsewhere the responder for paths that belong to no section
     * @throws IllegalArgumentException if two routes have the same method and path
     */
    public static Router of(List<Section> sections, ErrorResponder elsewhere) {
        List<Section> sorted = new ArrayList<>(sections);
        sorted.sort(Comparator.comparingInt((Section s) -> s.prefix().length()).reversed());
        sorted.add(new Section("", List.of(), elsewhere));
        return new Router(sorted, NamedRefusals.NONE);
    }

    /** Returns a router with the same routes that adds this node's address to error messages. */
    public Router with(NamedRefusals named) {
        return new Router(sections, named);
    }

    NamedRefusals refusals() {
        return refusals;
    }

    Found find(String method, String path) {
        PathRoutes place = places.get(path);
        if (place == null && path.length() > 1 && path.endsWith("/")) {
            place = places.get(path.substring(0, path.length() - 1));
        }
        if (place == null) {
            place = places.get(path.substring(0, path.lastIndexOf('/') + 1) + ANY_PART);
        }
        if (place == null) {
            place = longestPrefix(path);
        }
        return place != null ? place.find(method) : new Found.NotFound(errorsFor(path));
    }

    private @Nullable PathRoutes longestPrefix(String path) {
        return prefixes.entrySet().stream()
                .filter(one -> path.startsWith(one.getKey()))
                .max(Comparator.comparingInt(one -> one.getKey().length()))
                .map(Map.Entry::getValue)
                .orElse(null);
    }

    /**
     * Returns the error responder of the section that a path belongs to, even if the path has no
     * route.
     */
    public ErrorResponder errorsFor(String path) {
        return sections.stream()
                .filter(s -> Section.covers(s.prefix(), path))
                .findFirst()
                .map(Section::errors)
                .orElseThrow();
    }

    private void add(Section section, Route route) {
        PathRoutes place =
                places.computeIfAbsent(
                        route.path(), _ -> new PathRoutes(section, new LinkedHashMap<>()));
        Found.Served served = new Found.Served(route, section.errors().with(route.errorRules()));
        if (!Objects.equals(place.section(), section)
                || place.methods().put(route.method(), served) != null) {
            throw new IllegalArgumentException(
                    "two routes for " + route.method() + " " + route.path());
        }
        if (route.path().endsWith("/" + ANY_PARTS)) {
            String beginning =
                    route.path().substring(0, route.path().length() - ANY_PARTS.length());
            prefixes.put(beginning, place);
        }
    }
}
