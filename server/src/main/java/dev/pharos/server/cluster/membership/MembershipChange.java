package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.seed.SeedList;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.cluster.SeedNodes;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.finding.Phrase;
import java.util.ArrayList;
import java.util.Comparator;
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
     * @param level the feature level that the log has used
     */
    record Membership(
            String cluster,
            List<NodeId> voters,
            NavigableMap<NodeId, NodeAddress> known,
            int level) {
        private boolean has(NodeId node) {
            return voters.contains(node);
        }
    }

    static Optional<MembershipChange> next(ClusterObservation observation, Membership membership) {
        return newcomers(observation, membership)
                .filter(seed -> isWaiting(seed, membership))
                .filter(seed -> levelObstacle(seed, membership).isEmpty())
                .map(seed -> addition(observation, membership, seed))
                .findFirst()
                .or(
                        () ->
                                unlisted(observation, membership).stream()
                                        .findFirst()
                                        .filter(
                                                voter ->
                                                        removalObstacle(
                                                                        observation,
                                                                        membership,
                                                                        voter)
                                                                .isEmpty())
                                        .map(Remove::new));
    }

    /** Returns why changes that the lists ask for are not made now. */
    static List<Finding> obstacles(ClusterObservation observation, Membership membership) {
        return Stream.concat(
                        newcomers(observation, membership)
                                .flatMap(seed -> levelObstacle(seed, membership).stream()),
                        unlisted(observation, membership).stream()
                                .limit(1)
                                .flatMap(
                                        voter ->
                                                removalObstacle(observation, membership, voter)
                                                        .stream()))
                .toList();
    }

    /** Returns why a node is not added, if it could not read the log. */
    static Optional<Finding> levelObstacle(SeedStatus seed, Membership membership) {
        return seed.report()
                .filter(report -> report.level() < membership.level)
                .map(_ -> FindingKind.RELEASE_TOO_EARLY.at(seed.seed().address()));
    }

    /**
     * A member stays while a listed node that is to take its place has no vote, and while the
     * others that run would be no majority.
     */
    private static Optional<Finding> removalObstacle(
            ClusterObservation observation, Membership membership, NodeId voter) {
        NodeAddress address = addresses(observation, membership, voter).findFirst().orElseThrow();
        List<SeedNode> awaited = newcomers(observation, membership).map(SeedStatus::seed).toList();
        if (awaited.size() >= unlisted(observation, membership).size()) {
            return Optional.of(FindingKind.REPLACEMENT_AWAITED.at(address, Phrase.list(awaited)));
        }
        List<NodeId> rest = membership.voters.stream().filter(id -> !id.equals(voter)).toList();
        return rest.stream().filter(observation::reaches).count() > rest.size() / 2
                ? Optional.empty()
                : Optional.of(FindingKind.MAJORITY_AWAITED.at(address));
    }

    /** Returns the entries in the lists of members that are not of a member. */
    private static Stream<SeedStatus> newcomers(
            ClusterObservation observation, Membership membership) {
        List<SeedNodes> seeds = reachableLists(observation, membership);
        return observation.seeds().stream()
                .filter(seed -> isListed(seeds, seed.seed().address()))
                .filter(
                        seed ->
                                !seed.id()
                                        .map(membership::has)
                                        .orElse(
                                                membership.known.containsValue(
                                                        seed.seed().address())));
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

    private static MembershipChange addition(
            ClusterObservation observation, Membership membership, SeedStatus seed) {
        NodeId node = seed.id().orElseThrow();
        return replaced(observation, membership, observation.seedList(), seed.seed().address())
                .<MembershipChange>map(voter -> new Replace(voter, node))
                .findFirst()
                .orElse(new Add(node));
    }

    /**
     * Returns the members whose place a new node at this address can take. A member that was known
     * there, and is not reachable anywhere now, has lost its data.
     */
    static Stream<NodeId> replaced(
            ClusterObservation observation,
            Membership membership,
            SeedList list,
            NodeAddress address) {
        return membership.voters.stream()
                .filter(voter -> !observation.reaches(voter))
                .filter(
                        voter ->
                                address.equals(membership.known.get(voter))
                                        || isGoneFromName(observation, membership, list, voter));
    }

    /**
     * Returns whether a member is gone from the DNS name that lists all nodes. A replacement then
     * has an address of its own, and takes the place of the member that is gone. If the name
     * resolves to more addresses than there are members, the new node is an additional one, and the
     * missing member may return. Only this node's list counts, because others may learn late that
     * the address is gone.
     */
    private static boolean isGoneFromName(
            ClusterObservation observation, Membership membership, SeedList list, NodeId voter) {
        return list.dnsName()
                        .filter(name -> name.addresses() <= membership.voters.size())
                        .isPresent()
                && isUnlisted(observation, membership, List.of(list.seeds()), voter);
    }

    /** Returns the members that no list names, those first that are out of reach. */
    private static List<NodeId> unlisted(ClusterObservation observation, Membership membership) {
        List<SeedNodes> seeds = reachableLists(observation, membership);
        if (seeds.size() <= membership.voters.size() / 2) {
            return List.of();
        }
        return membership.voters.stream()
                .filter(
                        voter ->
                                !mayReturn(
                                        observation.seedList(),
                                        membership,
                                        observation.reaches(voter)))
                .filter(voter -> isUnlisted(observation, membership, seeds, voter))
                .sorted(Comparator.comparing(observation::reaches))
                .toList();
    }

    /**
     * Returns whether a member stays although a list lacks it. A DNS name resolves to the nodes
     * that run at the moment, so the member may be away only for a short time.
     */
    static boolean mayReturn(SeedList list, Membership membership, boolean isReached) {
        return list.dnsName()
                .filter(name -> isReached || membership.voters.size() <= name.expected())
                .isPresent();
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

    /** Returns the addresses at which a member is, or was last known. */
    static Stream<NodeAddress> addresses(
            ClusterObservation observation, Membership membership, NodeId voter) {
        return Stream.concat(
                observation.seeds().stream()
                        .filter(seed -> seed.isOf(voter))
                        .map(seed -> seed.seed().address()),
                Stream.ofNullable(membership.known.get(voter)));
    }
}
