package dev.pharos.server.cluster;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.SeedNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Next change of the Raft group that the leader makes, to bring its members in line with the seed
 * lists.
 */
sealed interface MembershipChange {
    /** Returns the node that is added or removed. */
    NodeId node();

    /** Adds a node, which catches up before it gets a vote. */
    record Add(NodeId node) implements MembershipChange {}

    /** Removes a member that is missing from the seed lists of all reachable members. */
    record Remove(NodeId node) implements MembershipChange {}

    /**
     * Adds a node that replaces a member whose data is lost. It catches up before it gets the vote.
     */
    record Replace(NodeId old, NodeId node) implements MembershipChange {}

    /**
     * Members of the Raft group, as the leader knows them.
     *
     * @param cluster the id of the cluster
     * @param known the last known address of each member
     */
    record Membership(
            String cluster, List<NodeId> voters, NavigableMap<NodeId, NodeAddress> known) {
        private boolean has(NodeId node) {
            return voters.contains(node);
        }
    }

    static Optional<MembershipChange> next(ClusterObservation observation, Membership membership) {
        List<SeedNodes> seeds = reachableLists(observation, membership);
        return observation.seeds().stream()
                .filter(seed -> isWaiting(seed, membership))
                .filter(seed -> isListed(seeds, seed.seed().address()))
                .map(seed -> addition(observation, membership, seed))
                .findFirst()
                .or(
                        () ->
                                seeds.size() > membership.voters.size() / 2
                                        ? removal(observation, membership, seeds)
                                        : Optional.empty());
    }

    /** Returns the seed lists of all reachable members. */
    private static List<SeedNodes> reachableLists(
            ClusterObservation observation, Membership membership) {
        List<SeedNodes> seeds = new ArrayList<>();
        seeds.add(observation.own().seeds());
        for (NodeId voter : membership.voters) {
            if (!voter.equals(observation.self().id())) {
                observation
                        .findNode(voter)
                        .filter(SeedStatus::reached)
                        .flatMap(SeedStatus::report)
                        .ifPresent(report -> seeds.add(report.seeds()));
            }
        }
        return seeds;
    }

    /**
     * Returns whether a reachable node belongs to this cluster but is not a member of the Raft
     * group yet.
     */
    private static boolean isWaiting(SeedStatus seed, Membership membership) {
        return seed.reached()
                && seed.id().filter(id -> !membership.has(id)).isPresent()
                && seed.report()
                        .flatMap(NodeReport::cluster)
                        .filter(membership.cluster::equals)
                        .isPresent();
    }

    private static boolean isListed(List<SeedNodes> seeds, NodeAddress address) {
        return seeds.stream().anyMatch(seedNodes -> seedNodes.find(address).isPresent());
    }

    /**
     * A member that was known at this address, and is not reachable anywhere now, has lost its
     * data.
     */
    private static MembershipChange addition(
            ClusterObservation observation, Membership membership, SeedStatus seed) {
        NodeId node = seed.id().orElseThrow();
        return membership.voters.stream()
                .filter(voter -> !observation.reaches(voter))
                .filter(
                        voter ->
                                seed.seed().address().equals(membership.known.get(voter))
                                        || isGoneFromName(observation, membership, voter))
                .<MembershipChange>map(voter -> new Replace(voter, node))
                .findFirst()
                .orElse(new Add(node));
    }

    /**
     * Returns whether a member is gone from the DNS name that lists all nodes. A replacement then
     * has an address of its own, and takes the place of the member that is gone. If the name
     * resolves to more addresses than there are members, the new node is an additional one, and the
     * missing member may return. Only this node's list counts, because others may learn late that
     * the address is gone.
     */
    private static boolean isGoneFromName(
            ClusterObservation observation, Membership membership, NodeId voter) {
        return observation
                        .seedList()
                        .dnsName()
                        .filter(dnsName -> dnsName.addresses() <= membership.voters.size())
                        .isPresent()
                && isUnlisted(observation, membership, List.of(observation.own().seeds()), voter);
    }

    private static Optional<MembershipChange> removal(
            ClusterObservation observation, Membership membership, List<SeedNodes> seeds) {
        return membership.voters.stream()
                .filter(voter -> isRemovable(observation, membership, seeds, voter))
                .<MembershipChange>map(Remove::new)
                .findFirst();
    }

    /**
     * A DNS name resolves to the nodes that run at the moment, so a member that is missing from it
     * may be away only for a short time.
     */
    private static boolean isRemovable(
            ClusterObservation observation,
            Membership membership,
            List<SeedNodes> seeds,
            NodeId voter) {
        boolean mayReturn =
                observation
                        .seedList()
                        .dnsName()
                        .filter(
                                dnsName ->
                                        observation.reaches(voter)
                                                || membership.voters.size() <= dnsName.expected())
                        .isPresent();
        return !mayReturn && isUnlisted(observation, membership, seeds, voter);
    }

    private static boolean isUnlisted(
            ClusterObservation observation,
            Membership membership,
            List<SeedNodes> seeds,
            NodeId voter) {
        List<NodeAddress> addresses = addresses(observation, membership, voter).toList();
        return !addresses.isEmpty()
                && addresses.stream().noneMatch(place -> isListed(seeds, place));
    }

    private static Stream<NodeAddress> addresses(
            ClusterObservation observation, Membership membership, NodeId voter) {
        return Stream.concat(
                observation.seeds().stream()
                        .filter(seed -> seed.isOf(voter))
                        .map(seed -> seed.seed().address()),
                Stream.ofNullable(membership.known.get(voter)));
    }
}
