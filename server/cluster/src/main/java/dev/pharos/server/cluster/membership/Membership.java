package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.membership.MembershipChange.Add;
import dev.pharos.server.cluster.membership.MembershipChange.Remove;
import dev.pharos.server.cluster.membership.MembershipChange.Replace;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.seed.SeedList;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.cluster.SeedNodes;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members of the Raft group as this node knows them. It derives the changes that make them
 * match the node lists.
 *
 * @param cluster the id of the cluster
 * @param known the last known address of each member
 * @param level the highest feature level (the version of the command set) that the Raft log has
 *     used
 */
record Membership(
        ClusterObservation observation,
        String cluster,
        List<NodeId> voters,
        NavigableMap<NodeId, NodeAddress> known,
        int level) {
    Optional<MembershipChange> next() {
        // A leader notices a lost majority late. A change would never be committed then, and the
        // new voter would hide the loss.
        if (voters.stream().filter(observation::reaches).count() <= voters.size() / 2) {
            return Optional.empty();
        }
        return newcomers()
                .filter(this::isWaiting)
                .filter(seed -> levelObstacle(seed).isEmpty())
                .map(this::addition)
                .findFirst()
                .or(this::removal);
    }

    private Optional<Remove> removal() {
        return unlisted().stream()
                .findFirst()
                .filter(voter -> removalObstacle(voter).isEmpty())
                .map(Remove::new);
    }

    /**
     * Returns a warning for each node that should be added or removed according to the node lists,
     * but has to wait. The warning gives the reason.
     */
    List<Finding> obstacles() {
        Stream<Finding> additions = newcomers().flatMap(one -> levelObstacle(one).stream());
        Optional<Finding> removal = unlisted().stream().findFirst().flatMap(this::removalObstacle);
        return Stream.concat(additions, removal.stream()).toList();
    }

    /**
     * Returns a warning if the node cannot be added because its release is too old to read the Raft
     * log.
     */
    Optional<Finding> levelObstacle(SeedStatus seed) {
        return seed.report()
                .filter(report -> report.level() < level)
                .map(_ -> FindingKind.RELEASE_TOO_EARLY.at(seed.seed().address()));
    }

    /**
     * Returns a warning if a member cannot be removed yet. If the node lists name a new node to
     * replace the member, the removal waits until the new node is a voter. The removal also waits
     * until a majority of the remaining members is reachable.
     */
    private Optional<Finding> removalObstacle(NodeId voter) {
        NodeAddress address = addresses(voter).findFirst().orElseThrow();
        List<SeedNode> awaited = newcomers().map(SeedStatus::seed).toList();
        if (awaited.size() >= unlisted().size()) {
            return Optional.of(
                    FindingKind.REPLACEMENT_AWAITED
                            .at(address)
                            .with("nodes", Phrase.list(awaited)));
        }
        List<NodeId> rest = voters.stream().filter(id -> !id.equals(voter)).toList();
        return rest.stream().filter(observation::reaches).count() > rest.size() / 2
                ? Optional.empty()
                : Optional.of(FindingKind.MAJORITY_AWAITED.at(address));
    }

    /** Returns the nodes that are in the node list of some member, but are not members yet. */
    private Stream<SeedStatus> newcomers() {
        List<SeedNodes> seeds = reachableLists();
        return observation.seeds().stream()
                .filter(seed -> isListed(seeds, seed.seed().address()))
                .filter(seed -> !has(seed));
    }

    /** Returns the node lists of all reachable members. */
    private List<SeedNodes> reachableLists() {
        List<SeedNodes> seeds = new ArrayList<>(List.of(observation.own().seeds()));
        for (NodeId voter : voters) {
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
     * Returns whether a node is waiting to be added. Such a node is reachable and has this
     * cluster's id, but is not a member of the Raft group yet.
     */
    private boolean isWaiting(SeedStatus seed) {
        return seed.reached()
                && seed.id().filter(id -> !voters.contains(id)).isPresent()
                && seed.report().flatMap(NodeReport::cluster).filter(cluster::equals).isPresent();
    }

    private boolean isListed(List<SeedNodes> seeds, NodeAddress address) {
        return seeds.stream().anyMatch(seedNodes -> seedNodes.find(address).isPresent());
    }

    private MembershipChange addition(SeedStatus seed) {
        NodeId node = seed.id().orElseThrow();
        return replaced(observation.seedList(), seed.seed().address())
                .<MembershipChange>map(voter -> new Replace(voter, node))
                .findFirst()
                .orElse(new Add(node));
    }

    /**
     * Returns the members that a new node at this address can replace. For example, a member that
     * loses its data folder comes back at the same address with a new id, and then replaces its old
     * id.
     */
    Stream<NodeId> replaced(SeedList list, NodeAddress address) {
        return voters.stream()
                .filter(voter -> !observation.reaches(voter))
                .filter(voter -> address.equals(known.get(voter)) || isGoneFromName(list, voter));
    }

    /**
     * Returns whether a member has disappeared from a DNS-based node list, so that a new node at a
     * different address can replace it. Only this node's own DNS lookup is used.
     *
     * <p>Returns false if DNS lists more addresses than there are members, because the new node may
     * then be meant as an additional member.
     */
    private boolean isGoneFromName(SeedList list, NodeId voter) {
        return list.dnsName().filter(name -> name.addresses() <= voters.size()).isPresent()
                && isUnlisted(List.of(list.seeds()), voter);
    }

    /** Returns the members that are not in any node list. Unreachable members come first. */
    private List<NodeId> unlisted() {
        List<SeedNodes> seeds = reachableLists();
        if (seeds.size() <= voters.size() / 2) {
            return List.of();
        }
        SeedList list = observation.seedList();
        return voters.stream()
                .filter(voter -> !mayReturn(list, observation.reaches(voter)))
                .filter(voter -> isUnlisted(seeds, voter))
                .sorted(Comparator.comparing(observation::reaches))
                .toList();
    }

    /**
     * Returns whether to keep a member that is missing from a DNS-based node list. DNS lists only
     * running nodes, so a missing member may just be restarting.
     */
    boolean mayReturn(SeedList list, boolean isReached) {
        return list.dnsName()
                .filter(name -> isReached || voters.size() <= name.expected())
                .isPresent();
    }

    private boolean isUnlisted(List<SeedNodes> seeds, NodeId voter) {
        List<NodeAddress> addresses = addresses(voter).toList();
        return !addresses.isEmpty()
                && addresses.stream().noneMatch(place -> isListed(seeds, place));
    }

    /** Returns the current addresses of a member, followed by its last known address. */
    Stream<NodeAddress> addresses(NodeId voter) {
        return Stream.concat(
                observation.seeds().stream()
                        .filter(seed -> seed.isOf(voter))
                        .map(seed -> seed.seed().address()),
                Stream.ofNullable(known.get(voter)));
    }

    private boolean has(SeedStatus seed) {
        return seed.id().map(voters::contains).orElse(known.containsValue(seed.seed().address()));
    }
}
