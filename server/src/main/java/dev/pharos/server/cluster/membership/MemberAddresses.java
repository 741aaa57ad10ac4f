package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.membership.ClusterStateFile.Stage;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.NodeReports;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.cluster.SeedNodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Knows where the members are: from the seed lists, from the state file, and from other nodes.
 *
 * <p>Thread: any; {@link #save} one at a time, and it blocks.
 */
final class MemberAddresses {
    private final ClusterStateFile stateFile;
    private final NodeReports reports;
    private final MemberLookup lookup;
    private volatile List<SeedNode> targets = List.of();

    MemberAddresses(ClusterStateFile stateFile, NodeReports reports, MemberLookup lookup) {
        this.stateFile = stateFile;
        this.reports = reports;
        this.lookup = lookup;
    }

    /** Starts to tell other nodes who the members are. */
    void start(Supplier<ClusterObservation> observe) {
        lookup.start(asker -> answerLookup(asker, observe.get()));
    }

    /** Exchanges reports with these nodes from now on. */
    void connectTo(List<SeedNode> seeds) {
        targets = seeds;
        reports.setSeeds(seeds);
    }

    /** Asks the reachable nodes about the members, unless this node knows all of them. */
    void lookUp(ClusterObservation observation) {
        lookup.ask(isSettled(observation) ? List.of() : reachedIds(observation));
    }

    /** Returns whether the nodes that have a leader agree that they do not know this node. */
    boolean isUnknownToMembers() {
        return lookup.isUnknownToMembers();
    }

    /** Returns whether this node votes, has a leader, and knows where all members are. */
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

    private MemberLookup.Answer answerLookup(NodeId asker, ClusterObservation observation) {
        List<NodeId> voters = observation.own().voters();
        Map<NodeId, SeedNode> members = new TreeMap<>();
        stateFile.content().known().forEach((id, address) -> members.put(id, entryAt(address)));
        members.keySet().retainAll(voters);
        return new MemberLookup.Answer(
                observation.votesWithLeader(),
                voters.contains(asker) || observation.findNode(asker).isPresent(),
                members);
    }

    /** Writes the stage and the addresses of members, which a restart needs. */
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
        Map<NodeId, SeedNode> named = lookup.members();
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
     * Returns the entries of this node's list, of the lists of other members, and the last known
     * addresses of members.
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
        List<SeedNode> members = new ArrayList<>(lookup.members().values());
        voters.stream()
                .map(content.known()::get)
                .filter(Objects::nonNull)
                .forEach(address -> members.add(entryAt(address)));
        for (SeedNode member : members) {
            all = all.union(new SeedNodes(List.of(member)));
        }
        return all.seeds();
    }

    /** Returns the entry of an address, with the peer port that a list last gave it. */
    SeedNode entryAt(NodeAddress address) {
        return targets.stream()
                .filter(seed -> seed.address().equals(address))
                .findFirst()
                .orElseGet(() -> new SeedNode(address, OptionalInt.empty()));
    }
}
