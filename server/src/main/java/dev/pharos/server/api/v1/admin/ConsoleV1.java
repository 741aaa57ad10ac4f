package dev.pharos.server.api.v1.admin;

import dev.pharos.server.api.http.ErrorResponder;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.http.Router.Section;
import dev.pharos.server.api.json.NamespaceJson;
import dev.pharos.server.api.shared.NodeHealth;
import dev.pharos.server.api.shared.ServerState;
import dev.pharos.server.service.config.NamespaceService;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Everything below {@code /v1/console}. */
public final class ConsoleV1 {
    private ConsoleV1() {}

    /**
     * Returns the routes.
     *
     * @param namespaceJson JSON of a namespace
     * @param health health of the node
     * @param context path before {@code /v1}
     */
    public static Section section(
            NamespaceService namespaces,
            NamespaceJson namespaceJson,
            Supplier<ServerState> state,
            NodeHealth health,
            ErrorResponder errors,
            String context) {
        String base = context + "/v1/console";
        List<Route> routes =
                Stream.of(
                                new ConsoleRoutes(state, health).routes(base),
                                new NamespaceRoutes(namespaces, namespaceJson).routes(base))
                        .flatMap(List::stream)
                        .toList();
        return new Section(base, routes, errors);
    }

    /**
     * Returns the routes where monitoring of Spring applications looks.
     *
     * @param figures page for Prometheus; absent when it is switched off
     * @param health health of the node
     */
    public static Section actuator(
            Optional<Supplier<HttpResponse>> figures,
            NodeHealth health,
            ErrorResponder errors,
            String context) {
        String base = context + "/actuator";
        ActuatorRoutes routes = new ActuatorRoutes(figures, health);
        return new Section(base, routes.routes(base), errors);
    }
}
