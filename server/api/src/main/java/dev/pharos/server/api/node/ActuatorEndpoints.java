package dev.pharos.server.api.node;

import static dev.pharos.server.api.endpoint.Access.ANYONE;
import static dev.pharos.server.api.endpoint.Access.NEIGHBOUR;

import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serves the node's health and metrics at the paths of Spring Boot Actuator, as Nacos 2.5.1 does.
 *
 * @param figures returns the metrics page for Prometheus, and may block; empty if metrics are off
 * @param health returns the node's health, with only those reported problems that the caller may
 *     see
 */
public record ActuatorEndpoints(
        Optional<Supplier<HttpResponse>> figures, Function<HttpCall, NodeHealth> health)
        implements Endpoints {
    private static final String TYPE = "application/vnd.spring-boot.actuator.v3+json";

    @Override
    public List<Endpoint> endpoints() {
        List<Endpoint> all = new ArrayList<>();
        all.add(
                get(ANYONE, "Lists the paths below /actuator")
                        .at("/actuator")
                        .immediate(this::index));
        all.add(
                get(
                                ANYONE,
                                "Shows the health of the node, and the problems that an operator"
                                        + " should fix")
                        .at("/actuator/health")
                        .immediate(r -> all(r.call())));
        all.add(
                get(ANYONE, "Returns 503 while the node refuses writes of persistent data")
                        .at("/actuator/health/durable")
                        .immediate(r -> durable(r.call())));
        if (figures.isPresent()) {
            all.add(
                    get(NEIGHBOUR, "Returns the metrics for Prometheus")
                            .at("/actuator/prometheus")
                            .blocking(_ -> figures.get().get()));
        }
        return all;
    }

    private HttpResponse all(HttpCall call) {
        return HttpResponse.of(200, TYPE, health.apply(call).all(call.wantsCodedErrors()));
    }

    private HttpResponse durable(HttpCall call) {
        NodeHealth now = health.apply(call);
        return HttpResponse.of(now.durableCode(), TYPE, now.durable(call.wantsCodedErrors()));
    }

    private HttpResponse index(Request request) {
        HttpCall call = request.call();
        String host = call.header("Host").orElse("localhost");
        String self = call.scheme() + "://" + host + call.path().replaceFirst("/$", "");
        return HttpResponse.of(
                200,
                TYPE,
                JsonWriter.object(json -> json.object("_links", all -> links(all, self))));
    }

    private void links(JsonWriter links, String self) {
        link(links, "self", self, false);
        link(links, "health", self + "/health", false);
        link(links, "health-path", self + "/health/{*path}", true);
        if (figures.isPresent()) {
            link(links, "prometheus", self + "/prometheus", false);
        }
    }

    private static void link(JsonWriter links, String name, String href, boolean templated) {
        links.object(name, link -> link.text("href", href).flag("templated", templated));
    }
}
