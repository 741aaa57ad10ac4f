package dev.pharos.server.service.naming;

import dev.pharos.core.access.Action;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.naming.AddressFilter;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceRecords;
import dev.pharos.server.spi.naming.InstanceRecords.Removal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells what has happened to the instances of a service, and why. It asks all nodes, because only
 * one of them knows a reason.
 *
 * <p>Fails: {@code Denied}, thrown; never because of a node. Thread: any; never blocks.
 */
public record ServiceHistoryService(
        AccessControl access,
        ClusterView view,
        NodeAddresses nodeAddresses,
        InstanceRecords here,
        Function<NodeId, InstanceRecords> peers) {

    /** Event with the address of the node that knows most about its reason. */
    public record Entry(InstanceEvent event, String node) {}

    /**
     * Events of a service, oldest first.
     *
     * @param silentNodes addresses of the nodes that did not answer, whose reasons are missing
     */
    public record History(List<Entry> entries, List<String> silentNodes) {}

    /** Instance that is gone, with the best account of its removal. */
    public record Gone(ServiceName service, Entry removal) {}

    /**
     * Instances that were at an address, latest removal first.
     *
     * @param isTruncated whether a node may know more than it has returned
     */
    public record GoneInstances(List<Gone> all, boolean isTruncated, List<String> silentNodes) {}

    private record Place(ServiceName service, Instance.Address address) {}

    /** {@code items} are absent if the node did not answer. */
    private record Answer<T>(String node, Optional<List<T>> items) {
        List<T> known() {
            return items.orElse(List.of());
        }
    }

    public CompletionStage<History> history(Caller caller, ServiceName service) {
        access.requireRead(caller, service);
        return askAll(records -> records.events(service)).thenApply(ServiceHistoryService::merge);
    }

    private static History merge(List<Answer<InstanceEvent>> answers) {
        List<Entry> all = new ArrayList<>();
        for (Answer<InstanceEvent> answer : answers) {
            answer.known().forEach(event -> all.add(new Entry(event, answer.node())));
        }
        return new History(EventMerge.of(all), silentNodes(answers));
    }

    /** Returns the instances that were at an address, in the services that the caller may read. */
    public CompletionStage<GoneInstances> gone(Caller caller, AddressFilter filter) {
        return askAll(records -> records.removals(filter))
                .thenApply(answers -> gone(caller, answers));
    }

    private GoneInstances gone(Caller caller, List<Answer<Removal>> answers) {
        Map<Place, List<Entry>> accounts = new LinkedHashMap<>();
        for (Answer<Removal> answer : answers) {
            for (Removal one : answer.known()) {
                accounts.computeIfAbsent(
                                new Place(one.service(), one.event().address()),
                                _ -> new ArrayList<>())
                        .add(new Entry(one.event(), answer.node()));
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
                        .anyMatch(answer -> answer.known().size() >= InstanceRecords.REMOVALS_MAX);
        return new GoneInstances(all, isTruncated, silentNodes(answers));
    }

    private static List<String> silentNodes(List<? extends Answer<?>> answers) {
        return answers.stream()
                .filter(answer -> answer.items().isEmpty())
                .map(Answer::node)
                .toList();
    }

    /** Returns the latest heartbeat or check of those instances that have one at any node. */
    public CompletionStage<Map<Instance.Address, InstanceRecords.Contact>> contacts(
            Caller caller, ServiceName service, List<Instance> instances) {
        access.requireRead(caller, service);
        List<Instance.Address> addresses = instances.stream().map(Instance::address).toList();
        BinaryOperator<InstanceRecords.Contact> latest =
                BinaryOperator.maxBy(
                        Comparator.comparingLong(contact -> contact.atMillis().orElse(0L)));
        return askAll(records -> records.contacts(service, addresses))
                .thenApply(
                        answers ->
                                answers.stream()
                                        .flatMap(answer -> answer.known().stream())
                                        .collect(
                                                Collectors.toMap(
                                                        InstanceRecords.Contact::address,
                                                        contact -> contact,
                                                        latest)));
    }

    /** Returns the last known address of a node, or else its id. */
    public String nameOf(NodeId node) {
        return nodeAddresses.nameOf(node);
    }

    private <T> CompletionStage<List<Answer<T>>> askAll(
            Function<InstanceRecords, CompletionStage<List<T>>> query) {
        ClusterView.Cluster cluster = view.now();
        CompletionStage<List<Answer<T>>> all = CompletableFuture.completedStage(List.of());
        for (ClusterView.Node node : cluster.nodes()) {
            CompletionStage<Optional<List<T>>> items =
                    node.id()
                            .map(id -> id.equals(cluster.self()) ? here : peers.apply(id))
                            .map(
                                    records ->
                                            query.apply(records)
                                                    .handle(
                                                            (known, _) ->
                                                                    Optional.ofNullable(known)))
                            .orElseGet(() -> CompletableFuture.completedStage(Optional.empty()));
            all =
                    all.thenCombine(
                            items,
                            (others, own) ->
                                    Stream.concat(
                                                    others.stream(),
                                                    Stream.of(
                                                            new Answer<>(
                                                                    node.address().toString(),
                                                                    own)))
                                            .toList());
        }
        return all;
    }
}
