package dev.pharos.server.service.naming;

import dev.pharos.core.access.Action;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.NodeAnswer;
import dev.pharos.server.spi.naming.AddressFilter;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceRecords;
import dev.pharos.server.spi.naming.InstanceRecords.Removal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reports what has happened to the instances of a service, and why. It queries all nodes, because
 * often only one node knows the reason for an event.
 *
 * <p>Methods throw a {@code Denied} fault if the caller may not read the service. An unreachable
 * node never causes a failure. The class is thread-safe and never blocks.
 */
public record ServiceHistoryService(
        AccessControl access,
        ClusterView view,
        NodeAddresses nodeAddresses,
        InstanceRecords here,
        Function<NodeId, InstanceRecords> peers) {

    /**
     * An event, with the address of the node that reported it. If several nodes recorded the event,
     * the report with the most exact reason is used.
     */
    public record Entry(InstanceEvent event, String node) {}

    /**
     * The events of a service, oldest first.
     *
     * @param silentNodes the addresses of the nodes that did not answer, so that their information
     *     is missing
     */
    public record History(List<Entry> entries, List<String> silentNodes) {}

    /** A removed instance, with the most informative event about its removal. */
    public record Gone(ServiceName service, Entry removal) {}

    /**
     * The removed instances that match an address filter, with the latest removal first.
     *
     * @param isTruncated whether a node may know more removals than it returned
     */
    public record GoneInstances(List<Gone> all, boolean isTruncated, List<String> silentNodes) {}

    private record Place(ServiceName service, Instance.Address address) {}

    public CompletionStage<History> history(Caller caller, ServiceName service) {
        access.requireRead(caller, service);
        return askAll(records -> records.events(service)).thenApply(ServiceHistoryService::merge);
    }

    private static History merge(List<NodeAnswer<List<InstanceEvent>>> answers) {
        List<Entry> all = new ArrayList<>();
        for (NodeAnswer<List<InstanceEvent>> answer : answers) {
            known(answer).forEach(event -> all.add(new Entry(event, answer.address())));
        }
        return new History(EventMerge.of(all), NodeAnswer.silent(answers));
    }

    /**
     * Returns the removed instances that match an address filter, in the services that the caller
     * may read.
     */
    public CompletionStage<GoneInstances> gone(Caller caller, AddressFilter filter) {
        return askAll(records -> records.removals(filter))
                .thenApply(answers -> gone(caller, answers));
    }

    private GoneInstances gone(Caller caller, List<NodeAnswer<List<Removal>>> answers) {
        Map<Place, List<Entry>> accounts = new LinkedHashMap<>();
        for (NodeAnswer<List<Removal>> answer : answers) {
            for (Removal one : known(answer)) {
                Place place = new Place(one.service(), one.event().address());
                accounts.computeIfAbsent(place, _ -> new ArrayList<>())
                        .add(new Entry(one.event(), answer.address()));
            }
        }
        List<Gone> all = new ArrayList<>();
        accounts.forEach(
                (place, entries) -> {
                    if (access.permits(caller, Action.READ, Resource.of(place.service()))) {
                        all.add(new Gone(place.service(), EventMerge.of(entries).getLast()));
                    }
                });
        all.sort(Comparator.comparingLong(one -> -one.removal().event().atMillis()));
        boolean isTruncated =
                answers.stream()
                        .anyMatch(answer -> known(answer).size() >= InstanceRecords.REMOVALS_MAX);
        return new GoneInstances(all, isTruncated, NodeAnswer.silent(answers));
    }

    /**
     * Returns the latest heartbeat or health check that any node has recorded for each instance. An
     * instance is left out if no node has recorded a heartbeat or a health check for it.
     */
    public CompletionStage<Map<Instance.Address, InstanceRecords.Contact>> contacts(
            Caller caller, ServiceName service, List<Instance> instances) {
        access.requireRead(caller, service);
        List<Instance.Address> addresses = instances.stream().map(Instance::address).toList();
        BinaryOperator<InstanceRecords.Contact> latest =
                BinaryOperator.maxBy(
                        Comparator.comparingLong(contact -> contact.atMillis().orElse(0L)));
        var byAddress = Collectors.toMap(InstanceRecords.Contact::address, one -> one, latest);
        return askAll(records -> records.contacts(service, addresses))
                .thenApply(
                        all -> all.stream().flatMap(one -> known(one).stream()).collect(byAddress));
    }

    /** Returns the last known address of a node, or its id if no address is known. */
    public String nameOf(NodeId node) {
        return nodeAddresses.nameOf(node);
    }

    private <T> CompletionStage<List<NodeAnswer<List<T>>>> askAll(
            Function<InstanceRecords, CompletionStage<List<T>>> query) {
        ClusterView.Cluster cluster = view.now();
        return NodeAnswer.askAll(
                cluster, id -> query.apply(id.equals(cluster.self()) ? here : peers.apply(id)));
    }

    private static <T> List<T> known(NodeAnswer<List<T>> answer) {
        return answer.value().orElse(List.of());
    }
}
