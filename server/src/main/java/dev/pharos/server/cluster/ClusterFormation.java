package dev.pharos.server.cluster;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.SeedNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what a node does that does not belong to a cluster yet. A cluster is founded exactly
 * once: by the node with the lowest id, after all listed nodes have reported the same list and that
 * they have no data. If one node has data, that node founds the cluster, and the others join it.
 */
sealed interface ClusterFormation {
    /**
     * Wait for other nodes. {@code isBrief} means that the cause will pass by itself in a moment.
     */
    record Waiting(String cause, String remedy, boolean isBrief) implements ClusterFormation {
        Waiting(String cause, String remedy) {
            this(cause, remedy, false);
        }

        static Waiting briefly(String cause) {
            return new Waiting(cause, "try again in a moment", true);
        }
    }

    /** Found a new cluster. */
    record Found() implements ClusterFormation {}

    /**
     * All nodes that a DNS name resolves to are up and agree. The name may still be filling with
     * further nodes, so this has to be stable for a while before one of them founds the cluster.
     *
     * @param nodes their ids, the lowest first
     */
    record AwaitStability(SeedNodes seeds, List<NodeId> nodes) implements ClusterFormation {
        public AwaitStability {
            nodes = nodes.stream().sorted().toList();
        }

        NodeId founder() {
            return nodes.getFirst();
        }

        String cause() {
            return "the name resolves to "
                    + seeds
                    + ", and all of these nodes are up; "
                    + founder()
                    + " founds the cluster once this has been stable for "
                    + FormationDelay.STANDARD.toSeconds()
                    + " s";
        }
    }

    /** Join an existing cluster. */
    record Join(String cluster) implements ClusterFormation {}

    /** Refuse to take part, because waiting does not help. */
    record Refuse(String cause, String remedy) implements ClusterFormation {
        Fault fault() {
            return new Fault.NoLeader(cause, remedy);
        }
    }

    static ClusterFormation decide(ClusterObservation observation) {
        Optional<Refuse> refusal = refusal(observation);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (!observation.own().empty()) {
            return new Found();
        }
        Optional<String> cluster =
                observation.seeds().stream()
                        .filter(SeedStatus::reached)
                        .flatMap(seed -> seed.cluster().stream())
                        .findFirst();
        if (cluster.isPresent() && observation.isComplete()) {
            return new Join(cluster.get());
        }
        return cluster.isPresent()
                ? Waiting.briefly("this node is contacting the listed nodes")
                : decideWithoutData(observation);
    }

    /** Returns a conflict that only an operator can resolve. */
    private static Optional<Refuse> refusal(ClusterObservation observation) {
        Optional<SeedStatus> copy = observation.findDuplicate();
        if (copy.isPresent()) {
            return Optional.of(
                    new Refuse(
                            "the node at "
                                    + copy.get().seed()
                                    + " has the same node id, "
                                    + observation.self().id()
                                    + ": one of the two runs on a copy of the other's data folder",
                            "empty the data folder of the newer one, and restart it"));
        }
        List<SeedStatus> clusters =
                observation.seeds().stream().filter(seed -> seed.cluster().isPresent()).toList();
        List<SeedStatus> filled =
                observation.seeds().stream()
                        .filter(seed -> !observation.isSelf(seed) && seed.cluster().isEmpty())
                        .filter(seed -> seed.report().filter(one -> !one.empty()).isPresent())
                        .toList();
        if (clusters.stream().map(SeedStatus::cluster).distinct().count() > 1) {
            return Optional.of(
                    new Refuse(
                            clusters.stream()
                                    .map(ClusterFormation::describeMembership)
                                    .collect(Collectors.joining(", ")),
                            "clusters cannot be merged: keep the nodes of one in the list, and"
                                    + " start the others with empty data folders"));
        }
        if (!observation.own().empty() && !(clusters.isEmpty() && filled.isEmpty())) {
            return Optional.of(dataConflict(observation, clusters, filled));
        }
        return Optional.empty();
    }

    /** Describes the conflict between this node's data and that of other nodes. */
    private static Refuse dataConflict(
            ClusterObservation observation, List<SeedStatus> clusters, List<SeedStatus> filled) {
        String others =
                Stream.concat(
                                clusters.stream().map(ClusterFormation::describeMembership),
                                filled.stream()
                                        .map(s -> "the node at " + s.seed() + " has data too"))
                        .collect(Collectors.joining(", "));
        return new Refuse(
                "this node, at "
                        + observation.self().address()
                        + ", has data of its own, and "
                        + others,
                "empty the data folders of the nodes whose data is not needed, and restart"
                        + " them; a backup can be restored on the cluster's first node");
    }

    private static String describeMembership(SeedStatus seed) {
        return "the node at "
                + seed.seed()
                + " belongs to the cluster "
                + seed.cluster().orElseThrow();
    }

    /** Decides among nodes that all have no data. */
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
            return new Waiting(
                    "none of the entries of "
                            + observation.seedList().source()
                            + " is this node: "
                            + counted.stream()
                                    .map(seed -> seed.seed() + " is " + seed.id().orElseThrow())
                                    .collect(Collectors.joining(", ")),
                    notListed(observation));
        }
        List<String> missing = new ArrayList<>();
        for (SeedStatus seed : counted) {
            missing(observation, seed).ifPresent(missing::add);
        }
        if (missing.isEmpty()) {
            return decideWithAllPresent(observation, counted);
        }
        String met =
                counted.stream().anyMatch(observation::isSelf)
                        ? ""
                        : "; and none of the reachable entries is this node, at "
                                + observation.self().address();
        return new Waiting(
                describeMissing(counted.size(), counted.size() - missing.size(), missing) + met,
                "start them; or remove them from the list on all nodes, or run pharos"
                        + " cluster form --without HOST:PORT");
    }

    private static ClusterFormation decideWithAllPresent(
            ClusterObservation observation, List<SeedStatus> counted) {
        Optional<SeedStatus> filled =
                counted.stream()
                        .filter(seed -> seed.report().filter(one -> !one.empty()).isPresent())
                        .findFirst();
        if (filled.isPresent()) {
            return Waiting.briefly(
                    "the node at " + filled.get().seed() + " has data, and founds the cluster");
        }
        for (SeedStatus seed : counted) {
            Optional<NodeReport> theirs =
                    seed.report().filter(r -> !r.seeds().equals(observation.own().seeds()));
            if (theirs.isPresent()) {
                return new Waiting(
                        "the nodes have different lists: "
                                + observation.own().seeds()
                                + " here, and "
                                + theirs.get().seeds()
                                + " at "
                                + seed.seed()
                                + " ("
                                + theirs.get().source()
                                + ")",
                        observation.seedList().dnsName().isPresent()
                                ? "wait until the name resolves to the same addresses on all nodes"
                                : "give all nodes the same list");
            }
        }
        Optional<String> partial = observation.seedList().incompleteReason();
        if (partial.isPresent()) {
            return new Waiting(
                    "the list may be incomplete: " + partial.get(),
                    "wait until the name resolves to more addresses, or set"
                            + " pharos.cluster.size to the number of nodes");
        }
        List<NodeId> ids = counted.stream().map(seed -> seed.id().orElseThrow()).sorted().toList();
        for (int i = 1; i < ids.size(); i++) {
            if (ids.get(i).equals(ids.get(i - 1))) {
                return duplicate(counted, ids.get(i));
            }
        }
        if (observation.seedList().mayGrow()) {
            return new AwaitStability(observation.own().seeds(), ids);
        }
        NodeId lowest = ids.getFirst();
        return lowest.equals(observation.self().id())
                ? new Found()
                : Waiting.briefly("all nodes are up, and " + lowest + " founds the cluster");
    }

    private static ClusterFormation duplicate(List<SeedStatus> seeds, NodeId id) {
        String where =
                seeds.stream()
                        .filter(seed -> seed.isOf(id))
                        .map(seed -> seed.seed().toString())
                        .collect(Collectors.joining(" and "));
        long runs =
                seeds.stream()
                        .filter(seed -> seed.isOf(id))
                        .map(SeedStatus::handshake)
                        .distinct()
                        .count();
        return runs > 1
                ? new Waiting(
                        "two nodes have the same id, " + id + ", at " + where,
                        "one of them runs on a copy of the other's data folder: empty that, and"
                                + " restart the node")
                : new Waiting(
                        "the entries " + where + " lead to one node, " + id,
                        "name each node once in the list");
    }

    /** Returns why a listed node does not count yet; empty if it does. */
    private static Optional<String> missing(ClusterObservation observation, SeedStatus seed) {
        if (observation.isSelf(seed)) {
            return Optional.empty();
        }
        if (!seed.reached()) {
            return Optional.of(seed.seed() + " (" + seed.problem() + ")");
        }
        return seed.report().isEmpty()
                ? Optional.of(seed.seed() + " (it has not reported its list yet)")
                : Optional.empty();
    }

    private static String describeMissing(int all, int here, List<String> missing) {
        return "the cluster is not founded yet: "
                + here
                + " of "
                + all
                + " nodes are here, missing "
                + String.join(", ", missing);
    }

    /** Returns the remedy if none of the listed nodes is this one. */
    static String notListed(ClusterObservation observation) {
        if (observation.seedList().dnsName().isPresent()) {
            return "wait until the name also resolves to this node, at "
                    + observation.self().address();
        }
        return "this node is at "
                + observation.self().address()
                + ": add that to the list on all nodes, or set server.port and"
                + " nacos.inetutils.ip-address to the listed address";
    }
}
