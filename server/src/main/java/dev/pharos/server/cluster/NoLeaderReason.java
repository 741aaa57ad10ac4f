package dev.pharos.server.cluster;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.ClusterMembership.MembershipStatus;
import dev.pharos.server.cluster.ClusterStateFile.Stage;
import dev.pharos.server.spi.ClusterView.RaftStatus;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.RaftRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reason why there is no leader for durable writes: which nodes are missing, where, since when, and
 * why.
 *
 * @param holdMillis how long to hold a write because a leader is expected soon; 0 if none is. Unit:
 *     milliseconds
 */
public record NoLeaderReason(Fault fault, long holdMillis) {
    /** Time within which an election ends, unless the voters cannot reach each other. */
    public static final long ELECTION_MILLIS = 700;

    /** A node that is added must first copy all data; clients wait for 3 s. */
    static final long ADDING_MILLIS = 2_500;

    private static final String SOON = "try again in a moment";

    /** Reason on a standalone node. */
    public static final NoLeaderReason STANDALONE =
            determine(0, "this standalone node is not the leader of its own log now", SOON);

    private static final String UNKNOWN_ADDRESS = "a member at an unknown address";

    static NoLeaderReason determine(MembershipStatus membership) {
        boolean isNone = membership.content().stage() == Stage.NONE;
        return switch (membership.formation()) {
            case ClusterFormation.Refuse no -> new NoLeaderReason(no.fault(), 0);
            case ClusterFormation.Waiting waiting when isNone ->
                    determine(
                            waiting.isBrief() ? ADDING_MILLIS : 0,
                            waiting.cause(),
                            waiting.remedy());
            case ClusterFormation.AwaitStability awaitStability when isNone ->
                    determine(0, awaitStability.cause(), "wait for that");
            case ClusterFormation.Found _ when isNone ->
                    determine(ADDING_MILLIS, "this node founds the cluster", SOON);
            case ClusterFormation.Join join when isNone ->
                    determine(ADDING_MILLIS, "this node joins the cluster " + join.cluster(), SOON);
            case ClusterFormation.Waiting _,
                    ClusterFormation.AwaitStability _,
                    ClusterFormation.Found _,
                    ClusterFormation.Join _ ->
                    ofMember(membership);
        };
    }

    private static NoLeaderReason determine(long holdMillis, String cause, String remedy) {
        return new NoLeaderReason(new Fault.NoLeader(cause, remedy), holdMillis);
    }

    private static NoLeaderReason ofMember(MembershipStatus membership) {
        List<NodeId> voters = membership.observation().own().voters();
        if (!voters.contains(membership.observation().self().id())) {
            return determine(
                    untilAdded(membership),
                    "this node waits to be added to the cluster "
                            + membership.content().cluster().orElse("")
                            + describe(membership, leaders(membership)),
                    "if no member lists it, add "
                            + own(membership)
                            + " to the list of one; else try again in a moment");
        }
        List<NodeId> missing =
                voters.stream().filter(voter -> !membership.observation().reaches(voter)).toList();
        int here = voters.size() - missing.size();
        int needed = voters.size() / 2 + 1;
        long away = missing.stream().filter(node -> !isEmptied(membership, node)).count();
        String count = here + " of " + voters.size() + " reached, " + needed + " needed";
        List<NodeId> unreachedLeaders = leaders(membership);
        if (here >= needed && !unreachedLeaders.isEmpty()) {
            return determine(
                    ELECTION_MILLIS,
                    "this node cannot reach the leader that others follow"
                            + describe(membership, unreachedLeaders)
                            + "; "
                            + count,
                    "ask another node, or try again in a moment; if it persists, repair the network"
                            + " between the two");
        }
        return here >= needed
                ? determine(
                        ELECTION_MILLIS,
                        "an election is in progress" + describe(membership, missing) + "; " + count,
                        SOON)
                : determine(
                        0,
                        describe(membership, missing).substring(2) + "; " + count,
                        here + away >= needed
                                ? "start the missing nodes, or repair the network between them"
                                : "restore the data folders of these nodes, and restart them");
    }

    /**
     * Returns how long to hold writes on a node that is not a member yet. Without a reachable
     * leader no node can add it; if no member lists it, it may never be added.
     */
    private static long untilAdded(MembershipStatus membership) {
        List<NodeReport> members =
                membership.observation().seeds().stream()
                        .filter(SeedStatus::reached)
                        .filter(seed -> seed.cluster().equals(membership.content().cluster()))
                        .flatMap(seed -> seed.report().stream())
                        .toList();
        boolean isLed =
                members.stream()
                        .flatMap(report -> report.status().stream())
                        .anyMatch(status -> status.role() == RaftRole.LEADER);
        NodeAddress own = own(membership);
        boolean isListed = members.stream().anyMatch(one -> one.seeds().find(own).isPresent());
        if (!isLed) {
            return 0;
        }
        return isListed ? ADDING_MILLIS : ELECTION_MILLIS;
    }

    private static NodeAddress own(MembershipStatus membership) {
        return membership
                .observation()
                .ownEntry()
                .orElse(membership.observation().self().address());
    }

    /** Returns the leaders that other nodes report and that this node cannot reach. */
    private static List<NodeId> leaders(MembershipStatus membership) {
        return membership.observation().seeds().stream()
                .flatMap(seed -> seed.report().stream())
                .flatMap(report -> report.status().stream())
                .filter(status -> status.role() != RaftRole.LEADER)
                .map(RaftStatus::leader)
                .flatMap(Optional::stream)
                .distinct()
                .filter(leader -> !membership.observation().reaches(leader))
                .toList();
    }

    /** Lists the nodes after a separator; empty if there are none. */
    private static String describe(MembershipStatus membership, List<NodeId> nodes) {
        List<String> reasons = new ArrayList<>();
        for (NodeId node : nodes) {
            reasons.add(describe(membership, node));
        }
        return reasons.isEmpty() ? "" : ": " + String.join(", ", reasons);
    }

    /**
     * Returns whether another node now runs at the member's address, which happens when a member
     * restarts with an empty data folder.
     */
    private static boolean isEmptied(MembershipStatus membership, NodeId node) {
        return findStatus(membership, node).filter(s -> s.reached() && !s.isOf(node)).isPresent();
    }

    private static Optional<SeedStatus> findStatus(MembershipStatus membership, NodeId node) {
        NodeAddress known = membership.content().known().get(node);
        return membership
                .observation()
                .findNode(node)
                .or(
                        () ->
                                membership.observation().seeds().stream()
                                        .filter(s -> s.seed().address().equals(known))
                                        .findFirst());
    }

    private static String describe(MembershipStatus membership, NodeId node) {
        NodeAddress known = membership.content().known().get(node);
        Optional<SeedStatus> seed = findStatus(membership, node);
        if (isEmptied(membership, node)) {
            return seed.orElseThrow().seed() + " has restarted with an empty data folder";
        }
        String where = seed.map(s -> s.seed().toString()).orElse(UNKNOWN_ADDRESS);
        if (known != null && seed.isEmpty()) {
            where = known.toString();
        }
        String reason =
                seed.map(
                                s ->
                                        " for "
                                                + (membership.nowMillis() - s.sinceMillis()) / 1000
                                                + " s ("
                                                + s.problem()
                                                + ")")
                        .orElse("");
        return where + " not reached" + reason;
    }
}
