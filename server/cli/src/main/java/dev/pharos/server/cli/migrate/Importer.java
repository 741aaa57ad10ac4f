package dev.pharos.server.cli.migrate;

import static java.net.HttpURLConnection.HTTP_CONFLICT;

import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.link.Link;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.migrate.ImportReport.Kind;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.remote.link.RemoteConfigs;
import dev.pharos.server.remote.link.RemoteReader;
import dev.pharos.server.service.link.configs.ConfigComparison;
import dev.pharos.server.service.link.side.ConfigSide.Gray;
import dev.pharos.server.service.link.side.ConfigSide.Version;
import dev.pharos.server.service.link.side.IoTask;
import dev.pharos.server.service.link.side.RefusedException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Copies the configurations, namespaces and persistent services of another server (the source) to a
 * node.
 *
 * <p>An import can be repeated. It then adds missing objects and updates configurations, but keeps
 * configurations that somebody has changed on the node. It removes only one kind of object:
 * imported gray releases that have ended on the source.
 */
record Importer(
        RemoteReader source,
        NodeClient node,
        RemoteReader target,
        Selection selection,
        ImportReport report) {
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

    private static final String NAMESPACES = "/v1/console/namespaces";

    private static final Phrase CHANGED_HERE =
            new Phrase("differs from the source server, and was created or changed on this node");
    static final Phrase GRAYS_HIDDEN =
            new Phrase(
                    "the source server does not show some or all of its gray releases ({reason})");
    private static final Phrase NAMESPACE = new Phrase("namespace {id}");

    /**
     * What to import.
     *
     * @param scope the namespaces and services to import
     * @param overwrites whether to also replace objects that were changed on the node
     */
    record Selection(Set<Kind> kinds, Link.Scope scope, boolean overwrites) {}

    Importer(RemoteReader source, NodeClient node, Selection selection) throws IOException {
        this(source, node, SourceLogin.readerOf(node), selection, new ImportReport(Kind.DATA));
    }

    /**
     * Runs the import. Fails if either server does not answer. If a server refuses a single object
     * or namespace, the refusal is listed in the report.
     */
    ImportReport run(Progress progress) throws IOException {
        Set<Namespace> namespaces = new TreeSet<>(selection.scope().namespaces());
        namespaces.add(Namespace.PUBLIC);
        Map<Namespace, NamespaceDefinition> present = new HashMap<>();
        target.configs().namespaces().forEach(own -> present.putIfAbsent(own.namespace(), own));
        for (NamespaceDefinition one : source.configs().namespaces()) {
            Namespace id = one.namespace();
            namespaces.add(id);
            if (selection.scope().includes(id)) {
                var own = Optional.ofNullable(present.get(id));
                guard(Kind.NAMESPACES, NAMESPACE.with("id", id), () -> importNamespace(one, own));
            }
        }
        namespaces.removeIf(one -> !selection.scope().includes(one));
        for (Namespace namespace : namespaces) {
            if (includes(Kind.CONFIGURATIONS) || includes(Kind.GRAY_RELEASES)) {
                Phrase name =
                        new Phrase("configurations of {namespace}").with("namespace", namespace);
                report.guard(
                        Kind.CONFIGURATIONS,
                        name,
                        () -> importConfigs(namespace, progress.of(name)));
            }
            if (includes(Kind.SERVICES) || includes(Kind.INSTANCES)) {
                Phrase name = new Phrase("services of {namespace}").with("namespace", namespace);
                report.guard(
                        Kind.SERVICES, name, () -> importServices(namespace, progress.of(name)));
            }
        }
        return report;
    }

    private boolean includes(Kind kind) {
        return selection.kinds().contains(kind);
    }

    /** Runs a step if its kind is selected. */
    private void guard(Kind kind, Phrase name, IoTask step) throws IOException {
        if (includes(kind)) {
            report.guard(kind, name, step);
        }
    }

    private void importConfigs(Namespace namespace, Progress progress) throws IOException {
        Set<ConfigKey> keys = new TreeSet<>(source.configs().md5s(namespace).keySet());
        for (var unclear : source.configs().unclear(namespace).entrySet()) {
            ConfigKey key = unclear.getKey();
            if (NAMES.key(key).isEmpty()) {
                keys.remove(key);
                report.add(
                        Kind.CONFIGURATIONS,
                        ImportResult.FAILED,
                        Phrase.of(key),
                        unclear.getValue());
            } else {
                keys.add(key);
            }
        }
        ParallelTasks.forEach(keys, progress, this::importConfig);
    }

    private void importNamespace(NamespaceDefinition wanted, Optional<NamespaceDefinition> present)
            throws IOException {
        String id = wanted.namespace().id();
        Map<String, String> form = new TreeMap<>(Map.of("namespaceDesc", wanted.desc()));
        if (present.isEmpty()) {
            form.put("customNamespaceId", id);
            form.put("namespaceName", wanted.name());
            expectTrue(node.post(NAMESPACES, form));
            report.add(Kind.NAMESPACES, ImportResult.ADDED);
        } else if (present.get().equals(wanted)) {
            report.add(Kind.NAMESPACES, ImportResult.UNCHANGED);
        } else if (selection.overwrites()) {
            form.put("namespace", id);
            form.put("namespaceShowName", wanted.name());
            expectTrue(node.put(NAMESPACES, form));
            report.add(Kind.NAMESPACES, ImportResult.UPDATED);
        } else {
            report.kept(
                    Kind.NAMESPACES,
                    NAMESPACE.with("id", id),
                    new Phrase("has a different name or description on this node"));
        }
    }

    private void importConfig(ConfigKey key) throws IOException {
        Optional<Fault> fault = NAMES.key(key);
        if (fault.isPresent()) {
            report.leaveOut(
                    Phrase.of(key),
                    new Phrase("clients cannot request this name: {reason}")
                            .with("reason", fault.get().phrase()));
            return;
        }
        guard(Kind.CONFIGURATIONS, Phrase.of(key), () -> importFormal(key));
        guard(
                Kind.GRAY_RELEASES,
                new Phrase("{configuration} (gray)").with("configuration", key),
                () -> importGrays(key));
    }

    private void importFormal(ConfigKey key) throws IOException {
        Optional<Version> wanted = source.configs().read(key);
        if (wanted.isEmpty()) {
            report.leaveOut(
                    Phrase.of(key),
                    new Phrase("the source server no longer has this configuration"));
            return;
        }
        Optional<RemoteConfigs.Stored> present = target.configs().stored(key);
        Optional<Version> own = present.map(RemoteConfigs.Stored::version);
        var both = ConfigComparison.withoutGrays(key, own, wanted, Phrase.EMPTY, source.configs());
        if (both.hasSameContent() && both.hasSameDetails()) {
            report.add(Kind.CONFIGURATIONS, ImportResult.UNCHANGED);
            return;
        }
        if (present.isPresent() && !mayReplace(present.get().author())) {
            report.kept(Kind.CONFIGURATIONS, Phrase.of(key), CHANGED_HERE);
            return;
        }
        Map<String, String> form = publication(key, wanted.get().toParameters());
        Map<String, String> condition =
                present.map(one -> Map.of("If-Match", '"' + one.md5() + '"'))
                        .orElse(Map.of("If-None-Match", "*"));
        NodeClient.Response response = node.send(StoredConfigs.CONFIGS, condition, form);
        if (response.status() == HTTP_CONFLICT) {
            report.kept(
                    Kind.CONFIGURATIONS,
                    Phrase.of(key),
                    new Phrase("was changed on this node during the import"));
            return;
        }
        node.requireSuccess(response);
        report.written(Kind.CONFIGURATIONS, present);
    }

    private boolean mayReplace(String author) {
        return selection.overwrites() || author.equals(AUTHOR);
    }

    private static Map<String, String> publication(ConfigKey key, Map<String, String> content) {
        Map<String, String> form = StoredConfigs.parameters(key, content);
        form.put("src_user", AUTHOR);
        // Nacos' console can import configurations with blank content, so the node must accept such
        // configurations too.
        form.put("acceptsBlank", "true");
        return form;
    }

    private void importGrays(ConfigKey key) throws IOException {
        Map<String, Gray> present = new TreeMap<>();
        target.configs().grays(key).forEach(one -> present.put(one.rule().name(), one));
        List<Gray> all;
        try {
            all = source.configs().grays(key);
        } catch (RefusedException e) {
            report.leaveOut(Kind.GRAY_RELEASES.label(), GRAYS_HIDDEN.with("reason", e.phrase()));
            return;
        }
        for (Gray wanted : all) {
            importGray(key, wanted, Optional.ofNullable(present.remove(wanted.rule().name())));
        }
        for (Gray ended : present.values()) {
            if (ended.rule() instanceof GrayRelease.AddressRule && ended.author().equals(AUTHOR)) {
                node.requireSuccess(
                        node.delete(
                                StoredConfigs.CONFIGS,
                                StoredConfigs.parameters(key, Map.of("beta", "true"))));
                report.add(Kind.GRAY_RELEASES, ImportResult.UPDATED);
            }
        }
    }

    private void importGray(ConfigKey key, Gray wanted, Optional<Gray> present) throws IOException {
        if (present.isPresent() && present.get().isSame(wanted)) {
            report.add(Kind.GRAY_RELEASES, ImportResult.UNCHANGED);
            return;
        }
        if (present.isPresent() && !mayReplace(present.get().author())) {
            report.kept(
                    Kind.GRAY_RELEASES,
                    new Phrase("{configuration} ({rule})")
                            .with("configuration", key)
                            .with("rule", wanted.rule().name()),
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
        node.requireSuccess(node.send(StoredConfigs.CONFIGS, headers, publication(key, content)));
        report.written(Kind.GRAY_RELEASES, present);
    }

    private void importServices(Namespace namespace, Progress progress) throws IOException {
        ParallelTasks.forEach(
                source.services(namespace),
                progress,
                name -> new ServiceImporter(node, name, selection, report).run(source, target));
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
