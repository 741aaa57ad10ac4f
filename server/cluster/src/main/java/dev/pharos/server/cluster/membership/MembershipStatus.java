package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.membership.ClusterStateFile.Stage;
import dev.pharos.server.cluster.report.ClusterFindings;
import dev.pharos.server.cluster.report.ClusterLineage;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.transport.PeerProblem;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What this node knows about the cluster at one moment. It explains why there is no leader: which
 * nodes are missing, and for how long and why they have been unreachable.
 *
 * @param lastReports the latest report of each node, including expired reports
 * @param nowMillis the current time, on the same clock as the times in {@code observation}
 */
public record MembershipStatus(
        ClusterObservation observation,
        Map<NodeId, NodeReport> lastReports,
        ClusterFormation formation,
        ClusterStateFile.Content content,
        int portOffset,
        long nowMillis) {

    private static final Phrase PLACE = ClusterFindings.CLUSTER;
    private static final Phrase SEEN_BY = new Phrase("as node {node} sees it, {cause}");
    private static final Phrase COUNT =
            new Phrase("{here} of {all} members are reachable, and a majority needs {needed}");
    private static final Phrase DETAILED = new Phrase("{text}: {details}");
    private static final Phrase ELECTION = new Phrase("an election is in progress");

    /**
     * The reason why there is no leader.
     *
     * @param finding the reason, as a warning for the operator
     */
    record Explanation(Finding finding) {
        /**
         * Returns why there is no leader, prefixed with the address of the answering node. Without
         * the address, a caller behind a proxy would not know which node has answered.
         */
        Phrase causeAt(NodeAddress node) {
            // The error already says that a write was refused, so the first line would only repeat
            // that.
            Phrase details = finding.problem().details();
            return SEEN_BY.with("node", node)
                    .with("cause", details.isEmpty() ? finding.causeText() : details);
        }

        /**
         * Returns the first line of the remedy. The steps of a disaster recovery are not for
         * clients.
         */
        Phrase advice() {
            return finding.fix().headline();
        }
    }

    Fault noLeader() {
        Explanation reason = explainNoLeader();
        Phrase cause = reason.causeAt(observation.ownAddress());
        return new Fault.NoLeader(cause, reason.advice());
    }

    Explanation explainNoLeader() {
        boolean isNone = content.stage() == Stage.NONE;
        boolean isVoter = observation.own().voters().contains(observation.self().id());
        return switch (formation) {
            case ClusterFormation.Refuse no -> new Explanation(no.finding());
            case ClusterFormation.Waiting waiting when isNone -> new Explanation(waiting.finding());
            case ClusterFormation.AwaitStability waiting when isNone ->
                    new Explanation(waiting.finding());
            case ClusterFormation.Found _ when isNone ->
                    soon(new Phrase("this node is founding the cluster"));
            case ClusterFormation.Join(String id) when isNone ->
                    soon(new Phrase("this node is joining the cluster {id}").with("id", id));
            case ClusterFormation.Blocked _, ClusterFormation.Found _, ClusterFormation.Join _ ->
                    isVoter ? ofMember() : ofNonVoter();
        };
    }

    private static Explanation soon(Phrase step) {
        return new Explanation(FindingKind.LEADER_EXPECTED.at(PLACE).with("step", step));
    }

    /**
     * Explains why there is no leader, for a node that is not a voter. A voter that is starting
     * also gets this explanation, because it does not know the voters until it has opened its Raft
     * log.
     */
    private Explanation ofNonVoter() {
        boolean isStarting =
                content.stage() == Stage.MEMBER && observation.own().voters().isEmpty();
        return isStarting ? soon(new Phrase("this node is starting")) : new Explanation(notAdded());
    }

    private Finding notAdded() {
        String cluster = content.cluster().orElse("");
        List<SeedStatus> members =
                observation.seeds().stream().filter(SeedStatus::isVoter).toList();
        boolean isLed =
                members.stream()
                        .flatMap(seed -> seed.report().flatMap(NodeReport::status).stream())
                        .anyMatch(now -> now.leader().isPresent() || now.role() == RaftRole.LEADER);
        return members.isEmpty() || isLed
                ? FindingKind.NOT_ADDED
                        .at(PLACE)
                        .with("cluster", detailed(Phrase.of(cluster), leaders()))
                        .with("address", observation.ownAddress())
                : FindingKind.NOBODY_ADDS
                        .at(PLACE)
                        .with("cluster", cluster)
                        .with("member", members.getFirst().seed().address());
    }

    private Explanation ofMember() {
        List<NodeId> voters = observation.own().voters();
        List<NodeId> missing = missing();
        int here = voters.size() - missing.size();
        int needed = voters.size() / 2 + 1;
        Phrase count = COUNT.with("here", here).with("all", voters.size()).with("needed", needed);
        if (here < needed) {
            long away = missing.stream().filter(node -> !isEmptied(node)).count();
            return new Explanation(
                    here + away < needed && specialRemedies(missing).isEmpty()
                            ? FindingKind.MAJORITY_WIPED
                                    .at(PLACE)
                                    .with("missing", describe(missing))
                                    .with("count", count)
                            : noMajority(missing, count));
        }
        List<NodeId> unreachedLeaders = leaders();
        if (!unreachedLeaders.isEmpty()) {
            return new Explanation(
                    FindingKind.LEADER_UNREACHED
                            .at(PLACE)
                            .with("leader", describe(unreachedLeaders))
                            .with("count", count));
        }
        List<NodeAddress> starting =
                observation.seeds().stream()
                        .filter(seed -> seed.reached() && voters.stream().anyMatch(seed::isOf))
                        .filter(seed -> seed.report().flatMap(NodeReport::status).isEmpty())
                        .map(seed -> seed.seed().address())
                        .toList();
        Phrase step =
                here - starting.size() < needed
                        ? new Phrase("this node is waiting for {nodes} to start or respond")
                                .with("nodes", Phrase.list(starting))
                        : ELECTION;
        return soon(Phrase.clauses(List.of(detailed(step, missing), count)));
    }

    /** Returns the voters that this node does not reach. */
    List<NodeId> missing() {
        return observation.own().voters().stream()
                .filter(voter -> !observation.reaches(voter))
                .toList();
    }

    /** Returns whether a member still has the id that this cluster had before a recovery. */
    boolean isLeftBehind(NodeId member) {
        String ours = content.cluster().orElse("");
        return observation
                .findNode(member)
                .flatMap(SeedStatus::clusterOfData)
                .filter(theirs -> ClusterLineage.replaces(ours, theirs))
                .isPresent();
    }

    /**
     * Returns whether a missing member has shown that it no longer serves: its machine refuses
     * connections, a new node has its address, or an earlier recovery has excluded it.
     */
    boolean hasStopped(NodeId member) {
        return isEmptied(member)
                || isLeftBehind(member)
                || findStatus(member)
                        .filter(seed -> seed.problem().kind() == PeerProblem.Kind.REFUSED)
                        .filter(seed -> !seed.isRunning())
                        .isPresent();
    }

    /** Returns the remedies for the given members that are running but unreachable. */
    Optional<Phrase> specialRemedies(List<NodeId> members) {
        return new ClusterFindings(observation)
                .specialRemedies(
                        members.stream().flatMap(node -> findStatus(node).stream()).toList());
    }

    /** Returns the address at which a node is listed, or else the node's id. */
    String nameOf(NodeId node) {
        return observation
                .findNode(node)
                .map(seed -> seed.seed().address())
                .or(() -> Optional.ofNullable(content.known().get(node)))
                .or(
                        () ->
                                Optional.of(observation.ownAddress())
                                        .filter(_ -> node.equals(observation.self().id())))
                .map(NodeAddress::toString)
                .orElse(node.value());
    }

    private Finding noMajority(List<NodeId> missing, Phrase count) {
        Optional<Phrase> remedies = specialRemedies(missing);
        if (remedies.isPresent()) {
            return FindingKind.MAJORITY_BLOCKED
                    .at(PLACE)
                    .with("missing", describe(missing))
                    .with("count", count)
                    .with("remedies", remedies.get());
        }
        NodeReport own = observation.own();
        return FindingKind.NO_MAJORITY
                .at(PLACE)
                .with("down", missing.size())
                .with("all", own.voters().size())
                .with("data", dataInLog(own))
                .with("missing", describe(missing))
                .with("count", count);
    }

    /** Names the data that needs a quorum. Configurations in a database need none. */
    private static Phrase dataInLog(NodeReport own) {
        return own.details().filter(details -> !details.store().mark().isFolder()).isPresent()
                ? new Phrase("namespaces, persistent instances, settings of services and accounts")
                : new Phrase(
                        "configurations, namespaces, persistent instances, settings of services"
                                + " and accounts");
    }

    /**
     * Returns the leaders that this node cannot reach, although other nodes report following them.
     */
    private List<NodeId> leaders() {
        return observation.seeds().stream()
                .flatMap(seed -> seed.report().stream())
                .flatMap(report -> report.status().stream())
                .filter(status -> status.role() != RaftRole.LEADER)
                .map(RaftStatus::leader)
                .flatMap(Optional::stream)
                .distinct()
                .filter(leader -> !observation.reaches(leader))
                .toList();
    }

    /** Appends a description of each of the nodes to the text. */
    private Phrase detailed(Phrase text, List<NodeId> nodes) {
        return nodes.isEmpty()
                ? text
                : DETAILED.with("text", text).with("details", describe(nodes));
    }

    private Phrase describe(List<NodeId> nodes) {
        return Phrase.list(nodes.stream().map(node -> describe(node)).toList());
    }

    /**
     * Returns whether a new node now runs at the member's address, which happens when a member
     * restarts with an empty data folder.
     */
    private boolean isEmptied(NodeId node) {
        return findStatus(node)
                .filter(s -> s.reached() && observation.own().voters().stream().noneMatch(s::isOf))
                .isPresent();
    }

    private Optional<SeedStatus> findStatus(NodeId node) {
        NodeAddress known = content.known().get(node);
        return observation
                .findNode(node)
                .or(() -> Optional.ofNullable(known).flatMap(observation::findAt))
                // Another member may have got the address.
                .filter(
                        seed ->
                                seed.isOf(node)
                                        || observation.own().voters().stream()
                                                .noneMatch(seed::isOf));
    }

    private Phrase describe(NodeId node) {
        Optional<SeedStatus> found = findStatus(node);
        if (found.isEmpty()) {
            NodeAddress known = content.known().get(node);
            Phrase unknown = new Phrase("a member at an unknown address");
            return new Phrase("{node} is unreachable")
                    .with("node", known != null ? known : unknown);
        }
        SeedStatus seed = found.get();
        return isEmptied(node)
                ? new Phrase("{node} has restarted with an empty data folder")
                        .with("node", seed.seed())
                : new Phrase("{node} has been unreachable for {time} s ({reason})")
                        .with("node", seed.seed())
                        .with("time", (nowMillis - seed.sinceMillis()) / 1000)
                        .with("reason", seed.reason());
    }
}
