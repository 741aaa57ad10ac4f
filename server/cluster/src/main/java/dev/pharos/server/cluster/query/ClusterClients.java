package dev.pharos.server.cluster.query;

import static java.util.Comparator.comparing;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.ClientDirectory.Listener;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers queries about the clients of the whole cluster. Each query is sent to all nodes, and each
 * node answers for its own clients.
 */
public record ClusterClients(ClientDirectory local, PeerNetwork network, ClusterView view)
        implements ClientDirectory {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Comparator<SubscribedClient> ORDER =
            comparing((SubscribedClient one) -> one.client().ip())
                    .thenComparingInt(one -> one.client().port())
                    .thenComparing(one -> one.client().id())
                    .thenComparing(SubscribedClient::clusters);

    /**
     * Starts to answer queries of other nodes.
     *
     * @param here the clients of this node
     */
    public static ClusterClients open(ClientDirectory here, PeerNetwork network, ClusterView view) {
        PeerQuery.serve(
                network, ClientQuery.ALL.stream().map(one -> one.answeredBy(here)).toList());
        return new ClusterClients(here, network, view);
    }

    /** Returns the subscribers in sorted order, so that every node returns the same pages. */
    @Override
    public CompletionStage<Survey<SubscribedClient>> subscribers(ServiceName service) {
        return survey(ClientQuery.SUBSCRIBERS, service).thenApply(ClusterClients::sorted);
    }

    private static Survey<SubscribedClient> sorted(Survey<SubscribedClient> all) {
        return new Survey<>(all.found().stream().distinct().sorted(ORDER).toList(), all.silent());
    }

    @Override
    public CompletionStage<Map<String, String>> listeners(ConfigKey key) {
        return ask(ClientQuery.LISTENERS, key).thenApply(ClusterClients::joined);
    }

    @Override
    public CompletionStage<Survey<ListeningClient>> listeningClients(ConfigKey key) {
        return survey(ClientQuery.LISTENING, key)
                .thenApply(all -> new Survey<>(distinct(all.found()), all.silent()));
    }

    @Override
    public CompletionStage<Listeners> allListeners(List<ConfigKey> keys) {

        var own =
                local.allListeners(keys).thenApply(one -> new Survey<>(one.byNode(), one.silent()));
        return gather(own, node -> request(node, ClientQuery.ALL_LISTENERS, keys))
                .thenApply(this::withStoppedNodes);
    }

    /**
     * Separates the stopped nodes from the silent nodes. A node that is only unreachable stays
     * silent, because it may still serve outdated contents to its clients.
     */
    private Listeners withStoppedNodes(Survey<List<Listener>> all) {
        List<NodeAddress> stopped =
                view.now().nodes().stream()
                        .filter(node -> node.liveness() == PeerLiveness.DOWN)
                        .filter(node -> node.id().filter(network::isStopped).isPresent())
                        .map(ClusterView.Node::address)
                        .filter(all.silent()::contains)
                        .toList();
        List<NodeAddress> silent =
                all.silent().stream().filter(node -> !stopped.contains(node)).toList();
        return new Listeners(all.found(), silent, stopped);
    }

    @Override
    public CompletionStage<List<PendingListener>> pendingListeners() {
        return askAll(ClientQuery.PENDING_LISTENERS, "");
    }

    @Override
    public CompletionStage<Map<ConfigKey, String>> listenedFrom(String ip) {
        return ask(ClientQuery.LISTENED, ip).thenApply(ClusterClients::joined);
    }

    @Override
    public CompletionStage<List<NodeLoad>> loads() {
        return askAll(ClientQuery.LOADS, "");
    }

    @Override
    public CompletionStage<Integer> relocate(List<Relocation> plan) {
        return ask(ClientQuery.RELOCATE, plan)
                .thenApply(each -> each.found().stream().mapToInt(Integer::intValue).sum());
    }

    @Override
    public CompletionStage<List<Program>> programs(String search) {
        return gather(
                        answerOf(local.programs(search)),
                        node -> request(node, ClientQuery.PROGRAMS, search))
                .thenApply(all -> distinct(flat(all.found())));
    }

    @Override
    public CompletionStage<Survey<ClientInterests>> interests(List<String> ips) {
        return survey(ClientQuery.INTERESTS, ips);
    }

    @Override
    public CompletionStage<List<NodeClients>> interestsByNode(List<String> ips) {
        return gather(
                        local.interestsByNode(ips).thenApply(Survey::complete),
                        node -> interestsAt(node, ips))
                .thenApply(Survey::found);
    }

    private CompletionStage<NodeClients> interestsAt(NodeId node, List<String> ips) {
        // If the node has left the cluster in the meantime, it counts as a node without an answer.
        return request(node, ClientQuery.INTERESTS, ips)
                .thenApply(
                        found ->
                                new NodeClients(
                                        view.now().find(node).orElseThrow().address(), found));
    }

    @Override
    public CompletionStage<List<PushReport>> pushes() {
        return askAll(ClientQuery.PUSHES, "");
    }

    @Override
    public CompletionStage<List<NodeResources>> resources() {
        return askAll(ClientQuery.RESOURCES, "");
    }

    private static <K extends Comparable<K>> Map<K, String> joined(Survey<Map<K, String>> each) {
        Map<K, String> all = new TreeMap<>();
        each.found().forEach(all::putAll);
        return all;
    }

    private static <T> List<T> distinct(List<T> all) {
        return all.stream().distinct().toList();
    }

    /** Asks all nodes, joins their answers, and names the nodes that have not answered. */
    private <Q, T> CompletionStage<Survey<T>> survey(ClientQuery<Q, List<T>> query, Q question) {
        return ask(query, question)
                .thenApply(each -> new Survey<>(flat(each.found()), each.silent()));
    }

    private <Q, T> CompletionStage<List<T>> askAll(ClientQuery<Q, List<T>> query, Q question) {
        return survey(query, question).thenApply(Survey::found);
    }

    private <Q, A> CompletionStage<Survey<A>> ask(ClientQuery<Q, A> query, Q question) {
        return gather(
                answerOf(query.run().apply(local, question)),
                node -> request(node, query, question));
    }

    /** Appends the answer of each other node to the answer of this node. */
    private <A> CompletionStage<Survey<A>> gather(
            CompletionStage<Survey<A>> own, Function<NodeId, CompletionStage<A>> ask) {
        ClusterView.Cluster cluster = view.now();
        CompletionStage<Survey<A>> all = own;
        for (ClusterView.Node node : cluster.nodes()) {
            if (!node.id().equals(Optional.of(cluster.self()))) {
                all = all.thenCombine(askIfReachable(node, ask), ClusterClients::and);
            }
        }
        return all;
    }

    private <A> CompletionStage<Survey<A>> askIfReachable(
            ClusterView.Node node, Function<NodeId, CompletionStage<A>> ask) {
        Survey<A> silence = new Survey<>(List.of(), List.of(node.address()));
        NodeId id = node.id().filter(network::reaches).orElse(null);
        if (id == null) {
            return CompletableFuture.completedStage(silence);
        }
        return answerOf(ask.apply(id))
                .exceptionally(
                        failure -> {
                            LOG.warn(
                                    "node={} did not answer a cluster-wide query, so the result is"
                                            + " incomplete: {}",
                                    id,
                                    StageFailures.cause(failure).toString());
                            return silence;
                        });
    }

    private static <A> CompletionStage<Survey<A>> answerOf(CompletionStage<A> node) {
        return node.thenApply(answer -> Survey.complete(List.of(answer)));
    }

    private static <A> Survey<A> and(Survey<A> some, Survey<A> more) {
        return new Survey<>(
                flat(List.of(some.found(), more.found())),
                flat(List.of(some.silent(), more.silent())));
    }

    private static <T> List<T> flat(List<List<T>> lists) {
        return lists.stream().flatMap(List::stream).toList();
    }

    private <Q, A> CompletionStage<A> request(NodeId node, ClientQuery<Q, A> query, Q question) {
        return query.wire().ask(network, node, question, TIMEOUT);
    }
}
