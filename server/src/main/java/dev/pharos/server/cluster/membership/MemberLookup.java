package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.spi.cluster.PeerLink;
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
 * Asks other nodes for the ids and addresses of the members. A new node needs the answer to reach
 * members that are not in its node list. A removed node needs the answer to learn that it was
 * removed. New and removed nodes have to ask, because members do not send status reports to them.
 *
 * <p>Thread-safe, and never blocks.
 */
final class MemberLookup {
    private static final int VERSION = 1;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final PeerLink link;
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
            out.map(members, NamingFields::node, (to, entry) -> to.text(entry.toString()));
            return out.toBytes();
        }

        /**
         * Decodes an answer. Throws a {@code RuntimeException} if the message is invalid or its
         * version is unknown.
         */
        static Answer decode(byte[] message) {
            ByteReader in = new ByteReader(message);
            in.expectVersion("a member list", VERSION);
            return new Answer(in.flag(), in.flag(), in.map(NamingFields::node, Answer::entry));
        }

        private static SeedNode entry(ByteReader in) {
            return SeedNodes.parse(in.text(), "a member", 0).seeds().getFirst();
        }
    }

    /**
     * Creates the lookup. {@code changed} runs whenever a node's answer differs from its previous
     * answer.
     */
    MemberLookup(PeerLink link, Runnable changed) {
        this.link = link;
        this.changed = changed;
    }

    /**
     * Starts to answer the lookups of other nodes. {@code answer} receives the id of the asking
     * node.
     */
    void start(Function<NodeId, Answer> answer) {
        link.handle(
                PeerLink.Topic.MEMBER_LOOKUP,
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
                        link.request(node, PeerLink.Topic.MEMBER_LOOKUP, new byte[0], TIMEOUT)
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

    /** Returns the seed entries of all members that other nodes have named in their answers. */
    Map<NodeId, SeedNode> members() {
        Map<NodeId, SeedNode> all = new TreeMap<>();
        answers.values().forEach(answer -> all.putAll(answer.members()));
        return all;
    }

    /**
     * Returns whether the other nodes say that this node is neither a member nor in a member's node
     * list. Answers from nodes without a leader are ignored, because they may be out of date.
     * Returns false if no answer remains.
     */
    boolean isUnknownToMembers() {
        List<Answer> current = answers.values().stream().filter(Answer::hasLeader).toList();
        return !current.isEmpty() && current.stream().noneMatch(Answer::knowsAsker);
    }
}
