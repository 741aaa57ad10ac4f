package dev.pharos.server.cli.migrate.source;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.client.OpsClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Reads from Nacos 1.1.3 to 2.5, or from Pharos, through the v1 API. */
public final class ReaderV1 implements ServerReader {
    public static final String NAMESPACES = "/v1/console/namespaces";
    private static final String CONFIGS = "/v1/cs/configs";
    private static final String CATALOG = "/v1/ns/catalog";

    /**
     * The endpoint that lists all gray releases. It exists only in Pharos, and only administrators
     * may call it.
     */
    private static final String GRAYS = "/v3/console/ops/config/gray";

    private final NodeClient node;
    private final boolean showsAllGrays;

    ReaderV1(NodeClient node) throws IOException {
        this.node = node;
        this.showsAllGrays = node.find(GRAYS, Map.of("dataId", "a", "groupName", "a")).isSuccess();
    }

    @Override
    public List<NamespaceCopy> namespaces() throws IOException {
        List<NamespaceCopy> all = new ArrayList<>();
        for (JsonObject one : node.object(NAMESPACES, Map.of()).objects("data")) {
            Namespace id = Namespace.of(one.text("namespace", ""));
            if (!id.isPublic()) {
                String description =
                        one.names().contains("namespaceDesc")
                                ? one.text("namespaceDesc", "")
                                : description(id);
                all.add(new NamespaceCopy(id, one.text("namespaceShowName", ""), description));
            }
        }
        return all;
    }

    /** Fetches the description of a namespace, which Nacos 1.1.3 does not include in its list. */
    private String description(Namespace id) throws IOException {
        return node.object(NAMESPACES, Map.of("show", "all", "namespaceId", id.id()))
                .text("namespaceDesc", "");
    }

    @Override
    public List<ConfigKey> configs(Namespace namespace) throws IOException {
        String tenant = tenant(namespace);
        var search = Map.of("search", "accurate", "dataId", "", "group", "", "tenant", tenant);
        return pages(CONFIGS, search, "pageItems", "totalCount").stream()
                .map(one -> new ConfigKey(namespace, one.text("group", ""), one.text("dataId", "")))
                .distinct()
                .toList();
    }

    @Override
    public Optional<ConfigCopy> config(ConfigKey key) throws IOException {
        return find(parameters(key, "show", "all")).map(ConfigCopy::of);
    }

    @Override
    public Optional<String> servedMd5(ConfigKey key) throws IOException {
        NodeClient.Response response = node.find(CONFIGS, parameters(key));
        if (isAbsent(response)) {
            return Optional.of("");
        }
        node.requireSuccess(response);
        return Optional.of(ConfigContent.of(response.body(), "", "").md5());
    }

    private Optional<JsonObject> find(Map<String, String> parameters) throws IOException {
        NodeClient.Response response = node.find(CONFIGS, parameters);
        boolean isAbsent =
                isAbsent(response) || (response.isSuccess() && response.body().isBlank());
        return isAbsent ? Optional.empty() : Optional.of(node.object(response));
    }

    /**
     * Returns whether the response means that the server does not serve the configuration. The
     * status 400 also has this meaning, because Nacos can list a configuration and then reject its
     * name as invalid.
     */
    static boolean isAbsent(NodeClient.Response response) {
        return response.status() == HttpURLConnection.HTTP_NOT_FOUND
                || response.status() == HttpURLConnection.HTTP_BAD_REQUEST;
    }

    @Override
    public List<GrayCopy> grays(ConfigKey key) throws IOException {
        if (!showsAllGrays) {
            return find(parameters(key, "beta", "true"))
                    .flatMap(response -> response.object("data"))
                    .map(beta -> gray(beta, new GrayRelease.AddressRule(beta.text("betaIps", ""))))
                    .stream()
                    .toList();
        }
        List<JsonObject> all = node.object(GRAYS, OpsClient.parameters(key)).objects("data");
        return all.stream().map(one -> gray(one, rule(one))).toList();
    }

    private static GrayRelease.Rule rule(JsonObject gray) {
        String rule = gray.text("rule", "");
        boolean isTag = gray.text("kind", "").equals("tag");
        return isTag ? new GrayRelease.TagRule(rule) : new GrayRelease.AddressRule(rule);
    }

    private static GrayCopy gray(JsonObject json, GrayRelease.Rule rule) {
        return new GrayCopy(rule, ConfigCopy.contentOf(json), json.text("modifyUser", ""));
    }

    @Override
    public List<ServiceName> services(Namespace namespace) throws IOException {
        Map<String, String> search =
                Map.of("withInstances", "false", "namespaceId", namespace.id());
        return pages(CATALOG + "/services", search, "serviceList", "count").stream()
                .map(one -> serviceName(namespace, one))
                .distinct()
                .toList();
    }

    private static ServiceName serviceName(Namespace namespace, JsonObject json) {
        String group = json.text("groupName", ServiceName.DEFAULT_GROUP);
        return new ServiceName(namespace, group, json.text("name", ""));
    }

    private List<JsonObject> pages(
            String path, Map<String, String> query, String list, String total) throws IOException {
        return Pages.all(node, path, query, UnaryOperator.identity(), list, total);
    }

    @Override
    public Optional<ServiceCopy> service(ServiceName name) throws IOException {
        Map<String, String> parameters =
                Map.of("serviceName", name.grouped(), "namespaceId", name.namespace().id());
        NodeClient.Response response = node.find(CATALOG + "/service", parameters);
        // Detects a missing service by the text of the error, because the v1 errors of Nacos 1.4
        // and 2.x have no error code.
        if (!response.isSuccess() && response.body().contains("not found")) {
            return Optional.empty();
        }
        JsonObject service = node.object(response);
        SortedMap<String, ClusterCopy> clusters = new TreeMap<>();
        List<JsonObject> instances = new ArrayList<>();
        for (JsonObject cluster : service.objects("clusters")) {
            String id = cluster.text("name", "");
            clusters.put(id, ClusterCopy.of(cluster, "defaultCheckPort", "useIPPort4Check"));
            Map<String, String> search = new TreeMap<>(parameters);
            search.put("clusterName", id);
            instances.addAll(pages(CATALOG + "/instances", search, "list", "count"));
        }
        ServiceCopy.Definition definition =
                ServiceCopy.Definition.of(
                        service.object("service").orElseGet(() -> Json.parse("{}")));
        return Optional.of(ServiceCopy.of(definition, clusters, instances));
    }

    /**
     * Returns the request parameters that identify a configuration, plus one additional parameter.
     */
    public static Map<String, String> parameters(ConfigKey key, String name, String value) {
        Map<String, String> all = new TreeMap<>(parameters(key));
        all.put(name, value);
        return all;
    }

    /** Returns the request parameters that identify a configuration. */
    public static Map<String, String> parameters(ConfigKey key) {
        return Map.of(
                "dataId", key.dataId(), "group", key.group(), "tenant", tenant(key.namespace()));
    }

    private static String tenant(Namespace namespace) {
        return namespace.isPublic() ? "" : namespace.id();
    }
}
