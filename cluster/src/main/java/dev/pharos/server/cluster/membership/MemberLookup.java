package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.cluster.SeedNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks other nodes for the ids and addresses of the members.
 *
 * <p>New nodes and removed nodes use this class, because they receive no status reports. A new node
 * learns the addresses of members that are missing from its node list. A removed node learns that
 * it was removed.
 *
 * <p>Thread-safe, and never blocks.
 */
final class MemberLookup {
    private static final int VERSION = 1;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final PeerNetwork network;
    private final Runnable changed;
    private final Set<NodeId> asked = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, Answer> answers = new ConcurrentHashMap<>();

    /**
     * One node's answer about the members.
     *
     * @param hasLeader whether the answering node is the leader or follows a leader. A node without
     *     a leader may have missed changes of the members.
     * @param knowsAsker whether the asking node is a member, or is in the node list of a member
     */
    record Answer(boolean hasLeader, boolean knowsAsker, Map<NodeId, SeedNode> members) {
        byte[] encode() {
            ByteWriter out = new ByteWriter();
            out.int32(VERSION);
            out.flag(hasLeader);
            out.flag(knowsAsker);
            out.map(members, NamingFields.NODE::write, (to, entry) -> to.text(entry.toString()));
            return out.toBytes();
        }

        /**
         * Decodes an answer. Throws a {@code RuntimeException} if the message is invalid or its
         * version is unknown.
         */
        static Answer decode(byte[] message) {
            ByteReader in = new ByteReader(message);
            in.expectVersion("a member list", VERSION);
            return new Answer(in.flag(), in.flag(), in.map(NamingFields.NODE::read, Answer::entry));
        }

        private static SeedNode entry(ByteReader in) {
            return SeedNodes.parse(in.text(), "a member", 0).seeds().getFirst();
        }
    }

    /**
     * Creates the lookup. {@code changed} runs whenever a node's answer differs from its previous
     * answer.
     */
    MemberLookup(PeerNetwork network, Runnable changed) {
        this.network = network;
        this.changed = changed;
    }

    /**
     * Starts to answer the lookups of other nodes. {@code answer} receives the id of the asking
     * node.
     */
    void start(Function<NodeId, Answer> answer) {
        network.handle(
                PeerNetwork.Topic.MEMBER_LOOKUP,
                (from, _) -> CompletableFuture.completedStage(answer.apply(from).encode()));
    }

    /**
     * Asks the given nodes, and forgets the answers of all other nodes. Nodes of older releases do
     * not answer.
     */
    void ask(List<NodeId> nodes) {
        answers.keySet().retainAll(nodes);
        for (NodeId node : nodes) {
            if (asked.add(node)) {
                var _ =
                        network.request(node, PeerNetwork.Topic.MEMBER_LOOKUP, new byte[0], TIMEOUT)
                                .thenApply(Answer::decode)
                                .whenComplete((answer, _) -> answered(node, answer));
            }
        }
    }

    private void answered(NodeId node, @Nullable Answer answer) {
        Answer before = answer == null ? answers.remove(node) : answers.put(node, answer);
        asked.remove(node);
        if (!Objects.equals(before, answer)) {
            changed.run();
        }
    }

    /** Returns the address of each member, as reported by the nodes that have answered. */
    Map<NodeId, SeedNode> members() {
        Map<NodeId, SeedNode> all = new TreeMap<>();
        answers.values().forEach(answer -> all.putAll(answer.members()));
        return all;
    }

    /**
     * Returns whether the cluster no longer knows this node: every answer says that this node is
     * not a member and is in no member's node list.
     *
     * <p>Only answers from nodes that have a leader count, because only those are up to date.
     * Without such an answer, the result is false.
     */
    boolean isUnknownToMembers() {
        List<Answer> current = answers.values().stream().filter(Answer::hasLeader).toList();
        return !current.isEmpty() && current.stream().noneMatch(Answer::knowsAsker);
    }
}
