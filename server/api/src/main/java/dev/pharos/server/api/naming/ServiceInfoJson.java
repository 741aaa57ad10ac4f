package dev.pharos.server.api.naming;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.InstanceFilter;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.naming.InstanceJson;
import dev.pharos.server.api.json.naming.NamingJson;
import dev.pharos.server.spi.client.ClientDirectory.SubscribedClient;
import dev.pharos.server.spi.client.Subscriber;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** Writes services as JSON for operators, in the formats of Nacos 2.5.1 and 3.0.3. */
final class ServiceInfoJson {
    private ServiceInfoJson() {}

    /** Writes a service with its clusters, but without instances, in v2 or v3. */
    static void detail(JsonWriter json, ServiceView view, boolean isV2) {
        ServiceDefinition definition = view.definitionOrDefault();
        Set<String> names = isV2 ? NamingJson.clusters(view).keySet() : allClusters(view);
        json.text(isV2 ? "namespace" : "namespaceId", view.name().namespace().id())
                .text("serviceName", view.name().name())
                .text("groupName", view.name().group())
                .object("clusterMap", map -> names.forEach(name -> cluster(map, view, name, isV2)))
                .texts("metadata", definition.metadata())
                .number("protectThreshold", definition.protectThreshold());
        NamingJson.selector(json, definition.selector());
        json.flag("ephemeral", view.instances().stream().anyMatch(Instance::ephemeral));
    }

    private static Set<String> allClusters(ServiceView view) {
        Set<String> names = new TreeSet<>(NamingJson.clusters(view).keySet());
        names.addAll(view.definitionOrDefault().clusters().keySet());
        return names;
    }

    private static void cluster(JsonWriter map, ServiceView view, String name, boolean isV2) {
        InstanceCluster cluster = view.cluster(name);
        map.object(
                name,
                json -> {
                    NamingJson.checker(json.text("clusterName", name), cluster.checker());
                    if (!isV2) {
                        json.number("healthyCheckPort", cluster.checkPort())
                                .flag("useInstancePortForCheck", cluster.useInstancePort());
                    }
                    json.texts("metadata", cluster.metadata()).nullMember("hosts");
                });
    }

    static void detailV1(JsonWriter json, ServiceView view) {
        ServiceDefinition definition = view.definitionOrDefault();
        json.text("namespaceId", view.name().namespace().id())
                .text("groupName", view.name().group())
                .text("name", view.name().name())
                .number("protectThreshold", definition.protectThreshold())
                .texts("metadata", definition.metadata());
        NamingJson.selector(json, definition.selector());
        json.objects(
                "clusters",
                NamingJson.clusters(view).keySet(),
                (one, name) -> {
                    InstanceCluster cluster = view.cluster(name);
                    NamingJson.checker(one.text("name", name), cluster.checker());
                    one.texts("metadata", cluster.metadata());
                });
    }

    /**
     * Writes a service as a list item, with the numbers of its clusters and instances. Only API v3
     * reports whether the service has reached its protection threshold.
     */
    static void summary(JsonWriter json, ServiceView view, boolean isV1) {
        boolean isProtected = !isV1 && InstanceFilter.ALL.of(view).isProtected();
        json.text("name", view.name().name())
                .text("groupName", view.name().group())
                .number("clusterCount", NamingJson.clusters(view).size())
                .number("ipCount", view.instances().size())
                .number(
                        "healthyInstanceCount",
                        view.instances().stream().filter(Instance::healthy).count())
                .text("triggerFlag", Boolean.toString(isProtected));
    }

    /** Writes a service with all its instances. */
    static void withInstances(JsonWriter json, ServiceView view, boolean isV1) {
        json.nullMember(isV1 ? "namespace" : "namespaceId")
                .text("serviceName", view.name().name())
                .text("groupName", view.name().group())
                .object("clusterMap", map -> hosts(map, view, isV1))
                .texts("metadata", view.definitionOrDefault().metadata())
                .number(
                        "protectThreshold",
                        isV1 ? view.definitionOrDefault().protectThreshold() : 0f)
                .nullMember("selector")
                .nullMember("ephemeral");
    }

    private static void hosts(JsonWriter map, ServiceView view, boolean isV1) {
        BiConsumer<JsonWriter, Instance> host =
                isV1 ? ServiceInfoJson::hostV1 : InstanceJson.withoutId(view.name());
        for (var cluster : NamingJson.clusters(view).entrySet()) {
            String name = isV1 ? null : cluster.getKey();
            map.object(
                    cluster.getKey(),
                    json ->
                            json.text("clusterName", name)
                                    .objects("hosts", cluster.getValue(), host));
        }
    }

    private static void hostV1(JsonWriter json, Instance one) {
        json.text("ip", one.ip())
                .number("port", one.port())
                .flag("valid", one.healthy())
                .number("weight", one.weight())
                .flag("enabled", one.enabled())
                .texts("metadata", one.metadata());
    }

    static void subscriberV1(JsonWriter json, ServiceName service, SubscribedClient one) {
        json.text("addrStr", one.client().ip() + ":" + one.client().port())
                .text("agent", one.client().agent())
                .text("app", one.client().app())
                .text("ip", one.client().ip())
                .number("port", one.client().port())
                .text("namespaceId", service.namespace().id())
                .text("serviceName", service.grouped())
                .text("cluster", one.clusters());
    }

    /** Writes a client that subscribes to a service. */
    static void subscriber(JsonWriter json, ServiceName service, Subscriber subscriber) {
        json.text("namespaceId", service.namespace().id())
                .text("groupName", service.group())
                .text("serviceName", service.name())
                .text("ip", subscriber.ip())
                .number("port", subscriber.port())
                .text("agent", subscriber.agent())
                .text("appName", subscriber.app());
    }
}
