package dev.pharos.server.storage;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.PeerNetwork.Topic;
import dev.pharos.server.spi.log.Freshness;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * The other nodes that use the same database.
 *
 * <p>After a write, a node sends them a hint, so that they need not wait for their next poll. A
 * hint names the new revision, and may get lost. While a node cannot read the database, it asks
 * them whether they know newer changes.
 *
 * @param others supplies the ids of the other nodes
 * @param levelOf returns the feature level of a node, or 0 if the level is unknown
 */
public record DatabasePeers(
        PeerNetwork network, Supplier<List<NodeId>> others, ToIntFunction<NodeId> levelOf) {
    private static final byte[] NOTHING = {};

    /**
     * Starts to receive hints, and to tell other nodes the last revision that this node has
     * applied.
     */
    public void serve(Consumer<OptionalLong> onHint, LongSupplier revision) {
        network.handle(
                Topic.DATABASE_CHANGE,
                (_, hint) -> {
                    // Release 0.5.0 sends empty hints, and ignores the content of the hints that it
                    // receives.
                    onHint.accept(
                            hint.length < Long.BYTES
                                    ? OptionalLong.empty()
                                    : OptionalLong.of(decode(hint)));
                    return CompletableFuture.completedStage(NOTHING);
                });
        network.handle(
                Topic.DATABASE_REVISION,
                (_, _) -> CompletableFuture.completedStage(encode(revision.getAsLong())));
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
        int level = levelOf.applyAsInt(node);
        if (level == 0 || !network.reaches(node)) {
            return CompletableFuture.completedStage(false);
        }
        if (level < FeatureLevel.DATABASE_REVISIONS.number()) {
            // An older release cannot be asked, so this node relies on its hints.
            return CompletableFuture.completedStage(true);
        }
        return network.request(node, Topic.DATABASE_REVISION, NOTHING, Freshness.LAG_MAX)
                .thenAccept(answer -> revisions.accept(decode(answer)))
                .handle((_, failure) -> failure == null);
    }

    private static byte[] encode(long revision) {
        return ByteBuffer.allocate(Long.BYTES).putLong(revision).array();
    }

    private static long decode(byte[] message) {
        return ByteBuffer.wrap(message).getLong();
    }
}
