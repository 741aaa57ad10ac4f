package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.report.ClusterFindings;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.spi.cluster.SeedNodes;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.text.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The next step for a node that does not belong to a cluster yet.
 *
 * <p>A cluster is founded exactly once. Normally, all nodes in the node list report that they have
 * the same node list and no data, and the node with the lowest id then founds the cluster. If one
 * of the nodes already has data, that node founds the cluster regardless of its id, and the other
 * nodes join it.
 */
sealed interface ClusterFormation {
    /** A step in which the node neither founds nor joins a cluster. The finding says why. */
    sealed interface Blocked extends ClusterFormation {
        Finding finding();
    }

    /** The node waits for other nodes. */
    record Waiting(Finding finding) implements Blocked {

        /**
         * Returns a {@code Waiting} step that will end soon without an operator's help.
         *
         * @param step what the node is waiting for, as a string or a {@link Phrase}
         */
        static Waiting briefly(Object step) {
            return new Waiting(
                    FindingKind.LEADER_EXPECTED.at(ClusterFindings.CLUSTER).with("step", step));
        }
    }

    /** The node founds a new cluster. */
    record Found() implements ClusterFormation {}

    /**
     * The node waits until a DNS name has resolved to the same nodes for a while. These nodes are
     * ready to found the cluster, but more nodes may still appear in DNS.
     *
     * @param nodes the ids of the nodes, in ascending order
     */
    record AwaitStability(SeedNodes seeds, List<NodeId> nodes) implements Blocked {
        public AwaitStability {
            nodes = nodes.stream().sorted().toList();
        }

        NodeId founder() {
            return nodes.getFirst();
        }

        @Override
        public Finding finding() {
            return FindingKind.NAME_SETTLES
                    .at(ClusterFindings.CLUSTER)
                    .with("addresses", seeds)
                    .with("founder", founder())
                    .with("seconds", FormationDelay.STANDARD.toSeconds());
        }
    }

    /** The node joins an existing cluster. */
    record Join(String cluster) implements ClusterFormation {}

    /**
     * The node refuses to take part in the cluster, because of a problem that waiting cannot fix.
     */
    record Refuse(Finding finding) implements Blocked {}

    static ClusterFormation decide(ClusterObservation observation) {
        Optional<Refuse> refusal = refusal(observation);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (!observation.own().empty()) {
            return new Found();
        }
        Optional<String> cluster =
                observation.clusterHolders().stream()
                        .filter(SeedStatus::reached)
                        .flatMap(seed -> seed.cluster().stream())
                        .findFirst();
        if (cluster.isPresent() && observation.isComplete()) {
            return new Join(cluster.get());
        }
        return cluster.isPresent() ? contacting() : decideWithoutData(observation);
    }

    private static Waiting contacting() {
        return Waiting.briefly(new Phrase("this node is contacting the listed nodes"));
    }

    /**
     * Returns why this node must not found or join a cluster, if there is a conflict that only an
     * operator can resolve.
     */
    private static Optional<Refuse> refusal(ClusterObservation observation) {
        Optional<SeedStatus> copy = observation.findDuplicate();
        if (copy.isPresent()) {
            return Optional.of(new Refuse(new ClusterFindings(observation).copy(copy.get())));
        }
        List<SeedStatus> clusters = observation.clusterHolders();
        List<SeedStatus> filled =
                observation.seeds().stream()
                        .filter(seed -> !observation.isSelf(seed) && seed.cluster().isEmpty())
                        .filter(SeedStatus::hasData)
                        .toList();
        // Until a node has reported, it may only be waiting for the cluster of its handshake.
        if (observation.isComplete()
                && clusters.stream().map(SeedStatus::cluster).distinct().count() > 1) {
            Phrase memberships =
                    Phrase.list(
                            clusters.stream().map(ClusterFormation::describeMembership).toList());
            return Optional.of(
                    new Refuse(
                            FindingKind.CLUSTERS_MIXED
                                    .at(ClusterFindings.CLUSTER)
                                    .with("memberships", memberships)));
        }
        if (!observation.own().empty() && !(clusters.isEmpty() && filled.isEmpty())) {
            return Optional.of(dataConflict(observation, clusters, filled));
        }
        return Optional.empty();
    }

    /**
     * Returns the refusal for a node that has its own data and so cannot found or join the cluster.
     * This happens if another node also has data, or already belongs to a cluster. The data of two
     * nodes cannot be merged.
     */
    private static Refuse dataConflict(
            ClusterObservation observation, List<SeedStatus> clusters, List<SeedStatus> filled) {
        Phrase hasData = new Phrase("the node at {node} also has its own data");
        List<Phrase> others = new ArrayList<>();
        clusters.forEach(seed -> others.add(describeMembership(seed)));
        filled.forEach(seed -> others.add(hasData.with("node", seed.seed())));
        return new Refuse(
                FindingKind.DATA_CONFLICT
                        .at(observation.self().address())
                        .with("others", Phrase.list(others)));
    }

    private static Phrase describeMembership(SeedStatus seed) {
        return new Phrase("the node at {node} belongs to the cluster {id}")
                .with("node", seed.seed())
                .with("id", seed.cluster().orElseThrow());
    }

    /**
     * Decides the next step when this node has no data and no reachable node belongs to a cluster.
     */
    private static ClusterFormation decideWithoutData(ClusterObservation observation) {
        Optional<SeedNodes> excluded = observation.excluded();
        List<SeedStatus> counted =
                observation.listedSeeds().stream()
                        .filter(
                                seed ->
                                        excluded.flatMap(nodes -> nodes.find(seed.seed().address()))
                                                .isEmpty())
                        .toList();
        if (counted.stream().allMatch(seed -> observation.isSelf(seed) || seed.reached())
                && counted.stream().noneMatch(observation::isSelf)) {
            return new Waiting(new ClusterFindings(observation).notListed());
        }
        List<SeedStatus> missing =
                counted.stream()
                        .filter(seed -> !observation.isSelf(seed) && seed.report().isEmpty())
                        .toList();
        if (missing.isEmpty()) {
            return decideWithAllPresent(observation, counted);
        }
        return missing.stream().allMatch(seed -> seed.reached() && seed.signOfLife().isEmpty())
                ? contacting()
                : new Waiting(notFounded(observation, counted, missing));
    }

    private static Finding notFounded(
            ClusterObservation observation, List<SeedStatus> counted, List<SeedStatus> missing) {
        Phrase names =
                Phrase.list(missing.stream().map(ClusterFormation::describeMissing).toList());
        if (counted.stream().noneMatch(observation::isSelf)) {
            Phrase unlisted =
                    new Phrase(
                            "and this node ({node}) matches none of the reachable entries in the"
                                    + " node list");
            names =
                    Phrase.clauses(
                            List.of(names, unlisted.with("node", observation.self().address())));
        }
        int here = counted.size() - missing.size();
        Optional<Phrase> remedies = new ClusterFindings(observation).specialRemedies(missing);
        if (remedies.isPresent()) {
            return FindingKind.FOUNDING_BLOCKED
                    .at(ClusterFindings.CLUSTER)
                    .with("here", here)
                    .with("all", counted.size())
                    .with("missing", names)
                    .with("remedies", remedies.get());
        }
        String entries =
                missing.stream()
                        .filter(seed -> !seed.reached())
                        .map(seed -> seed.seed().address().toString())
                        .collect(Collectors.joining(","));
        return FindingKind.NOT_FOUNDED
                .at(ClusterFindings.CLUSTER)
                .with("here", here)
                .with("all", counted.size())
                .with("missing", names)
                .with("entries", ShellWords.quoted(entries));
    }

    private static Phrase describeMissing(SeedStatus seed) {
        Phrase reason =
                seed.reached() && seed.signOfLife().isEmpty()
                        ? new Phrase("it has not reported its node list yet")
                        : seed.reason();
        return new Phrase("{node} ({reason})").with("node", seed.seed()).with("reason", reason);
    }

    private static ClusterFormation decideWithAllPresent(
            ClusterObservation observation, List<SeedStatus> counted) {
        Optional<SeedStatus> filled = counted.stream().filter(SeedStatus::hasData).findFirst();
        if (filled.isPresent()) {
            return Waiting.briefly(
                    new Phrase("the node at {node} has data, so it is founding the cluster")
                            .with("node", filled.get().seed()));
        }
        ClusterFindings findings = new ClusterFindings(observation);
        Optional<Finding> mistake =
                counted.stream()
                        .flatMap(seed -> findings.differentList(seed).stream())
                        .findFirst()
                        .or(findings::incompleteList)
                        .or(() -> findings.duplicate(counted));
        if (mistake.isPresent()) {
            return new Waiting(mistake.get());
        }
        List<NodeId> ids = counted.stream().map(seed -> seed.id().orElseThrow()).sorted().toList();
        if (observation.seedList().mayGrow()) {
            return new AwaitStability(observation.own().seeds(), ids);
        }
        NodeId lowest = ids.getFirst();
        return lowest.equals(observation.self().id())
                ? new Found()
                : Waiting.briefly(
                        new Phrase("all nodes are up, and {node} is founding the cluster")
                                .with("node", lowest));
    }
}
