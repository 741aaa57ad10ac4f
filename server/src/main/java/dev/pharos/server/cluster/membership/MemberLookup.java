package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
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
 * Asks other nodes who the members are, and where. A new node needs that to reach members that its
 * list lacks, and a removed one to learn of its removal: members send neither of them a report.
 *
 * <p>Thread: any; never blocks.
 */
final class MemberLookup {
    private static final int VERSION = 1;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final PeerLink link;
    private final Runnable changed;
    private final Set<NodeId> asked = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, Answer> answers = new ConcurrentHashMap<>();

    /**
     * Members as one node knows them.
     *
     * @param hasLeader whether that node leads or follows a leader, so that its answer is current
     * @param knowsAsker whether the asking node is a member, or in the list of one
     */
    record Answer(boolean hasLeader, boolean knowsAsker, Map<NodeId, SeedNode> members) {
        byte[] encode() {
            ByteWriter out = new ByteWriter();
            out.int32(VERSION);
            out.flag(hasLeader);
            out.flag(knowsAsker);
            out.each(
                    members.entrySet(),
                    (each, member) -> {
                        each.text(member.getKey().value());
                        each.text(member.getValue().toString());
                    });
            return out.toBytes();
        }

        /** Fails: {@code RuntimeException} if the message is invalid or its version is unknown. */
        static Answer decode(byte[] message) {
            ByteReader in = new ByteReader(message);
            int version = in.int32();
            if (version != VERSION) {
                throw in.broken("members of version " + version + " (expected: " + VERSION + ")");
            }
            boolean hasLeader = in.flag();
            boolean knowsAsker = in.flag();
            Map<NodeId, SeedNode> members = new TreeMap<>();
            in.each(one -> Map.entry(new NodeId(one.text()), entry(one.text())))
                    .forEach(one -> members.put(one.getKey(), one.getValue()));
            return new Answer(hasLeader, knowsAsker, members);
        }

        private static SeedNode entry(String text) {
            return SeedNodes.parse(text, "a member", 0).seeds().getFirst();
        }
    }

    /** {@code changed} runs when the answer of a node differs from its previous one. */
    MemberLookup(PeerLink link, Runnable changed) {
        this.link = link;
        this.changed = changed;
    }

    /** Starts to answer; {@code answer} gets the id of the asking node. */
    void start(Function<NodeId, Answer> answer) {
        link.handle(
                PeerLink.Topic.MEMBER_LOOKUP,
                (from, _) -> CompletableFuture.completedStage(answer.apply(from).encode()));
    }

    /** Asks these nodes, and forgets the answers of all others. Earlier releases give none. */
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

    /** Returns the entries of the members that other nodes have named. */
    Map<NodeId, SeedNode> members() {
        Map<NodeId, SeedNode> all = new TreeMap<>();
        answers.values().forEach(answer -> all.putAll(answer.members()));
        return all;
    }

    /** Returns whether the nodes that have a leader agree that this one is unknown to them. */
    boolean isUnknownToMembers() {
        List<Answer> current = answers.values().stream().filter(Answer::hasLeader).toList();
        return !current.isEmpty() && current.stream().noneMatch(Answer::knowsAsker);
    }
}
