package dev.pharos.server.storage;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.PeerNetwork.Topic;
import dev.pharos.server.spi.log.Freshness;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;

/**
 * The other nodes that use the same database.
 *
 * <p>After a write, a node sends them a hint, so that they need not wait for their next poll. A
 * hint names the new revision, and may get lost. While a node cannot read the database, it asks
 * them whether they know newer changes. Before a node chooses a database server, it asks them which
 * server they use.
 *
 * @param others supplies the ids of the other nodes
 * @param members supplies the number of members, including this node and members whose id is
 *     unknown
 * @param levelOf returns the feature level of a node, or 0 if the level is unknown
 */
public record DatabasePeers(
        PeerNetwork network,
        Supplier<List<NodeId>> others,
        IntSupplier members,
        ToIntFunction<NodeId> levelOf) {
    private static final byte[] NOTHING = {};

    /**
     * Every new connection to the database waits for the answers, so a frozen node must cost
     * little.
     */
    private static final Duration SERVER_QUESTION = Duration.ofMillis(700);

    /**
     * Starts to receive hints, and to answer the questions of other nodes.
     *
     * @param use answers {@link #askServers}
     */
    public void serve(
            LongConsumer onHint, LongSupplier revision, Function<OptionalLong, ServerUse> use) {
        network.handle(
                Topic.DATABASE_CHANGE,
                (_, hint) -> {
                    onHint.accept(decode(hint));
                    return CompletableFuture.completedStage(NOTHING);
                });
        network.handle(
                Topic.DATABASE_REVISION,
                (_, question) ->
                        CompletableFuture.completedStage(
                                question.length < Long.BYTES
                                        ? encode(revision.getAsLong())
                                        : use.apply(
                                                        LongStream.of(decode(question))
                                                                .filter(server -> server != 0)
                                                                .findFirst())
                                                .encode()));
    }

    public void sendHint(long revision) {
        others.get().stream()
                .filter(network::reaches)
                .forEach(node -> network.send(node, Topic.DATABASE_CHANGE, encode(revision)));
    }

    /**
     * Asks the other nodes for their last revisions, and passes each answer to {@code revisions}.
     * The result tells whether all running nodes have answered.
     *
     * <p>A node counts as stopped if its port refuses connections. A firewall around this node can
     * also refuse connections, so this node must reach a majority.
     */
    public CompletionStage<Boolean> askRevisions(LongConsumer revisions) {
        List<NodeId> all = others.get();
        List<NodeId> running = all.stream().filter(node -> !network.isStopped(node)).toList();
        CompletionStage<Boolean> result =
                CompletableFuture.completedStage(2 * running.size() >= all.size());
        for (NodeId node : running) {
            result = result.thenCombine(ask(node, revisions), Boolean::logicalAnd);
        }
        return result;
    }

    private CompletionStage<Boolean> ask(NodeId node, LongConsumer revisions) {
        if (levelOf.applyAsInt(node) == 0 || !network.reaches(node)) {
            return CompletableFuture.completedStage(false);
        }
        return network.request(node, Topic.DATABASE_REVISION, NOTHING, Freshness.LAG_MAX)
                .thenAccept(answer -> revisions.accept(decode(answer)))
                .handle((_, failure) -> failure == null);
    }

    /**
     * Asks the other nodes about their database servers. Blocks for less than a second.
     *
     * @param newPrimary asks the nodes for the promise to write only to this server
     */
    public PeerAnswers askServers(OptionalLong newPrimary) {
        List<NodeId> all = others.get();
        int size = Math.max(members.getAsInt(), all.size() + 1);
        List<NodeId> running = all.stream().filter(node -> !network.isStopped(node)).toList();
        Map<String, ServerUse> uses = new ConcurrentHashMap<>();
        AtomicInteger refusing = new AtomicInteger();
        running.stream()
                .filter(network::reaches)
                .map(
                        node ->
                                askServer(node, newPrimary)
                                        .thenAccept(use -> uses.put(network.nameOf(node), use))
                                        .exceptionally(
                                                failure -> {
                                                    // A node that uses no database has answered
                                                    // too.
                                                    if (StageFailures.cause(failure)
                                                            instanceof
                                                            PeerNetwork.FailureException) {
                                                        refusing.incrementAndGet();
                                                    }
                                                    return null;
                                                })
                                        .toCompletableFuture())
                .toList()
                .forEach(CompletableFuture::join);
        int stopped = all.size() - running.size();
        return new PeerAnswers(uses, size - 1 - stopped - uses.size() - refusing.get(), size);
    }

    private CompletionStage<ServerUse> askServer(NodeId node, OptionalLong newPrimary) {
        byte[] question = encode(newPrimary.orElse(0));
        return network.request(node, Topic.DATABASE_REVISION, question, SERVER_QUESTION)
                .thenApply(ServerUse::decode);
    }

    private static byte[] encode(long revision) {
        return ByteBuffer.allocate(Long.BYTES).putLong(revision).array();
    }

    private static long decode(byte[] message) {
        return ByteBuffer.wrap(message).getLong();
    }
}
