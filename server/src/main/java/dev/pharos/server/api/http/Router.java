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
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the route of a call among the routes of all APIs: by the exact path, then by the path
 * without the slash at its end, then by one whose last part is a star, and by the longest one that
 * ends in two stars; and then by the method.
 */
public final class Router {

    /**
     * The routes of one API, and all paths at or below its prefix.
     *
     * @param prefix without a slash at the end, such as {@code /nacos/v1/ns}; empty for all paths.
     *     The longest prefix that fits a path decides.
     * @param routes their paths lie below the prefix
     * @param errors turns errors on these paths into responses
     */
    public record Section(String prefix, List<Route> routes, ErrorResponder errors) {
        public Section {
            routes = List.copyOf(routes);
            if (!prefix.isEmpty() && (!prefix.startsWith("/") || prefix.endsWith("/"))) {
                throw new IllegalArgumentException("prefix of a section: " + prefix);
            }
            for (Route route : routes) {
                if (!covers(prefix, route.path())) {
                    throw new IllegalArgumentException(route.path() + " is not below " + prefix);
                }
            }
        }

        /** An empty prefix also covers targets that are not paths, such as {@code *}. */
        private static boolean covers(String prefix, String path) {
            return prefix.isEmpty()
                    || (path.startsWith(prefix)
                            && (path.length() == prefix.length()
                                    || path.charAt(prefix.length()) == '/'));
        }
    }

    /** Last part of a path that stands for any other one. */
    private static final String ANY_PART = "*";

    /** Last part of a path that stands for any number of others. */
    private static final String ANY_PARTS = "**";

    /** Result of a search. */
    sealed interface Found {
        ErrorResponder errors();

        record Served(Route route, ErrorResponder errors) implements Found {}

        record NotFound(ErrorResponder errors) implements Found {}

        record NotAllowed(Set<String> methods, ErrorResponder errors) implements Found {}
    }

    /** The methods of one path, in the order of the route table. */
    private record PathRoutes(Section section, Map<String, Found.Served> methods) {
        /**
         * Finds the route of a method. {@code HEAD} uses that of {@code GET} if it has none of its
         * own.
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

    /** Routes whose path ends in two stars, by what stands before it. */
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
     * @param elsewhere answers paths that belong to no section
     * @throws IllegalArgumentException when two routes have the same method and path
     */
    public static Router of(List<Section> sections, ErrorResponder elsewhere) {
        List<Section> sorted = new ArrayList<>(sections);
        sorted.sort(Comparator.comparingInt((Section s) -> s.prefix().length()).reversed());
        sorted.add(new Section("", List.of(), elsewhere));
        return new Router(sorted, NamedRefusals.NONE);
    }

    /** Returns a router with the same routes, whose refusals name a node. */
    public Router with(NamedRefusals named) {
        return new Router(sections, named);
    }

    NamedRefusals refusals() {
        return refusals;
    }

    /** Returns all routes: sections with longer prefixes first, each in the order of its table. */
    public List<Route> routes() {
        return sections.stream().flatMap(s -> s.routes().stream()).toList();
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
     * Returns the error responses of the section that a path belongs to, whether or not it has a
     * route.
     */
    public ErrorResponder errorsFor(String path) {
        return sections.stream()
                .filter(s -> Section.covers(s.prefix(), path))
                .findFirst()
                .map(Section::errors)
                .orElseThrow();
    }

    /** Returns the route of a method on a path, for tests of a route table. */
    public Optional<Route> route(String method, String path) {
        return find(method, path) instanceof Found.Served served
                ? Optional.of(served.route())
                : Optional.empty();
    }

    private void add(Section section, Route route) {
        PathRoutes place =
                places.computeIfAbsent(
                        route.path(), _ -> new PathRoutes(section, new LinkedHashMap<>()));
        Found.Served served = new Found.Served(route, section.errors());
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
