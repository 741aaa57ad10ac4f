package dev.pharos.server.cli.migrate;

import static java.net.HttpURLConnection.HTTP_CONFLICT;

import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.migrate.ImportReport.Kind;
import dev.pharos.server.cli.migrate.source.ClusterCopy;
import dev.pharos.server.cli.migrate.source.ConfigCopy;
import dev.pharos.server.cli.migrate.source.GrayCopy;
import dev.pharos.server.cli.migrate.source.InstanceCopy;
import dev.pharos.server.cli.migrate.source.NamespaceCopy;
import dev.pharos.server.cli.migrate.source.ReaderV1;
import dev.pharos.server.cli.migrate.source.ServerReader;
import dev.pharos.server.cli.migrate.source.ServiceCopy;
import dev.pharos.server.cli.output.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Copies the configurations, namespaces and persistent services of another server (the source) to a
 * node.
 *
 * <p>An import can be repeated. It then adds missing objects and updates configurations, but keeps
 * configurations that somebody has changed on the node. It removes only one kind of object:
 * imported gray releases that have ended on the source.
 */
public final class Importer {
    /**
     * The author name that is stored with imported configurations. If a configuration still has
     * this author, nobody has edited it since the import, so a later import may overwrite it.
     */
    static final String AUTHOR = "pharos migrate";

    /**
     * Checks data ids and groups with the rules for client requests. A Nacos server may store names
     * that break these rules, if they were entered in its console or directly in its database.
     */
    static final ConfigValidator NAMES = new ConfigValidator(Integer.MAX_VALUE);

    private static final String CONFIGS = "/v1/cs/configs";
    private static final String SERVICE = "/v1/ns/service";
    private static final String INSTANCE = "/v1/ns/instance";
    private static final Phrase CHANGED_HERE =
            new Phrase(
                    "differs from the source server, and was created or changed on this node",
                    "与源服务端不同，且是在本节点上创建或修改的");
    private static final Phrase OTHER_SETTINGS =
            new Phrase("has different settings on this node", "在本节点上的设置不同");
    private static final Phrase NAMESPACE = new Phrase("namespace {id}", "命名空间 {id}");

    private final ServerReader source;
    private final NodeClient node;
    private final ServerReader target;
    private final boolean overwrites;
    private final ImportReport report = new ImportReport();

    /**
     * Creates an importer that writes to the given node.
     *
     * @param overwrites whether to also replace objects that were changed on that node
     */
    public Importer(ServerReader source, NodeClient node, boolean overwrites) throws IOException {
        this.source = source;
        this.node = node;
        this.target = ServerReader.ofNode(node);
        this.overwrites = overwrites;
    }

    /**
     * Runs the import. Fails if either server does not answer. If a server refuses a single object,
     * the refusal is listed in the report.
     */
    public ImportReport run(Progress progress) throws IOException {
        List<Namespace> namespaces = new ArrayList<>(List.of(Namespace.PUBLIC));
        Map<Namespace, NamespaceCopy> present =
                target.namespaces().stream()
                        .collect(Collectors.toMap(NamespaceCopy::id, Function.identity()));
        for (NamespaceCopy one : source.namespaces()) {
            namespaces.add(one.id());
            guard(
                    Kind.NAMESPACES,
                    NAMESPACE.with(one.id()),
                    () -> importNamespace(one, Optional.ofNullable(present.get(one.id()))));
        }
        for (Namespace namespace : namespaces) {
            ParallelTasks.forEach(
                    source.configs(namespace),
                    progress.of(
                            new Phrase("configurations of {namespace}", "{namespace} 的配置")
                                    .with(namespace)),
                    this::importConfig);
            ParallelTasks.forEach(
                    source.services(namespace),
                    progress.of(
                            new Phrase("services of {namespace}", "{namespace} 的服务")
                                    .with(namespace)),
                    this::importService);
        }
        return report;
    }

    private interface Step {
        void run() throws IOException;
    }

    /**
     * Runs one step of the import. If a server refuses the step, this method records the failure in
     * the report, and the import continues.
     */
    private void guard(Kind kind, Phrase name, Step step) throws IOException {
        try {
            step.run();
        } catch (NodeClient.UnreachableException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // A RuntimeException can occur if a response is not JSON.
            report.add(kind, ImportResult.FAILED, name, Phrase.messageOf(e));
        }
    }

    private void importNamespace(NamespaceCopy wanted, Optional<NamespaceCopy> present)
            throws IOException {
        String id = wanted.id().id();
        Map<String, String> form = new TreeMap<>(Map.of("namespaceDesc", wanted.description()));
        if (present.isEmpty()) {
            form.put("customNamespaceId", id);
            form.put("namespaceName", wanted.name());
            expectTrue(node.send(ReaderV1.NAMESPACES, Map.of(), form));
            report.add(Kind.NAMESPACES, ImportResult.ADDED);
        } else if (present.get().equals(wanted)) {
            report.add(Kind.NAMESPACES, ImportResult.UNCHANGED);
        } else if (overwrites) {
            form.put("namespace", id);
            form.put("namespaceShowName", wanted.name());
            expectTrue(node.put(ReaderV1.NAMESPACES, form));
            report.add(Kind.NAMESPACES, ImportResult.UPDATED);
        } else {
            report.add(
                    Kind.NAMESPACES,
                    ImportResult.KEPT,
                    NAMESPACE.with(id),
                    new Phrase(
                            "has a different name or description on this node", "在本节点上的名称或描述不同"));
        }
    }

    private void importConfig(ConfigKey key) throws IOException {
        Optional<Fault> fault = NAMES.key(key);
        if (fault.isPresent()) {
            report.leaveOut(
                    Phrase.of(key),
                    new Phrase("clients cannot request this name: {reason}", "客户端无法请求此名称：{reason}")
                            .with(fault.get().phrase()));
            return;
        }
        guard(
                Kind.CONFIGURATIONS,
                Phrase.of(key),
                () -> {
                    Optional<ConfigCopy> wanted = source.config(key);
                    if (wanted.isPresent()) {
                        importFormal(key, wanted.get(), target.config(key));
                    } else {
                        report.leaveOut(
                                Phrase.of(key),
                                new Phrase(
                                        "the source server no longer has this configuration",
                                        "源服务端上已没有此配置"));
                    }
                });
        guard(
                Kind.GRAY_RELEASES,
                new Phrase("{configuration} (gray)", "{configuration}（灰度发布）").with(key),
                () -> importGrays(key));
    }

    private void importFormal(ConfigKey key, ConfigCopy wanted, Optional<ConfigCopy> present)
            throws IOException {
        if (present.isPresent() && present.get().isSame(wanted)) {
            report.add(Kind.CONFIGURATIONS, ImportResult.UNCHANGED);
            return;
        }
        if (present.isPresent() && !mayReplace(present.get().author())) {
            report.add(Kind.CONFIGURATIONS, ImportResult.KEPT, Phrase.of(key), CHANGED_HERE);
            return;
        }
        Map<String, String> form = publication(key, wanted.toParameters());
        Map<String, String> condition =
                present.map(one -> Map.of("If-Match", '"' + one.md5() + '"'))
                        .orElse(Map.of("If-None-Match", "*"));
        NodeClient.Response response = node.send(CONFIGS, condition, form);
        if (response.status() == HTTP_CONFLICT) {
            report.add(
                    Kind.CONFIGURATIONS,
                    ImportResult.KEPT,
                    Phrase.of(key),
                    new Phrase("was changed on this node during the import", "导入期间在本节点上被修改"));
            return;
        }
        node.requireSuccess(response);
        report.add(
                Kind.CONFIGURATIONS,
                present.isPresent() ? ImportResult.UPDATED : ImportResult.ADDED);
    }

    private boolean mayReplace(String author) {
        return overwrites || author.equals(AUTHOR);
    }

    private static Map<String, String> publication(ConfigKey key, Map<String, String> content) {
        Map<String, String> form = new TreeMap<>(content);
        form.putAll(ReaderV1.parameters(key));
        form.put("src_user", AUTHOR);
        // Nacos' console can import configurations with blank content, so the node must accept such
        // configurations too.
        form.put("acceptsBlank", "true");
        return form;
    }

    private void importGrays(ConfigKey key) throws IOException {
        Map<String, GrayCopy> present = new TreeMap<>();
        target.grays(key).forEach(one -> present.put(one.rule().name(), one));
        for (GrayCopy wanted : source.grays(key)) {
            importGray(key, wanted, Optional.ofNullable(present.remove(wanted.rule().name())));
        }
        for (GrayCopy ended : present.values()) {
            if (ended.rule() instanceof GrayRelease.AddressRule && ended.author().equals(AUTHOR)) {
                node.requireSuccess(node.delete(CONFIGS, ReaderV1.parameters(key, "beta", "true")));
                report.add(Kind.GRAY_RELEASES, ImportResult.UPDATED);
            }
        }
    }

    private void importGray(ConfigKey key, GrayCopy wanted, Optional<GrayCopy> present)
            throws IOException {
        if (present.isPresent() && present.get().isSame(wanted)) {
            report.add(Kind.GRAY_RELEASES, ImportResult.UNCHANGED);
            return;
        }
        if (present.isPresent() && !mayReplace(present.get().author())) {
            report.add(
                    Kind.GRAY_RELEASES,
                    ImportResult.KEPT,
                    new Phrase("{configuration} ({rule})", "{configuration}（{rule}）")
                            .with(key, wanted.rule().name()),
                    CHANGED_HERE);
            return;
        }
        Map<String, String> content = new TreeMap<>(Map.of("content", wanted.content().text()));
        if (!wanted.content().encryptedKey().isEmpty()) {
            content.put("encryptedDataKey", wanted.content().encryptedKey());
        }
        Map<String, String> headers = Map.of();
        switch (wanted.rule()) {
            case GrayRelease.AddressRule(String ips) -> headers = Map.of("betaIps", ips);
            case GrayRelease.TagRule(String tag) -> content.put("tag", tag);
        }
        node.requireSuccess(node.send(CONFIGS, headers, publication(key, content)));
        report.add(
                Kind.GRAY_RELEASES,
                present.isPresent() ? ImportResult.UPDATED : ImportResult.ADDED);
    }

    private static Phrase serviceLabel(ServiceName name) {
        return new Phrase("service {name}", "服务 {name}").with(name);
    }

    private void importService(ServiceName name) throws IOException {
        guard(
                Kind.SERVICES,
                serviceLabel(name),
                () -> {
                    Optional<ServiceCopy> wanted =
                            source.service(name).filter(ServiceCopy::isPersistent);
                    if (wanted.isPresent()) {
                        importService(name, wanted.get(), target.service(name));
                    }
                });
    }

    private void importService(ServiceName name, ServiceCopy wanted, Optional<ServiceCopy> present)
            throws IOException {
        if (present.isEmpty()) {
            node.requireSuccess(
                    node.send(
                            SERVICE, Map.of(), service(name, wanted.definition().toParameters())));
            importClusters(name, wanted);
            report.add(Kind.SERVICES, ImportResult.ADDED);
        } else if (hasSameSettings(wanted, present.get())) {
            report.add(Kind.SERVICES, ImportResult.UNCHANGED);
        } else if (overwrites) {
            node.requireSuccess(
                    node.put(SERVICE, service(name, wanted.definition().toParameters())));
            importClusters(name, wanted);
            report.add(Kind.SERVICES, ImportResult.UPDATED);
        } else {
            report.add(Kind.SERVICES, ImportResult.KEPT, serviceLabel(name), OTHER_SETTINGS);
        }
        for (InstanceCopy instance : wanted.instances().values()) {
            importInstance(
                    name, instance, present.map(service -> service.instances().get(instance.id())));
        }
    }

    private static boolean hasSameSettings(ServiceCopy wanted, ServiceCopy present) {
        return wanted.definition().equals(present.definition())
                && wanted.clusters().entrySet().stream()
                        .allMatch(
                                one ->
                                        present.clusters()
                                                .getOrDefault(one.getKey(), ClusterCopy.DEFAULT)
                                                .equals(one.getValue()));
    }

    private void importClusters(ServiceName name, ServiceCopy wanted) throws IOException {
        for (Map.Entry<String, ClusterCopy> entry : wanted.clusters().entrySet()) {
            ClusterCopy cluster = entry.getValue();
            if (!cluster.equals(ClusterCopy.DEFAULT) || overwrites) {
                Map<String, String> form = new TreeMap<>();
                form.put("clusterName", entry.getKey());
                form.put("healthChecker", cluster.checkerJson());
                form.put("checkPort", String.valueOf(cluster.checkPort()));
                form.put("useInstancePort4Check", String.valueOf(cluster.checksInstancePort()));
                form.put("metadata", ServiceCopy.json(cluster.metadata()));
                node.requireSuccess(node.put("/v1/ns/cluster", service(name, form)));
            }
        }
    }

    private void importInstance(
            ServiceName name, InstanceCopy wanted, Optional<InstanceCopy> present)
            throws IOException {
        if (present.isPresent() && present.get().equals(wanted)) {
            report.add(Kind.INSTANCES, ImportResult.UNCHANGED);
            return;
        }
        if (present.isPresent() && !overwrites) {
            report.add(
                    Kind.INSTANCES,
                    ImportResult.KEPT,
                    new Phrase("instance {instance} of {service}", "{service} 的实例 {instance}")
                            .with(wanted.id(), name),
                    OTHER_SETTINGS);
            return;
        }
        Map<String, String> form = new TreeMap<>();
        form.put("clusterName", wanted.cluster());
        form.put("ip", wanted.ip());
        form.put("port", String.valueOf(wanted.port()));
        form.put("weight", String.valueOf(wanted.weight()));
        form.put("enabled", String.valueOf(wanted.enabled()));
        form.put("metadata", ServiceCopy.json(wanted.metadata()));
        form.put("ephemeral", "false");
        node.requireSuccess(node.send(INSTANCE, Map.of(), service(name, form)));
        report.add(Kind.INSTANCES, present.isPresent() ? ImportResult.UPDATED : ImportResult.ADDED);
    }

    private static Map<String, String> service(ServiceName name, Map<String, String> others) {
        Map<String, String> form = new TreeMap<>(others);
        form.put("serviceName", name.grouped());
        form.put("namespaceId", name.namespace().id());
        return form;
    }

    /**
     * Fails unless the body of the answer is {@code true}. The status is not enough, because the
     * namespace API also answers 200 when it refuses a request.
     */
    private void expectTrue(NodeClient.Response response) throws IOException {
        if (!response.isSuccess() || !response.body().strip().equals("true")) {
            throw node.refused(response);
        }
    }
}
