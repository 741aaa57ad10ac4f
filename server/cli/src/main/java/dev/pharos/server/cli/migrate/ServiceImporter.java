package dev.pharos.server.cli.migrate;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.migrate.ImportReport.Kind;
import dev.pharos.server.remote.link.RemoteReader;
import dev.pharos.server.service.link.side.StoredService;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Copies the settings and the persistent instances of one service to a node. Ephemeral instances
 * need no import, because their clients register them again.
 */
record ServiceImporter(
        NodeClient node, ServiceName name, Importer.Selection selection, ImportReport report) {
    private static final String SERVICE = "/v1/ns/service";
    private static final Phrase OTHER_SETTINGS = new Phrase("has different settings on this node");

    void run(RemoteReader source, RemoteReader target) throws IOException {
        if (selection.scope().includes(name)) {
            report.guard(Kind.SERVICES, label(), () -> copy(source, target));
        }
    }

    private Phrase label() {
        return new Phrase("service {name}").with("name", name);
    }

    private void copy(RemoteReader source, RemoteReader target) throws IOException {
        StoredService wanted = source.service(name).orElse(StoredService.NONE);
        if (!wanted.hasSettings() && wanted.persistent().isEmpty()) {
            return;
        }
        Optional<StoredService> present = target.service(name);
        if (selection.kinds().contains(Kind.SERVICES)) {
            copySettings(wanted, present);
        }
        if (selection.kinds().contains(Kind.INSTANCES)) {
            for (Instance instance : wanted.persistent()) {
                String address = instance.cluster() + "/" + instance.ip() + ":" + instance.port();
                Phrase label =
                        new Phrase("instance {instance} of {service}")
                                .with("instance", address)
                                .with("service", name);
                Optional<Instance> own = present.flatMap(one -> one.findPersistent(instance));
                report.guard(Kind.INSTANCES, label, () -> copyInstance(label, instance, own));
            }
        }
    }

    /**
     * A service with the default settings gets the new settings, because nobody has chosen them.
     */
    private void copySettings(StoredService wanted, Optional<StoredService> present)
            throws IOException {
        if (present.filter(one -> one.hasSettingsOf(wanted)).isPresent()) {
            report.add(Kind.SERVICES, ImportResult.UNCHANGED);
            return;
        }
        if (present.filter(StoredService::hasSettings).isPresent() && !selection.overwrites()) {
            report.kept(Kind.SERVICES, label(), OTHER_SETTINGS);
            return;
        }
        ServiceDefinition settings = wanted.settings();
        var selector = settings.selector();
        Map<String, String> form = form(settings.metadata());
        form.put("protectThreshold", String.valueOf(settings.protectThreshold()));
        form.put(
                "selector",
                json(Map.of("type", selector.type(), "expression", selector.expression())));
        node.requireSuccess(present.isEmpty() ? node.post(SERVICE, form) : node.put(SERVICE, form));

        Map<String, InstanceCluster> clusters = new TreeMap<>(settings.clusters());
        for (String own : present.orElse(StoredService.NONE).settings().clusters().keySet()) {
            clusters.putIfAbsent(own, InstanceCluster.withDefaults(own));
        }
        for (InstanceCluster cluster : clusters.values()) {
            copyCluster(cluster);
        }
        report.written(Kind.SERVICES, present);
    }

    private void copyCluster(InstanceCluster cluster) throws IOException {
        Map<String, String> checker = new TreeMap<>(cluster.checker().properties());
        checker.put("type", cluster.checker().type());
        Map<String, String> form = form(cluster.metadata());
        form.put("clusterName", cluster.name());
        form.put("healthChecker", json(checker));
        form.put("checkPort", String.valueOf(cluster.checkPort()));
        form.put("useInstancePort4Check", String.valueOf(cluster.useInstancePort()));
        node.requireSuccess(node.put("/v1/ns/cluster", form));
    }

    private void copyInstance(Phrase label, Instance wanted, Optional<Instance> present)
            throws IOException {
        if (present.filter(one -> StoredService.isSame(one, wanted)).isPresent()) {
            report.add(Kind.INSTANCES, ImportResult.UNCHANGED);
        } else if (present.isPresent() && !selection.overwrites()) {
            report.kept(Kind.INSTANCES, label, OTHER_SETTINGS);
        } else {
            Map<String, String> form = form(wanted.metadata());
            form.put("clusterName", wanted.cluster());
            form.put("ip", wanted.ip());
            form.put("port", String.valueOf(wanted.port()));
            form.put("weight", String.valueOf(wanted.weight()));
            form.put("enabled", String.valueOf(wanted.enabled()));
            form.put("healthy", String.valueOf(wanted.healthy()));
            form.put("ephemeral", "false");
            node.requireSuccess(node.post("/v1/ns/instance", form));
            if (present.isPresent()) {
                // An operator's edit on the node would otherwise hide the registered values.
                node.requireSuccess(node.put("/v3/admin/ns/instance/partial", form));
            }
            report.written(Kind.INSTANCES, present);
        }
    }

    private Map<String, String> form(Map<String, String> metadata) {
        Map<String, String> form = new TreeMap<>(Map.of("metadata", json(metadata)));
        form.put("groupName", name.group());
        form.put("serviceName", name.name());
        form.put("namespaceId", name.namespace().id());
        return form;
    }

    private static String json(Map<String, String> members) {
        return JsonWriter.string(json -> members.forEach(json::text));
    }
}
