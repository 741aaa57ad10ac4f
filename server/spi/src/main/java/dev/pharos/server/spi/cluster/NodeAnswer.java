package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The answer of one node to a query to all nodes.
 *
 * @param value empty if the node is unreachable, or does not know the query
 */
public record NodeAnswer<T>(String address, Optional<T> value) {
    /** Asks all nodes at once, including this node. The returned stage never fails. */
    public static <T> CompletionStage<List<NodeAnswer<T>>> askAll(
            ClusterView.Cluster cluster, Function<NodeId, CompletionStage<T>> ask) {
        CompletionStage<Stream<NodeAnswer<T>>> all =
                CompletableFuture.completedStage(Stream.empty());
        for (ClusterView.Node node : cluster.nodes()) {
            String address = node.address().toString();
            CompletionStage<T> asked =
                    node.id().map(ask).orElseGet(() -> CompletableFuture.completedStage(null));
            var answer =
                    asked.handle(
                            (value, _) -> new NodeAnswer<>(address, Optional.ofNullable(value)));
            all = all.thenCombine(answer, (others, own) -> Stream.concat(others, Stream.of(own)));
        }
        return all.thenApply(Stream::toList);
    }

    /** Returns the addresses of the nodes that have not answered. */
    public static List<String> silent(List<? extends NodeAnswer<?>> answers) {
        return answers.stream()
                .filter(one -> one.value().isEmpty())
                .map(NodeAnswer::address)
                .toList();
    }
}
