package dev.pharos.server.remote.link;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.naming.InstanceJson;
import dev.pharos.server.service.link.side.OtherSide;
import dev.pharos.server.service.link.side.StoredService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the services and instances of the other side through the API of its console. Unlike the API
 * for clients, that API shows disabled instances and the real health.
 */
record RemoteCatalog(RemoteHttp http, Product product) {
    private static final int PAGE_SIZE = 5_000;
    private static final int ALL_INSTANCES = 1_000_000;

    /**
     * The texts with which the products report a missing service or cluster. Their v1 errors have
     * no code.
     */
    private static final Pattern MISSING =
            Pattern.compile("is not found|service not exist|\"code\":21008");

    Set<Namespace> namespaces() throws IOException {
        RemoteHttp.Response response = http.get("/v1/ns/service/names", Map.of());
        Function<JsonObject, Set<String>> ids =
                json ->
                        json.object("META-INF/services")
                                .or(() -> json.object("services"))
                                .map(JsonObject::names)
                                .orElse(Set.of());
        // Nacos 3 and r-nacos lack this list.
        return Json.read(response.body(), ids).orElse(Set.of()).stream()
                .map(Namespace::ofServices)
                .collect(Collectors.toSet());
    }

    Map<ServiceName, OtherSide.Counts> services(Namespace namespace) throws IOException {
        Map<ServiceName, OtherSide.Counts> all = new HashMap<>();
        Function<JsonObject, Map.Entry<ServiceName, OtherSide.Counts>> entry =
                json -> Map.entry(serviceName(namespace, json), counts(json));
        pages().all(servicesPath(), servicesSearch(namespace), PAGE_SIZE, "serviceList", entry)
                .forEach(one -> all.put(one.getKey(), one.getValue()));
        return all;
    }

    /** Reads the name of a service from an item of the catalog, or from a push. */
    static ServiceName serviceName(Namespace namespace, JsonObject json) {
        String group = json.text("groupName", ServiceName.DEFAULT_GROUP);
        return new ServiceName(namespace, group, json.text("name", ""));
    }

    private static OtherSide.Counts counts(JsonObject json) {
        return new OtherSide.Counts(
                json.integer("ipCount", 0), json.integer("healthyInstanceCount", 0));
    }

    /** Checks that the link may list services. Nacos shows its namespaces even without a login. */
    void requireAccess(Namespace namespace) throws IOException {
        pages().page(servicesPath(), servicesSearch(namespace), 1, 1)
                .requireAllowed(
                        new Phrase("the services of the namespace {namespace}")
                                .with("namespace", namespace));
    }

    private String servicesPath() {
        return product.path("/ns/catalog/services", "/ns/service/list");
    }

    private static Map<String, String> servicesSearch(Namespace namespace) {
        return Map.of("namespaceId", namespace.id(), "withInstances", "false");
    }

    List<Instance> instances(ServiceName service) throws IOException {
        return service(service).map(StoredService::instances).orElse(List.of());
    }

    /** Returns the settings and the instances of a service, or empty if the server lacks it. */
    Optional<StoredService> service(ServiceName service) throws IOException {
        if (product.kind() == Product.Kind.R_NACOS) {
            // r-nacos shows no settings, and an empty name selects all its clusters.
            return Optional.of(
                    new StoredService(
                            ServiceDefinition.DEFAULT, instancesIn(service, List.of(""))));
        }
        RemoteHttp.Response response =
                http.get(product.path("/ns/catalog/service", "/ns/service"), parameters(service));
        if (isMissing(response)) {
            return Optional.empty();
        }
        ServiceDefinition settings = response.read(json -> settings(product.data(json)));
        return Optional.of(
                new StoredService(settings, instancesIn(service, settings.clusters().keySet())));
    }

    private ServiceDefinition settings(JsonObject json) {
        NavigableMap<String, InstanceCluster> clusters = new TreeMap<>();
        for (JsonObject one : json.objects("clusters")) {
            clusters.put(one.text("name", ""), cluster(one.text("name", ""), one));
        }
        JsonObject byName = json.object("clusterMap").orElse(JsonObject.EMPTY);
        for (String name : byName.names()) {
            byName.object(name).ifPresent(one -> clusters.put(name, cluster(name, one)));
        }
        JsonObject service = json.object("service").orElse(json);
        JsonObject selector = service.object("selector").orElse(JsonObject.EMPTY);
        return new ServiceDefinition(
                (float) service.decimal("protectThreshold", 0),
                service.textMap("metadata"),
                selector.text("type", "").equals("label")
                        ? new ServiceDefinition.Selector("label", selector.text("expression", ""))
                        : ServiceDefinition.Selector.NONE,
                clusters);
    }

    private InstanceCluster cluster(String name, JsonObject json) {
        NavigableMap<String, String> checker = new TreeMap<>(json.textMap("healthChecker"));
        String type =
                Objects.requireNonNullElse(
                        checker.remove("type"), InstanceCluster.HealthChecker.TCP.type());
        return new InstanceCluster(
                name,
                new InstanceCluster.HealthChecker(type, checker),
                json.integer(
                        product.isV3() ? "healthyCheckPort" : "defaultCheckPort",
                        InstanceCluster.DEFAULT_CHECK_PORT),
                json.flag(product.isV3() ? "useInstancePortForCheck" : "useIPPort4Check", true),
                json.textMap("metadata"));
    }

    private List<Instance> instancesIn(ServiceName service, Collection<String> clusters)
            throws IOException {
        String path = product.path("/ns/catalog/instances", "/ns/instance/list");
        String list = product.isV3() ? "data" : "list";
        List<Instance> all = new ArrayList<>();
        for (String cluster : clusters) {
            Map<String, String> search = Forms.with(parameters(service), "clusterName", cluster);
            RemoteHttp.Response response = pages().page(path, search, 1, ALL_INSTANCES);
            if (!isMissing(response)) {
                all.addAll(response.read(json -> instances(service, json.objects(list))));
            }
        }
        return all;
    }

    private static boolean isMissing(RemoteHttp.Response response) {
        return !response.isSuccess() && MISSING.matcher(response.body()).find();
    }

    /**
     * Returns the subscribers of a service, without links.
     *
     * @param isOwn tests whether an {@code IP:PORT} is a connection of this link
     */
    List<String> subscribers(ServiceName service, Predicate<String> isOwn) throws IOException {
        // Only this API of r-nacos needs the name without the group.
        Map<String, String> search =
                product.kind() == Product.Kind.R_NACOS
                        ? Forms.with(parameters(service), "serviceName", service.name())
                        : parameters(service);
        Predicate<JsonObject> isLink =
                json ->
                        json.text("agent", "").startsWith(RemoteHttp.AGENT)
                                || isOwn.test(json.text("ip", "") + ":" + json.text("port", ""));
        String path = product.path("/ns/service/subscribers", "/ns/service/subscribers");
        Function<JsonObject, String> name = json -> isLink.test(json) ? "" : client(json);
        return pages().all(path, search, PAGE_SIZE, "subscribers", name).stream()
                .filter(one -> !one.isEmpty())
                .toList();
    }

    private static String client(JsonObject subscriber) {
        String app = subscriber.text("app", subscriber.text("appName", ""));
        String ip = subscriber.text("ip", "?");
        return RemoteHttp.brief(
                app.isBlank() || app.equals("unknown") ? ip : ip + " (" + app + ")");
    }

    RemotePages pages() {
        return new RemotePages(http, product);
    }

    /** Returns the request parameters that identify a service. */
    Map<String, String> parameters(ServiceName service) {
        return Map.of(
                "namespaceId",
                service.namespace().id(),
                "groupName",
                service.group(),
                "serviceName",
                product.isV3() ? service.name() : service.grouped());
    }

    /**
     * Parses instances, and sorts them by address. They get the default id, because ids are not
     * copied.
     */
    static List<Instance> instances(ServiceName service, List<JsonObject> hosts) {
        return hosts.stream()
                .map(json -> InstanceJson.read(service, json, json.flag("ephemeral", true)))
                .sorted(Comparator.comparing(Instance::address))
                .toList();
    }
}
