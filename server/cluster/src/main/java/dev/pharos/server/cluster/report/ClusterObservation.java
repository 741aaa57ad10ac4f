package dev.pharos.server.cluster.report;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.seed.SeedList;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.SeedNodes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Everything that this node observes about the cluster at one moment.
 *
 * @param self the handshake that this node sends
 * @param own this node's status report
 * @param seedList this node's node list
 * @param seeds the status of each entry in the node lists of this node and of the other members
 */
public record ClusterObservation(
        Handshake self, NodeReport own, SeedList seedList, List<SeedStatus> seeds) {
    public ClusterObservation {
        seeds = List.copyOf(seeds);
    }

    /** Returns the status of the entries that are in this node's own node list. */
    public List<SeedStatus> listedSeeds() {
        return seeds.stream()
                .filter(seed -> seedList.seeds().find(seed.seed().address()).isPresent())
                .toList();
    }

    /**
     * Returns the other nodes that have sent a status report recently. A node that is listed under
     * two addresses is returned only once.
     */
    public List<SeedStatus> reportingOthers() {
        Set<NodeId> seen = new HashSet<>(List.of(self.id()));
        return seeds.stream()
                .filter(seed -> seed.report().isPresent() && seen.add(seed.id().orElseThrow()))
                .toList();
    }

    public boolean isSelf(SeedStatus seed) {
        return seed.handshake().filter(self::isSameRun).isPresent();
    }

    /**
     * Returns whether this node has tried to connect to every node in the node lists, and every
     * reachable node has sent its status report.
     */
    public boolean isComplete() {
        return seeds.stream()
                .allMatch(
                        seed ->
                                isSelf(seed)
                                        || seed.report().isPresent()
                                        || (!seed.reached() && seed.isTried()));
    }

    /**
     * Returns whether this node is missing from its own node list. A node recognizes its own
     * address by connecting to it, so the result is false until all listed addresses have been
     * tried.
     */
    public boolean isUnlisted() {
        List<SeedStatus> listed = listedSeeds();
        return listed.stream().allMatch(SeedStatus::isTried)
                && listed.stream().noneMatch(this::isSelf);
    }

    /** Returns the node list entry of another process that uses the same node id as this node. */
    public Optional<SeedStatus> findDuplicate() {
        return seeds.stream()
                .filter(seed -> !seed.isAbsent())
                .filter(seed -> seed.handshake().filter(self::isCopyOf).isPresent())
                .findFirst();
    }

    /** Returns the entry of a node that belongs to a recovered version of this node's cluster. */
    public Optional<SeedStatus> findSuccessor() {
        return seeds.stream().filter(this::isSuccessor).findFirst();
    }

    private boolean isSuccessor(SeedStatus seed) {
        Optional<String> theirs = seed.clusterOfData();
        return theirs.isPresent()
                && own.cluster().isPresent()
                && ClusterLineage.replaces(theirs.get(), own.cluster().get());
    }

    /**
     * Returns the entries of the nodes that have a cluster's data, unless a recovery is seen to
     * have replaced that cluster.
     */
    public List<SeedStatus> clusterHolders() {
        List<String> all = seeds.stream().flatMap(seed -> seed.clusterOfData().stream()).toList();
        Predicate<String> isCurrent =
                id -> all.stream().noneMatch(other -> ClusterLineage.replaces(other, id));
        return seeds.stream()
                .filter(seed -> seed.clusterOfData().filter(isCurrent).isPresent())
                .toList();
    }

    /** Returns the node list entry of the given node. */
    public Optional<SeedStatus> findNode(NodeId node) {
        return seeds.stream().filter(seed -> seed.isOf(node)).findFirst();
    }

    /** Returns the node list entry with the given address. */
    public Optional<SeedStatus> findAt(NodeAddress address) {
        return seeds.stream().filter(seed -> seed.seed().address().equals(address)).findFirst();
    }

    public boolean reaches(NodeId node) {
        return node.equals(self.id())
                || seeds.stream().anyMatch(seed -> seed.reached() && seed.isOf(node));
    }

    /** Returns the address under which this node is listed. */
    public Optional<NodeAddress> ownEntry() {
        return seeds.stream().filter(this::isSelf).map(seed -> seed.seed().address()).findFirst();
    }

    /**
     * Returns the address under which this node is listed. If it is not listed, returns the address
     * that it announces.
     */
    public NodeAddress ownAddress() {
        return ownEntry().orElse(self.address());
    }

    public boolean hasLeader() {
        return own.status().flatMap(ClusterView.RaftStatus::leader).isPresent();
    }

    /**
     * Returns the nodes that operators have excluded from forming a new cluster. The result
     * combines the exclusions of all nodes that have the same node list as this node.
     */
    public Optional<SeedNodes> excluded() {
        return Stream.concat(Stream.of(own), seeds.stream().flatMap(seed -> seed.report().stream()))
                .filter(report -> report.seeds().equals(own.seeds()))
                .flatMap(report -> report.excluded().stream())
                .reduce(SeedNodes::union);
    }

    /** Returns whether this node is a voting member and has a leader. */
    public boolean votesWithLeader() {
        return own.voters().contains(self.id()) && hasLeader();
    }
}
