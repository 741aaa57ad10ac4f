package dev.pharos.server.service.naming;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.ClusterView;
import dev.pharos.server.spi.InstanceEvent;
import dev.pharos.server.spi.InstanceRecords;
import java.util.ArrayList;
import java.util.Comparator;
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
public final class ServiceHistoryService {
    private final AccessControl access;
    private final ClusterView view;
    private final InstanceRecords here;
    private final Function<NodeId, InstanceRecords> peers;

    /** Event with the address of the node that knows most about its reason. */
    public record Entry(InstanceEvent event, String node) {}

    /**
     * Events of a service, oldest first.
     *
     * @param silentNodes addresses of the nodes that did not answer, whose reasons are missing
     */
    public record History(List<Entry> entries, List<String> silentNodes) {}

    /** {@code items} are absent if the node did not answer. */
    private record Answer<T>(String node, Optional<List<T>> items) {}

    public ServiceHistoryService(
            AccessControl access,
            ClusterView view,
            InstanceRecords here,
            Function<NodeId, InstanceRecords> peers) {
        this.access = access;
        this.view = view;
        this.here = here;
        this.peers = peers;
    }

    public CompletionStage<History> history(Caller caller, ServiceName service) {
        access.requireRead(caller, service);
        return askAll(records -> records.events(service)).thenApply(ServiceHistoryService::merge);
    }

    private static History merge(List<Answer<InstanceEvent>> answers) {
        List<Entry> all = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        for (Answer<InstanceEvent> answer : answers) {
            answer.items()
                    .ifPresentOrElse(
                            events ->
                                    events.forEach(
                                            event -> all.add(new Entry(event, answer.node()))),
                            () -> silent.add(answer.node()));
        }
        return new History(EventMerge.of(all), silent);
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
                                        .flatMap(
                                                answer -> answer.items().orElse(List.of()).stream())
                                        .collect(
                                                Collectors.toMap(
                                                        InstanceRecords.Contact::address,
                                                        contact -> contact,
                                                        latest)));
    }

    /** Returns the address of a node, or its id if it is no longer a member. */
    public String nameOf(NodeId node) {
        return view.now().find(node).map(known -> known.address().toString()).orElse(node.value());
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
