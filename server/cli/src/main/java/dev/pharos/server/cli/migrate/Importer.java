package dev.pharos.server.cli.migrate;

import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.link.Link;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.migrate.ImportReport.Kind;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.remote.link.RemoteReader;
import java.io.IOException;
import java.util.HashMap;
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

    private static final String NAMESPACES = "/v1/console/namespaces";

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
            if (includes(Kind.NAMESPACES) && selection.scope().includes(id)) {
                var own = Optional.ofNullable(present.get(id));
                report.guard(
                        Kind.NAMESPACES, NAMESPACE.with("id", id), () -> importNamespace(one, own));
            }
        }
        namespaces.removeIf(one -> !selection.scope().includes(one));
        var configs = new ConfigImporter(source, node, target, selection, report);
        for (Namespace namespace : namespaces) {
            if (includes(Kind.CONFIGURATIONS) || includes(Kind.GRAY_RELEASES)) {
                Phrase name =
                        new Phrase("configurations of {namespace}").with("namespace", namespace);
                report.guard(
                        Kind.CONFIGURATIONS, name, () -> configs.run(namespace, progress.of(name)));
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
