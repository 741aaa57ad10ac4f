package dev.pharos.server.service.link.side;

import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.link.Link;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.spi.link.LinkProblem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The namespaces and services of both sides at one moment. Polling these lists is how a link
 * notices new services.
 *
 * @param namespaces the namespaces that the link copies
 * @param services the services that have instances on either side, with their numbers of instances
 *     on the other side
 * @param problems the namespaces whose services the link could not read
 */
public record Survey(
        Link link,
        List<NamespaceDefinition> definedThere,
        List<Namespace> namespaces,
        Map<ServiceName, OtherSide.Counts> services,
        List<LinkProblem> problems) {
    /** Begins the id of the namespace with which a link tests for a shared database. */
    public static final String PROBE_PREFIX = "pharos-link-check-";

    /**
     * Reads the lists. Blocks.
     *
     * @param undefined further namespaces in which the other side has services
     */
    public static Survey take(ThisSide here, OtherSide other, Link link, Set<Namespace> undefined)
            throws IOException {
        Link.Scope scope = link.scope();
        List<NamespaceDefinition> definedThere = other.configs().namespaces();
        Map<ServiceName, OtherSide.Counts> services = new HashMap<>();
        Set<Namespace> namespaces = new TreeSet<>(undefined);
        namespaces.add(Namespace.PUBLIC);
        namespaces.addAll(here.configState().namespacesInUse());
        namespaces.addAll(scope.namespaces());
        Stream.concat(definedThere.stream(), here.configState().namespaces().stream())
                .forEach(one -> namespaces.add(one.namespace()));
        here.services()
                .filter(scope::includes)
                .forEach(service -> services.put(service, OtherSide.Counts.NONE));
        services.keySet().forEach(service -> namespaces.add(service.namespace()));
        namespaces.removeIf(one -> !scope.includes(one) || one.id().startsWith(PROBE_PREFIX));
        List<LinkProblem> problems = new ArrayList<>();
        for (Namespace namespace : namespaces) {
            try {
                for (var service : other.services(namespace).entrySet()) {
                    if (service.getValue().all() > 0 && scope.includes(service.getKey())) {
                        services.put(service.getKey(), service.getValue());
                    }
                }
            } catch (IOException e) {
                Phrase item = new Phrase("services of the namespace {namespace}");
                problems.add(LinkProblem.unreadable(item.with("namespace", namespace), e));
            }
        }
        return new Survey(link, definedThere, List.copyOf(namespaces), services, problems);
    }
}
