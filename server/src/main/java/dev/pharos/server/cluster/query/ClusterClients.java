package dev.pharos.server.cluster.query;

import static java.util.Comparator.comparing;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers queries about the clients of the whole cluster. Each query is sent to all nodes, and each
 * node answers for its own clients.
 */
public final class ClusterClients implements ClientDirectory {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Comparator<SubscribedClient> ORDER =
            comparing((SubscribedClient one) -> one.client().ip())
                    .thenComparingInt(one -> one.client().port())
                    .thenComparing(one -> one.client().id())
                    .thenComparing(SubscribedClient::clusters);

    private final ClientDirectory here;
    private final PeerNetwork network;
    private final ClusterView view;

    private ClusterClients(ClientDirectory here, PeerNetwork network, ClusterView view) {
        this.here = here;
        this.network = network;
        this.view = view;
    }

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

    @Override
    public ClientDirectory local() {
        return here;
    }

    /** Returns the subscribers in sorted order, so that every node returns the same pages. */
    @Override
    public CompletionStage<List<SubscribedClient>> subscribers(ServiceName service) {
        return askAll(ClientQuery.SUBSCRIBERS, service)
                .thenApply(all -> all.stream().distinct().sorted(ORDER).toList());
    }

    @Override
    public CompletionStage<Survey<SubscribedClient>> surveySubscribers(ServiceName service) {
        return survey(ClientQuery.SUBSCRIBERS, service)
                .thenApply(ClusterClients::withoutDuplicates);
    }

    @Override
    public CompletionStage<Map<String, String>> listeners(ConfigKey key) {
        return ask(ClientQuery.LISTENERS, key).thenApply(ClusterClients::joined);
    }

    @Override
    public CompletionStage<List<ListeningClient>> listeningClients(ConfigKey key) {
        return askAll(ClientQuery.LISTENING, key).thenApply(ClusterClients::distinct);
    }

    @Override
    public CompletionStage<Survey<ListeningClient>> surveyListeningClients(ConfigKey key) {
        return survey(ClientQuery.LISTENING, key).thenApply(ClusterClients::withoutDuplicates);
    }

    @Override
    public CompletionStage<Listeners> allListeners(List<ConfigKey> keys) {

        ClusterView.Cluster cluster = view.now();
        CompletionStage<Listeners> all = here.allListeners(keys);
        for (ClusterView.Node node : cluster.nodes()) {
            if (!node.id().equals(Optional.of(cluster.self()))) {
                var answer = askIfReachable(node, ClientQuery.ALL_LISTENERS, keys);
                all = all.thenCombine(answer, (known, its) -> add(known, node.address(), its));
            }
        }
        return all;
    }

    private static Listeners add(Listeners known, NodeAddress node, List<List<Listener>> answer) {
        List<NodeAddress> silent = answer.isEmpty() ? List.of(node) : List.of();
        return new Listeners(and(known.byNode(), answer), and(known.silent(), silent));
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
                .thenApply(each -> each.stream().mapToInt(Integer::intValue).sum());
    }

    @Override
    public CompletionStage<List<Program>> programs(String search) {
        CompletionStage<List<Program>> all = here.programs(search);
        for (NodeId node : others()) {
            all = all.thenCombine(programsAt(node, search), ClusterClients::and);
        }
        return all.thenApply(ClusterClients::distinct);
    }

    /**
     * Asks a node for the applications that are connected to it. If the node rejects the query, as
     * release 0.3 does, this method retries with an older form of the query.
     */
    private CompletionStage<List<Program>> programsAt(NodeId node, String search) {
        var older = ClientQuery.PROGRAMS_OF_0_3;
        return request(node, ClientQuery.PROGRAMS, search)
                .exceptionallyCompose(
                        failure ->
                                isRefusal(failure)
                                        ? request(node, older, search)
                                        : CompletableFuture.failedStage(failure))
                .exceptionally(failure -> leaveOut(node, failure));
    }

    private static boolean isRefusal(Throwable failure) {
        Throwable cause = StageFailures.cause(failure);
        return !(cause instanceof TimeoutException
                || cause instanceof PeerNetwork.UnreachableException);
    }

    @Override
    public CompletionStage<List<ClientInterests>> interests(List<String> ips) {
        return askAll(ClientQuery.INTERESTS, ips);
    }

    @Override
    public CompletionStage<Survey<ClientInterests>> surveyInterests(List<String> ips) {
        return survey(ClientQuery.INTERESTS, ips);
    }

    @Override
    public CompletionStage<List<PushReport>> pushes() {
        return askAll(ClientQuery.PUSHES, "");
    }

    @Override
    public CompletionStage<List<NodeResources>> resources() {
        return askAll(ClientQuery.RESOURCES, "");
    }

    private static <K extends Comparable<K>> Map<K, String> joined(List<Map<K, String>> each) {
        Map<K, String> all = new TreeMap<>();
        each.forEach(all::putAll);
        return all;
    }

    private static <T> List<T> distinct(List<T> all) {
        return all.stream().distinct().toList();
    }

    private static <T> Survey<T> withoutDuplicates(Survey<T> survey) {
        return new Survey<>(distinct(survey.found()), survey.silent());
    }

    /** Asks all nodes, joins their answers, and names the nodes that have not answered. */
    private <Q, T> CompletionStage<Survey<T>> survey(ClientQuery<Q, List<T>> query, Q question) {
        ClusterView.Cluster cluster = view.now();
        CompletionStage<Survey<T>> all =
                query.run().apply(here, question).thenApply(Survey::complete);
        for (ClusterView.Node node : cluster.nodes()) {
            if (!node.id().equals(Optional.of(cluster.self()))) {
                var answer = askIfReachable(node, query, question);
                all = all.thenCombine(answer, (known, its) -> extend(known, node.address(), its));
            }
        }
        return all;
    }

    private static <T> Survey<T> extend(Survey<T> known, NodeAddress node, List<List<T>> answer) {
        return answer.isEmpty()
                ? new Survey<>(known.found(), and(known.silent(), List.of(node)))
                : new Survey<>(and(known.found(), answer.getFirst()), known.silent());
    }

    /** Returns a list with the answer of another node, or an empty list if it does not answer. */
    private <Q, A> CompletionStage<List<A>> askIfReachable(
            ClusterView.Node node, ClientQuery<Q, A> query, Q question) {
        return node.id()
                .filter(network::reaches)
                .map(id -> ask(id, query, question))
                .orElseGet(() -> CompletableFuture.completedStage(List.of()));
    }

    /** Asks all nodes, and joins their answers into one list. */
    private <Q, T> CompletionStage<List<T>> askAll(ClientQuery<Q, List<T>> query, Q question) {
        return ask(query, question).thenApply(each -> each.stream().flatMap(List::stream).toList());
    }

    /** Returns the answers of all nodes. The answer of this node comes first. */
    private <Q, A> CompletionStage<List<A>> ask(ClientQuery<Q, A> query, Q question) {

        CompletionStage<List<A>> all = query.run().apply(here, question).thenApply(List::of);
        for (NodeId node : others()) {
            all = all.thenCombine(ask(node, query, question), ClusterClients::and);
        }
        return all;
    }

    private List<NodeId> others() {
        return view.now().otherIds().stream().filter(network::reaches).toList();
    }

    private static <A> List<A> and(List<A> some, List<A> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    /**
     * Asks one node. The result is a list with its answer, or an empty list if the request fails or
     * times out.
     */
    private <Q, A> CompletionStage<List<A>> ask(NodeId node, ClientQuery<Q, A> query, Q question) {
        return request(node, query, question)
                .thenApply(List::of)
                .exceptionally(failure -> leaveOut(node, failure));
    }

    private static <A> List<A> leaveOut(NodeId node, Throwable failure) {
        LOG.warn(
                "node={} did not answer a cluster-wide query, so the result is incomplete: {}",
                node,
                StageFailures.cause(failure).toString());
        return List.of();
    }

    private <Q, A> CompletionStage<A> request(NodeId node, ClientQuery<Q, A> query, Q question) {
        return query.wire().ask(network, node, question, TIMEOUT);
    }
}
