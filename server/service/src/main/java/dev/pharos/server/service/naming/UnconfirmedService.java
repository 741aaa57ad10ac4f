package dev.pharos.server.service.naming;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.core.naming.UnconfirmedInstance;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.NodeAnswer;
import dev.pharos.server.spi.naming.UnconfirmedInstances;
import dev.pharos.server.spi.naming.UnconfirmedRemoval;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Lets operators list and remove unconfirmed instances.
 *
 * <p>Methods throw a {@code Denied} fault if the caller lacks the permission. The class is
 * thread-safe and never blocks.
 */
public record UnconfirmedService(
        NodeRuntime runtime,
        NamingWriter writer,
        ClusterView view,
        UnconfirmedInstances here,
        UnconfirmedRemoval.Peers peers) {
    /**
     * An instance that stays listed although the contact with its client is lost.
     *
     * @param since the time when the contact was lost, in milliseconds since 1970
     * @param until the latest time at which the instance is removed unless its client returns, in
     *     milliseconds since 1970
     */
    public record Unconfirmed(
            String ip,
            int port,
            String clusterName,
            UnconfirmedInstance.Reason reason,
            long since,
            long until) {}

    /**
     * The result of removing unconfirmed instances.
     *
     * @param removed the number of different instances that the answering nodes have removed
     * @param silentNodes the nodes that did not answer. They may still list unconfirmed instances.
     */
    public record RemovalReport(int removed, List<String> silentNodes) {}

    public List<Unconfirmed> list(Caller caller, ServiceName service) {
        writer.access().requireRead(caller, service);
        long offsetMillis = runtime.millis() - runtime.steadyMillis();
        return here.list().stream()
                .filter(one -> one.service().equals(service))
                .map(
                        one ->
                                new Unconfirmed(
                                        one.address().ip(),
                                        one.address().port(),
                                        one.address().cluster(),
                                        one.reason(),
                                        one.sinceMillis() + offsetMillis,
                                        one.untilMillis() + offsetMillis))
                .toList();
    }

    /**
     * Counts the unconfirmed instances of each service in a namespace. Leaves out the services that
     * have no such instance, and the services that the caller may not read.
     */
    public Map<ServiceName, Long> counts(Caller caller, Namespace namespace) {
        Map<ServiceName, Long> counts = count(service -> service.namespace().equals(namespace));
        List<ServiceName> services = List.copyOf(counts.keySet());
        List<ServiceName> readable =
                writer.access()
                        .readable(caller, Resource.services(namespace), services, Resource::of);
        counts.keySet().retainAll(Set.copyOf(readable));
        return counts;
    }

    /**
     * Counts the unconfirmed instances of these services, and leaves out the services that have no
     * such instance. Checks no permission, because the caller has already read the services.
     */
    public Map<ServiceName, Long> counts(List<ServiceView> services) {
        return count(services.stream().map(ServiceView::name).collect(toSet())::contains);
    }

    /** Counts an address only once, even if several lost clients have registered it. */
    private Map<ServiceName, Long> count(Predicate<ServiceName> isSelected) {
        return here.list().stream()
                .filter(one -> isSelected.test(one.service()))
                .map(one -> new UnconfirmedRemoval.Place(one.service(), one.address()))
                .distinct()
                .collect(groupingBy(UnconfirmedRemoval.Place::service, TreeMap::new, counting()));
    }

    /**
     * Removes unconfirmed instances on all nodes. Like a deregistration, the removal is recorded in
     * the log file and not in the audit trail, so it needs no quorum.
     *
     * @param service the only service to change, or empty for all services, which only an
     *     administrator may change
     */
    public CompletionStage<RemovalReport> remove(Caller caller, Optional<ServiceName> service) {
        if (service.isPresent()) {
            writer.requireWrite(caller, service.get());
        } else {
            writer.access().requireAdmin(caller, new Phrase("the instances of all services"));
        }
        ClusterView.Cluster cluster = view.now();
        return NodeAnswer.askAll(
                        cluster,
                        id ->
                                id.equals(cluster.self())
                                        ? removeHere(service)
                                        : peers.remove(id, service))
                .thenApply(UnconfirmedService::merge)
                .thenCompose(report -> log(caller, service, report));
    }

    private CompletionStage<UnconfirmedRemoval> removeHere(Optional<ServiceName> service) {
        return here.remove(service).thenApply(UnconfirmedRemoval::of);
    }

    private static RemovalReport merge(List<NodeAnswer<UnconfirmedRemoval>> answers) {
        Set<UnconfirmedRemoval.Place> removed = new HashSet<>();
        answers.forEach(answer -> answer.value().ifPresent(one -> removed.addAll(one.instances())));
        return new RemovalReport(removed.size(), NodeAnswer.silent(answers));
    }

    private CompletionStage<RemovalReport> log(
            Caller caller, Optional<ServiceName> service, RemovalReport report) {
        String line =
                "remove-unconfirmed service=%s removed=%d silentNodes=%s"
                        .formatted(
                                service.map(Object::toString).orElse("*"),
                                report.removed(),
                                report.silentNodes());
        return writer.decisions()
                .logOutcome(caller, () -> line, CompletableFuture.completedStage(report));
    }
}
