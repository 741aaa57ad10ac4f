package dev.pharos.server.cli.migrate.source;

import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.client.OpsClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads from Nacos 3.0 through its v3 admin API. */
final class ReaderV3 implements ServerReader {
    static final String NAMESPACES = "/v3/admin/core/namespace/list";
    private static final String CONFIG = "/v3/admin/cs/config";
    private static final String SERVICE = "/v3/admin/ns/service";
    private static final String INSTANCES = "/v3/admin/ns/instance/list";
    private static final String NAMESPACE_ID = "namespaceId";
    private static final String GROUP_NAME = "groupName";

    private final NodeClient node;

    ReaderV3(NodeClient node) {
        this.node = node;
    }

    @Override
    public List<NamespaceCopy> namespaces() throws IOException {
        return node.object(NAMESPACES, Map.of()).objects("data").stream()
                .map(
                        one ->
                                new NamespaceCopy(
                                        Namespace.of(one.text("namespace", "")),
                                        one.text("namespaceShowName", ""),
                                        one.text("namespaceDesc", "")))
                .filter(one -> !one.id().isPublic())
                .toList();
    }

    @Override
    public List<ConfigKey> configs(Namespace namespace) throws IOException {
        return pages(CONFIG + "/list", namespace).stream()
                .map(one -> OpsClient.key(namespace, one))
                .distinct()
                .toList();
    }

    private List<JsonObject> pages(String path, Namespace namespace) throws IOException {
        return Pages.all(
                node,
                path,
                Map.of(NAMESPACE_ID, namespace.id()),
                ReaderV3::data,
                "pageItems",
                "totalCount");
    }

    @Override
    public Optional<ConfigCopy> config(ConfigKey key) throws IOException {
        return find(CONFIG, key).map(ConfigCopy::of);
    }

    @Override
    public Optional<String> servedMd5(ConfigKey key) {
        return Optional.empty();
    }

    @Override
    public List<GrayCopy> grays(ConfigKey key) throws IOException {
        return find(CONFIG + "/beta", key).map(ReaderV3::gray).stream().toList();
    }

    private static GrayCopy gray(JsonObject beta) {
        String addresses = Json.parse(beta.text("grayRule", "{}")).text("expr", "");
        return new GrayCopy(new GrayRelease.AddressRule(addresses), ConfigCopy.contentOf(beta), "");
    }

    private Optional<JsonObject> find(String path, ConfigKey key) throws IOException {
        NodeClient.Response response = node.find(path, OpsClient.parameters(key));
        return ReaderV1.isAbsent(response)
                ? Optional.empty()
                : Optional.of(data(node.object(response)));
    }

    @Override
    public List<ServiceName> services(Namespace namespace) throws IOException {
        return pages(SERVICE + "/list", namespace).stream()
                .map(
                        one ->
                                new ServiceName(
                                        namespace, one.text(GROUP_NAME, ""), one.text("name", "")))
                .distinct()
                .toList();
    }

    @Override
    public Optional<ServiceCopy> service(ServiceName name) throws IOException {
        Map<String, String> parameters =
                Map.of(
                        "serviceName",
                        name.name(),
                        GROUP_NAME,
                        name.group(),
                        NAMESPACE_ID,
                        name.namespace().id());
        NodeClient.Response response = node.find(SERVICE, parameters);
        if (response.isMissingService()) {
            return Optional.empty();
        }
        JsonObject service = data(node.object(response));
        SortedMap<String, ClusterCopy> clusters = new TreeMap<>();
        List<JsonObject> instances = new ArrayList<>();
        JsonObject byName = service.object("clusterMap").orElseGet(() -> Json.parse("{}"));
        for (String id : byName.names()) {
            JsonObject cluster = byName.object(id).orElseThrow();
            clusters.put(
                    id, ClusterCopy.of(cluster, "healthyCheckPort", "useInstancePortForCheck"));
            Map<String, String> search = new TreeMap<>(parameters);
            search.put("clusterName", id);
            instances.addAll(node.object(INSTANCES, search).objects("data"));
        }
        return Optional.of(ServiceCopy.of(ServiceCopy.Definition.of(service), clusters, instances));
    }

    private static JsonObject data(JsonObject response) {
        return response.object("data").orElseGet(() -> Json.parse("{}"));
    }
}
