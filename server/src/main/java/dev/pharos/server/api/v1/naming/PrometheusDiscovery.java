package dev.pharos.server.api.v1.naming;

import static dev.pharos.server.api.http.Route.blocking;
import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.http.ErrorResponder;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.http.Router.Section;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.EncodedValue;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * {@code /prometheus}: the instances as targets, in the format of Prometheus' HTTP service
 * discovery.
 *
 * <p>Source: http-v2 §8 of the reference.
 */
public final class PrometheusDiscovery {
    private static final String NAMESPACE = "namespaceId/";
    private static final String SERVICE = "/service/";

    private final ServiceCatalogService catalog;
    private final String base;

    private PrometheusDiscovery(ServiceCatalogService catalog, String base) {
        this.catalog = catalog;
        this.base = base;
    }

    /**
     * Returns the routes. Without {@code isEnabled} there are none; where logins are required, the
     * list is denied instead, as by Nacos (golden 61-auth-v1/prot-prometheus-none).
     *
     * @param context path before {@code /prometheus}
     */
    public static Section section(
            ServiceCatalogService catalog,
            boolean isEnabled,
            boolean isLoginRequired,
            ErrorResponder errors,
            String context) {
        String base = context + "/prometheus";
        PrometheusDiscovery discovery = new PrometheusDiscovery(catalog, base);
        List<Route> routes =
                List.of(
                        blocking("GET", base, discovery::all),
                        blocking("GET", base + "/" + NAMESPACE + "**", discovery::selected)
                                .taking("namespace, or namespace/service/name in the path"));
        List<Route> denied = List.of(prompt("GET", base, _ -> deny()));
        return new Section(base, isEnabled ? routes : isLoginRequired ? denied : List.of(), errors);
    }

    private static CompletionStage<HttpResponse> deny() {
        throw new FaultException(
                new Fault.Denied("read", "this list: nacos.prometheus.metrics.enabled is false"));
    }

    private CompletionStage<HttpResponse> all(HttpCall call) {
        return response(catalog.services(NamingParameters.caller(call)), _ -> true);
    }

    private CompletionStage<HttpResponse> selected(HttpCall call) {
        String rest = call.path().substring((base + "/" + NAMESPACE).length());
        int end = rest.indexOf(SERVICE);
        Namespace namespace = Namespace.ofServices(end < 0 ? rest : rest.substring(0, end));
        String service = end < 0 ? "" : rest.substring(end + SERVICE.length());
        return response(
                catalog.services(NamingParameters.caller(call), namespace),
                name -> end < 0 || name.name().equals(service) || name.grouped().equals(service));
    }

    private static CompletionStage<HttpResponse> response(
            Collection<EncodedValue<ServiceView>> services, Predicate<ServiceName> wanted) {
        List<Instance> found =
                services.stream()
                        .map(EncodedValue::value)
                        .filter(view -> wanted.test(view.name()))
                        .flatMap(view -> view.instances().stream())
                        .toList();
        return NamingResponses.now(
                HttpResponse.json(
                        200,
                        JsonWriter.array(
                                found,
                                (array, one) -> array.element(target -> write(target, one)))));
    }

    private static void write(JsonWriter json, Instance instance) {
        Map<String, String> labels = new TreeMap<>();
        instance.metadata().forEach((name, value) -> labels.put(label(name), value));
        labels.put("__meta_clusterName", instance.cluster());
        json.texts("targets", List.of(instance.ip() + ":" + instance.port()))
                .texts("labels", labels);
    }

    /** Prometheus refuses the whole list over one label with another character. */
    private static String label(String name) {
        String label = name.replaceAll("[^a-zA-Z0-9_]", "_");
        return label.isEmpty() || Character.isDigit(label.charAt(0)) ? "_" + label : label;
    }
}
