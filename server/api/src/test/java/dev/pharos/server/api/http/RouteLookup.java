package dev.pharos.server.api.http;

import java.util.Optional;

/** Finds the route that a router chooses for a request. */
public final class RouteLookup {
    private RouteLookup() {}

    public static Optional<Route> find(Router router, String method, String path) {
        return router.find(method, path) instanceof Router.Found.Served served
                ? Optional.of(served.route())
                : Optional.empty();
    }
}
