package dev.pharos.server.push;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.IpAddresses;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.Subscriber;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Clients that are connected to this node, as shown to operators.
 *
 * @param usage a supplier of this node's resource usage, which returns an empty list if usage is
 *     not measured
 * @param samples a supplier of the push statistics of the last few minutes
 */
public record LocalClients(
        PushDispatcher dispatcher,
        Connections connections,
        Supplier<List<NodeResources>> usage,
        Supplier<List<PushSample>> samples)
        implements ClientDirectory {
    @Override
    public ClientDirectory local() {
        return this;
    }

    @Override
    public CompletionStage<Survey<SubscribedClient>> subscribers(ServiceName service) {
        return mapEach(
                dispatcher.subscriptions(service),
                one -> new SubscribedClient(one.channel().subscriber(), one.clusters()));
    }

    @Override
    public CompletionStage<Map<String, String>> listeners(ConfigKey key) {
        return listeningClients(key).thenApply(LocalClients::md5ByIp);
    }

    private static Map<String, String> md5ByIp(Survey<ListeningClient> clients) {
        Map<String, String> found = new TreeMap<>();
        clients.found().forEach(one -> found.put(one.client().ip(), one.md5()));
        return found;
    }

    @Override
    public CompletionStage<Survey<ListeningClient>> listeningClients(ConfigKey key) {
        return mapEach(
                dispatcher.watchers(key),
                one -> new ListeningClient(one.subscriber(), one.md5(key)));
    }

    @Override
    public CompletionStage<Listeners> allListeners(List<ConfigKey> keys) {
        if (dispatcher.answeredPolls().isIncomplete()) {
            return CompletableFuture.completedStage(
                    new Listeners(List.of(), List.of(connections.load().node()), List.of()));
        }
        return dispatcher
                .listeners(keys)
                .thenApply(all -> new Listeners(List.of(all), List.of(), List.of()));
    }

    @Override
    public CompletionStage<List<PendingListener>> pendingListeners() {
        return CompletableFuture.completedStage(dispatcher.pendingListeners().now());
    }

    @Override
    public CompletionStage<Map<ConfigKey, String>> listenedFrom(String ip) {
        return dispatcher.watchedBy(ip);
    }

    @Override
    public CompletionStage<List<NodeLoad>> loads() {
        return CompletableFuture.completedStage(List.of(connections.load()));
    }

    @Override
    public CompletionStage<Integer> relocate(List<Relocation> plan) {
        NodeAddress here = connections.load().node();
        List<Relocation> own = plan.stream().filter(one -> one.from().equals(here)).toList();
        return CompletableFuture.completedStage(connections.relocate(own));
    }

    @Override
    public CompletionStage<List<Program>> programs(String search) {
        return dispatcher.clients().thenApply(subscribed -> programs(subscribed, search));
    }

    private List<Program> programs(List<Subscriber> subscribed, String search) {
        return Stream.concat(subscribed.stream(), connections.clients().stream())
                .map(Program::of)
                .distinct()
                .filter(
                        one ->
                                IpAddresses.matchesSearch(one.ip(), search)
                                        || one.app().contains(search))
                .toList();
    }

    @Override
    public CompletionStage<Survey<ClientInterests>> interests(List<String> ips) {
        Set<String> wanted = ips.stream().map(IpAddresses::canonical).collect(Collectors.toSet());
        return dispatcher.interests(wanted).thenApply(found -> withIdleClients(found, wanted));
    }

    private Survey<ClientInterests> withIdleClients(List<ClientInterests> active, Set<String> ips) {
        Map<String, ClientInterests> found = new LinkedHashMap<>();
        active.forEach(one -> found.put(one.client().id(), one));
        for (Subscriber client : connections.clients()) {
            if (ips.contains(IpAddresses.canonical(client.ip()))) {
                found.putIfAbsent(client.id(), new ClientInterests(client, List.of(), Map.of()));
            }
        }
        return Survey.complete(List.copyOf(found.values()));
    }

    @Override
    public CompletionStage<List<NodeClients>> interestsByNode(List<String> ips) {
        NodeAddress here = connections.load().node();
        return interests(ips).thenApply(all -> List.of(new NodeClients(here, all.found())));
    }

    @Override
    public CompletionStage<List<PushReport>> pushes() {
        List<Subscriber> slow = List.copyOf(dispatcher.slowSubscribers());
        return CompletableFuture.completedStage(List.of(new PushReport(samples.get(), slow)));
    }

    @Override
    public CompletionStage<List<NodeResources>> resources() {
        return CompletableFuture.completedStage(usage.get());
    }

    private static <A, B> CompletionStage<Survey<B>> mapEach(
            CompletionStage<List<A>> stage, Function<A, B> mapping) {
        return stage.thenApply(all -> Survey.complete(all.stream().map(mapping).toList()));
    }
}
