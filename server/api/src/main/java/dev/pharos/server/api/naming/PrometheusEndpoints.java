package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Field.pathEnd;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.IpAddresses;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.client.EncodedValue;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Lists instances as targets for the HTTP service discovery of Prometheus.
 *
 * <p>If this feature is turned off, the endpoints do not exist. There is one exception, as in Nacos
 * 2.5.1: when logins are required, the path {@code /prometheus} still exists and denies access.
 */
public record PrometheusEndpoints(
        ServiceCatalogService catalog, boolean isEnabled, boolean isLoginRequired)
        implements Endpoints {
    private static final String SERVICE_PART = "/service/";
    private static final Param<String> SELECTION =
            pathEnd("selection")
                    .about(
                            "NAMESPACE_ID for a whole namespace, or"
                                    + " NAMESPACE_ID/service/SERVICE_NAME for one service")
                    .required();

    @Override
    public List<Endpoint> endpoints() {
        Endpoint all =
                get(APPLICATION, "Lists all instances as targets for Prometheus")
                        .at("/prometheus")
                        .blocking(this::all);
        Endpoint selected =
                get(
                                APPLICATION,
                                "Lists the instances of a namespace or service as"
                                        + " targets for Prometheus")
                        .at("/prometheus/namespaceId/**")
                        .takes(SELECTION)
                        .blocking(this::selected);
        return isEnabled ? List.of(all, selected) : isLoginRequired ? List.of(all) : List.of();
    }

    private HttpResponse all(Request request) {
        if (!isEnabled) {
            throw FaultException.denied(
                    new Phrase("read"),
                    new Phrase("this list, because nacos.prometheus.metrics.enabled is false"));
        }
        return response(catalog.services(request.caller()), _ -> true);
    }

    private HttpResponse selected(Request request) {
        String rest = request.get(SELECTION);
        int end = rest.indexOf(SERVICE_PART);
        Namespace namespace = Namespace.ofServices(end < 0 ? rest : rest.substring(0, end));
        String service = end < 0 ? "" : rest.substring(end + SERVICE_PART.length());
        return response(
                catalog.services(request.caller(), namespace),
                name -> end < 0 || name.name().equals(service) || name.grouped().equals(service));
    }

    private static HttpResponse response(
            Collection<EncodedValue<ServiceView>> services, Predicate<ServiceName> wanted) {
        List<Target> found =
                services.stream()
                        .map(EncodedValue::value)
                        .filter(view -> wanted.test(view.name()))
                        .flatMap(
                                view ->
                                        view.instances().stream()
                                                .map(one -> new Target(view.name(), one)))
                        .toList();
        return HttpResponse.json(200, JsonWriter.objects(found, PrometheusEndpoints::write));
    }

    private record Target(ServiceName service, Instance instance) {}

    /** Prometheus drops labels that begin with {@code __meta_} unless a relabel rule uses them. */
    private static void write(JsonWriter json, Target target) {
        Instance instance = target.instance();
        Map<String, String> labels = new TreeMap<>();
        instance.metadata().forEach((name, value) -> labels.put(label(name), value));
        labels.put("__meta_namespaceId", target.service().namespace().id());
        labels.put("__meta_groupName", target.service().group());
        labels.put("__meta_serviceName", target.service().name());
        labels.put("__meta_clusterName", instance.cluster());
        json.texts("targets", List.of(IpAddresses.withPort(instance.ip(), instance.port())))
                .texts("labels", labels);
    }

    /**
     * Converts a metadata key to a valid Prometheus label name. Prometheus rejects the whole list
     * of targets if any label name is invalid.
     */
    private static String label(String name) {
        String label = name.replaceAll("[^a-zA-Z0-9_]", "_");
        return label.isEmpty() || Character.isDigit(label.charAt(0)) ? "_" + label : label;
    }
}
