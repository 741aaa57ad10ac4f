package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.cluster.membership.ClusterStateFile.Stage;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.NodeReports;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.PeerNetwork.Topic;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.cluster.SeedNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the addresses of the members. The addresses come from the node lists, the state file and
 * other nodes.
 *
 * <p>{@link #save} blocks, and must not be called concurrently. All other methods are thread-safe.
 */
final class MemberAddresses {
    private static final int VERSION = 1;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final ClusterStateFile stateFile;
    private final NodeReports reports;
    private final PeerNetwork network;
    private final Runnable changed;
    private final Set<NodeId> asked = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, Answer> answers = new ConcurrentHashMap<>();
    private volatile List<SeedNode> targets = List.of();

    /**
     * One node's answer about the members.
     *
     * @param hasLeader whether the answering node is the leader or follows a leader. A node without
     *     a leader may have missed changes of the members.
     * @param knowsAsker whether the asking node is a member, or is in the node list of a member
     */
    private record Answer(boolean hasLeader, boolean knowsAsker, Map<NodeId, SeedNode> members) {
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

    /** {@code changed} runs whenever a node's answer differs from its previous answer. */
    MemberAddresses(
            ClusterStateFile stateFile,
            NodeReports reports,
            PeerNetwork network,
            Runnable changed) {
        this.stateFile = stateFile;
        this.reports = reports;
        this.network = network;
        this.changed = changed;
    }

    /** Starts to answer other nodes that ask who the members are. */
    void start(Supplier<ClusterObservation> observe) {
        network.handle(
                Topic.MEMBER_LOOKUP,
                (from, _) ->
                        CompletableFuture.completedStage(answer(from, observe.get()).encode()));
    }

    /** Sets the nodes with which this node exchanges status reports. */
    void connectTo(List<SeedNode> seeds) {
        targets = seeds;
        reports.setSeeds(seeds);
    }

    /**
     * Asks the reachable nodes who the members are, unless this node already knows all members. The
     * answers of all other nodes are forgotten.
     *
     * <p>New nodes and removed nodes must ask, because they receive no status reports. A new node
     * learns the addresses of members that are missing from its node list. A removed node learns
     * that it was removed.
     */
    void lookUp(ClusterObservation observation) {
        List<NodeId> nodes = isSettled(observation) ? List.of() : reachedIds(observation);
        answers.keySet().retainAll(nodes);
        for (NodeId node : nodes) {
            if (asked.add(node)) {
                var _ =
                        network.request(node, Topic.MEMBER_LOOKUP, new byte[0], TIMEOUT)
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
    private Map<NodeId, SeedNode> reportedMembers() {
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

    /**
     * Returns whether this node is a voter, has a leader, and knows the addresses of all members.
     */
    private boolean isSettled(ClusterObservation observation) {
        return observation.votesWithLeader()
                && stateFile.content().known().keySet().containsAll(observation.own().voters());
    }

    private static List<NodeId> reachedIds(ClusterObservation observation) {
        return observation.seeds().stream()
                .filter(SeedStatus::reached)
                .flatMap(seed -> seed.id().stream())
                .toList();
    }

    private Answer answer(NodeId asker, ClusterObservation observation) {
        List<NodeId> voters = observation.own().voters();
        Map<NodeId, SeedNode> members = new TreeMap<>();
        stateFile.content().known().forEach((id, address) -> members.put(id, entryAt(address)));
        members.keySet().retainAll(voters);
        return new Answer(
                observation.votesWithLeader(),
                voters.contains(asker) || observation.findNode(asker).isPresent(),
                members);
    }

    /**
     * Saves the addresses of the members in the cluster state file, for use after a restart. Also
     * saves whether this node has become a member or was removed.
     */
    void save(ClusterObservation observation, List<NodeId> voters, boolean leads, boolean isRemoved)
            throws IOException {
        ClusterStateFile.Content content = stateFile.content();

        if (isRemoved) {
            stateFile.write(content.in(Stage.REMOVED));
            return;
        }
        if (content.stage() == Stage.FOUNDING ? leads : voters.contains(observation.self().id())) {
            content = content.in(Stage.MEMBER);
        }
        Map<NodeId, SeedNode> named = reportedMembers();
        NavigableMap<NodeId, NodeAddress> known = new TreeMap<>();
        for (NodeId voter : voters) {
            observation
                    .findNode(voter)
                    .map(seedStatus -> seedStatus.seed().address())
                    .or(() -> Optional.ofNullable(stateFile.content().known().get(voter)))
                    .or(() -> Optional.ofNullable(named.get(voter)).map(SeedNode::address))
                    .ifPresent(address -> known.put(voter, address));
        }
        stateFile.write(known.isEmpty() ? content : content.with(known));
    }

    /**
     * Returns the nodes to connect to. They come from this node's node list, the node lists of
     * other members, and the last known addresses of the members.
     */
    List<SeedNode> seeds(SeedNodes listed, List<NodeId> voters) {
        SeedNodes all = listed;
        ClusterStateFile.Content content = stateFile.content();
        if (content.stage() == Stage.NONE) {
            return all.seeds();
        }

        for (NodeId voter : voters) {
            Optional<NodeReport> theirs = reports.of(voter);
            if (theirs.isPresent() && theirs.get().cluster().equals(content.cluster())) {
                all = all.union(theirs.get().seeds());
            }
        }
        List<SeedNode> members = new ArrayList<>(reportedMembers().values());
        voters.stream()
                .map(content.known()::get)
                .filter(Objects::nonNull)
                .forEach(address -> members.add(entryAt(address)));
        for (SeedNode member : members) {
            all = all.union(new SeedNodes(List.of(member)));
        }
        return all.seeds();
    }

    /**
     * Returns the node list entry for an address. If no list has this address, returns a new entry
     * without a peer port.
     */
    SeedNode entryAt(NodeAddress address) {
        return targets.stream()
                .filter(seed -> seed.address().equals(address))
                .findFirst()
                .orElseGet(() -> new SeedNode(address, OptionalInt.empty()));
    }
}
