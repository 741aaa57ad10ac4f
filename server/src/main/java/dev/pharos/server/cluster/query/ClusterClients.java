package dev.pharos.server.cluster.query;

import static java.util.Comparator.comparing;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.CodecException;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.PeerLink;
import dev.pharos.server.spi.cluster.PeerLink.Topic;
import java.nio.ByteBuffer;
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
 * Clients of the whole cluster: each query is sent to all nodes, and each node answers it from its
 * own clients.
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
    private final PeerLink link;
    private final ClusterView view;

    private ClusterClients(ClientDirectory here, PeerLink link, ClusterView view) {
        this.here = here;
        this.link = link;
        this.view = view;
    }

    /**
     * Starts to answer queries of other nodes.
     *
     * @param here the clients of this node
     */
    public static ClusterClients open(ClientDirectory here, PeerLink link, ClusterView view) {
        link.handle(Topic.CLIENT_QUERY, (_, message) -> answer(message, here));
        return new ClusterClients(here, link, view);
    }

    @Override
    public ClientDirectory local() {
        return here;
    }

    /** Sorted, so that pages are the same whichever node is asked. */
    @Override
    public CompletionStage<List<SubscribedClient>> subscribers(ServiceName service) {
        return askAll(ClientQuery.SUBSCRIBERS, service)
                .thenApply(all -> all.stream().distinct().sorted(ORDER).toList());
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
    public CompletionStage<Listeners> allListeners(List<ConfigKey> keys) {
        byte[] message = ClientQuery.ALL_LISTENERS.message(keys);
        ClusterView.Cluster cluster = view.now();
        CompletionStage<Listeners> all = here.allListeners(keys);
        for (ClusterView.Node node : cluster.nodes()) {
            if (!node.id().equals(Optional.of(cluster.self()))) {
                CompletionStage<List<List<Listener>>> answer =
                        node.id()
                                .filter(link::reaches)
                                .map(id -> ask(id, message, ClientQuery.ALL_LISTENERS))
                                .orElseGet(() -> CompletableFuture.completedStage(List.of()));
                all =
                        all.thenCombine(
                                answer,
                                (known, its) ->
                                        new Listeners(
                                                and(known.byNode(), its),
                                                and(
                                                        known.silent(),
                                                        its.isEmpty()
                                                                ? List.of(node.address())
                                                                : List.of())));
            }
        }
        return all;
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

    /** Asks again in the older form if the node refuses the query, as one of version 0.3 does. */
    private CompletionStage<List<Program>> programsAt(NodeId node, String search) {
        var older = ClientQuery.PROGRAMS_OF_0_3;
        return request(node, ClientQuery.PROGRAMS.message(search), ClientQuery.PROGRAMS)
                .exceptionallyCompose(
                        failure ->
                                isRefusal(failure)
                                        ? request(node, older.message(search), older)
                                        : CompletableFuture.failedStage(failure))
                .exceptionally(failure -> leaveOut(node, failure));
    }

    private static boolean isRefusal(Throwable failure) {
        Throwable cause = StageFailures.cause(failure);
        return !(cause instanceof TimeoutException
                || cause instanceof PeerLink.UnreachableException);
    }

    @Override
    public CompletionStage<List<ClientInterests>> interests(List<String> ips) {
        return askAll(ClientQuery.INTERESTS, ips);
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

    /** Returns the lists of all nodes as one. */
    private <Q, T> CompletionStage<List<T>> askAll(ClientQuery<Q, List<T>> query, Q subject) {
        return ask(query, subject).thenApply(each -> each.stream().flatMap(List::stream).toList());
    }

    /** Returns the answers of all nodes, this one's first. */
    private <Q, A> CompletionStage<List<A>> ask(ClientQuery<Q, A> query, Q subject) {
        byte[] message = query.message(subject);
        CompletionStage<List<A>> all = query.run().apply(here, subject).thenApply(List::of);
        for (NodeId node : others()) {
            all = all.thenCombine(ask(node, message, query), ClusterClients::and);
        }
        return all;
    }

    private List<NodeId> others() {
        return view.now().otherIds().stream().filter(link::reaches).toList();
    }

    private static <A> List<A> and(List<A> some, List<A> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    /** Returns no answer if the node does not respond in time. */
    private <A> CompletionStage<List<A>> ask(NodeId node, byte[] message, ClientQuery<?, A> query) {
        return request(node, message, query)
                .thenApply(List::of)
                .exceptionally(failure -> leaveOut(node, failure));
    }

    private static <A> List<A> leaveOut(NodeId node, Throwable failure) {
        LOG.warn(
                "node={} left out of a query to all nodes: {}",
                node,
                StageFailures.cause(failure).toString());
        return List.of();
    }

    private <A> CompletionStage<A> request(NodeId node, byte[] message, ClientQuery<?, A> query) {
        return link.request(node, Topic.CLIENT_QUERY, message, TIMEOUT)
                .thenApply(answer -> query.answer().read().apply(reader(answer)));
    }

    private static CompletionStage<byte[]> answer(byte[] message, ClientDirectory here) {
        try {
            ByteReader in = reader(message);
            int number = in.int8();
            for (ClientQuery<?, ?> query : ClientQuery.ALL) {
                if (query.number() == number) {
                    return query.answer(in, here).thenCompose(ClusterClients::checkSize);
                }
            }
            return CompletableFuture.failedStage(in.broken("the unknown query " + number));
        } catch (CodecException | FaultException e) { // if thrown, it would end the connection
            return CompletableFuture.failedStage(e);
        }
    }

    /** Fails for an answer that is too long, because sending it would end the connection. */
    private static CompletionStage<byte[]> checkSize(byte[] answer) {
        return answer.length <= PeerLink.MESSAGE_MAX
                ? CompletableFuture.completedStage(answer)
                : CompletableFuture.failedStage(
                        new IllegalStateException(
                                "an answer of "
                                        + answer.length
                                        + " bytes (expected: at most "
                                        + PeerLink.MESSAGE_MAX
                                        + ")"));
    }

    private static ByteReader reader(byte[] bytes) {
        return new ByteReader(ByteBuffer.wrap(bytes));
    }
}
