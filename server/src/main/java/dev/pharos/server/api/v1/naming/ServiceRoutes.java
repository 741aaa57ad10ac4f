package dev.pharos.server.api.v1.naming;

import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.MetadataParser;
import dev.pharos.server.api.json.NameExpression;
import dev.pharos.server.api.json.NamingJson;
import dev.pharos.server.api.json.TrimmedParameters;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.ClientDirectory;
import dev.pharos.server.spi.ClientDirectory.SubscribedClient;
import dev.pharos.server.spi.EncodedValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** {@code /service}: creates, changes, removes and lists services. */
final class ServiceRoutes {
    private static final byte[] SELECTOR_TYPES =
            "{\"code\":200,\"message\":null,\"data\":[\"label\",\"none\"]}"
                    .getBytes(StandardCharsets.UTF_8);

    private final InstanceService instances;
    private final ServiceCatalogService catalog;
    private final ClientDirectory clients;

    ServiceRoutes(NamingV1.Services services) {
        this.instances = services.instances();
        this.catalog = services.catalog();
        this.clients = services.clients();
    }

    List<Route> routes(String base) {
        return List.of(
                prompt("POST", base + "/service", this::create),
                prompt("PUT", base + "/service", this::update),
                prompt("DELETE", base + "/service", this::remove),
                prompt("GET", base + "/service", this::detail),
                prompt("GET", base + "/service/list", this::list),
                prompt("GET", base + "/service/names", this::names),
                prompt("GET", base + "/service/subscribers", this::subscribers),
                prompt(
                        "GET",
                        base + "/service/selector/types",
                        call ->
                                NamingResponses.now(
                                        NamingResponses.encoded(call, SELECTOR_TYPES))));
    }

    private CompletionStage<HttpResponse> create(HttpCall call) {
        TrimmedParameters parameters = NamingParameters.params(call);
        float threshold = threshold(parameters.text("protectThreshold").orElse("0"));
        return NamingResponses.ok(
                call,
                catalog.create(
                        NamingParameters.caller(call),
                        NamingParameters.service(call),
                        profile(parameters, threshold)));
    }

    private CompletionStage<HttpResponse> update(HttpCall call) {
        TrimmedParameters parameters = NamingParameters.params(call);
        ServiceName service = NamingParameters.service(call);
        float threshold = threshold(parameters.required("protectThreshold"));
        return NamingResponses.ok(
                call,
                catalog.update(
                        NamingParameters.caller(call), service, profile(parameters, threshold)));
    }

    private CompletionStage<HttpResponse> remove(HttpCall call) {
        return NamingResponses.ok(
                call,
                catalog.remove(NamingParameters.caller(call), NamingParameters.service(call)));
    }

    private CompletionStage<HttpResponse> detail(HttpCall call) {
        ServiceName service = NamingParameters.service(call);
        ServiceView view =
                instances
                        .find(NamingParameters.caller(call), service)
                        .map(EncodedValue::value)
                        .orElseThrow(
                                () ->
                                        new FaultException(
                                                new Fault.NotFound(
                                                        "service",
                                                        service.grouped()
                                                                + " in namespace "
                                                                + service.namespace().id())));
        return NamingResponses.json(call, json -> members(json, view));
    }

    private static void members(JsonWriter json, ServiceView view) {
        ServiceDefinition definition = view.definitionOrDefault();
        json.text("namespaceId", view.name().namespace().id())
                .text("groupName", view.name().group())
                .text("name", view.name().name())
                .number("protectThreshold", definition.protectThreshold())
                .texts("metadata", definition.metadata());
        NamingJson.selector(json, definition.selector());
        json.array(
                "clusters",
                NamingJson.clusters(view).keySet(),
                (clusters, name) ->
                        clusters.element(
                                cluster -> {
                                    cluster.text("name", name);
                                    NamingJson.checker(
                                            cluster, NamingJson.cluster(view, name).checker());
                                    cluster.texts(
                                            "metadata", NamingJson.cluster(view, name).metadata());
                                }));
    }

    private CompletionStage<HttpResponse> list(HttpCall call) {
        TrimmedParameters parameters = NamingParameters.params(call);
        Page.Request page = PageParameters.lenient(parameters);
        String group = parameters.text("groupName").orElse(ServiceName.DEFAULT_GROUP);
        List<String> names =
                catalog
                        .services(NamingParameters.caller(call), NamingParameters.namespace(call))
                        .stream()
                        .map(view -> view.value().name())
                        .filter(name -> name.group().equals(group))
                        .map(ServiceName::name)
                        .toList();
        return NamingResponses.json(
                call,
                json ->
                        json.number("count", names.size())
                                .texts("doms", Page.of(names, page).items()));
    }

    /** Source: Nacos since 2.2.1, which names the member so (golden 12-naming-v1-service/names). */
    private CompletionStage<HttpResponse> names(HttpCall call) {
        TrimmedParameters parameters = NamingParameters.params(call);
        NameExpression part = new NameExpression("expr", parameters.text("expr").orElse(""));
        Map<String, List<String>> names = new TreeMap<>();
        Collection<EncodedValue<ServiceView>> views;
        if (parameters.text("namespaceId").isEmpty()) {
            views = catalog.services(NamingParameters.caller(call));
        } else {
            Namespace namespace = NamingParameters.namespace(call);
            names.put(namespace.id(), new ArrayList<>());
            views = catalog.services(NamingParameters.caller(call), namespace);
        }
        int count = 0;
        for (EncodedValue<ServiceView> view : views) {
            ServiceName name = view.value().name();
            List<String> of = names.computeIfAbsent(name.namespace().id(), _ -> new ArrayList<>());
            if (part.test(name.grouped())) {
                of.add(name.grouped());
                count++;
            }
        }
        int all = count;
        return NamingResponses.json(
                call,
                json ->
                        json.object("META-INF/services", spaces -> names.forEach(spaces::texts))
                                .number("count", all));
    }

    /**
     * Returns the subscribers at all nodes, or with {@code aggregation=false} those at this node.
     */
    private CompletionStage<HttpResponse> subscribers(HttpCall call) {
        ServiceName service = NamingParameters.service(call);
        TrimmedParameters parameters = NamingParameters.params(call);
        Page.Request page = PageParameters.lenient(parameters, 1, 1000);
        boolean everywhere = parameters.plainFlag("aggregation", true);
        catalog.requireRead(NamingParameters.caller(call), service);
        return (everywhere ? clients : clients.local())
                .subscribers(service)
                .thenApply(
                        all ->
                                NamingResponses.encoded(
                                        call,
                                        JsonWriter.object(json -> page(json, service, page, all))));
    }

    private static void page(
            JsonWriter json, ServiceName service, Page.Request page, List<SubscribedClient> all) {
        json.array(
                        "subscribers",
                        Page.of(all, page).items(),
                        (array, one) -> array.element(object -> members(object, service, one)))
                .number("count", all.size());
    }

    private static void members(JsonWriter json, ServiceName service, SubscribedClient one) {
        json.text("addrStr", one.client().ip() + ":" + one.client().port())
                .text("agent", one.client().agent())
                .text("app", one.client().app())
                .text("ip", one.client().ip())
                .number("port", one.client().port())
                .text("namespaceId", service.namespace().id())
                .text("serviceName", service.grouped())
                .text("cluster", one.clusters());
    }

    private static ServiceDefinition profile(TrimmedParameters parameters, float threshold) {
        return new ServiceDefinition(
                threshold,
                MetadataParser.parse(parameters.text("metadata")),
                NamingJson.selector(parameters.text("selector")),
                new TreeMap<>());
    }

    /**
     * Parses the protection threshold. Any number is accepted, and a word counts as zero (golden
     * 12/create-threshold-neg, create-threshold-big, create-threshold-abc, upd-bad-threshold).
     */
    private static float threshold(String text) {
        float threshold = 0;
        try {
            threshold = Float.parseFloat(text);
        } catch (NumberFormatException _) {
            // a word counts as zero
        }
        if (Float.isFinite(threshold)) {
            return threshold;
        }
        throw new FaultException(new Fault.Invalid("protectThreshold", text, "a number, 0..1"));
    }
}
