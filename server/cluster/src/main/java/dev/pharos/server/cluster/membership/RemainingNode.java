package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.cluster.membership.ConsensusGroup.LogEnd;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The state of a remaining node, as the recovery of its cluster needs it.
 *
 * @param voters the voting members according to the node's log
 * @param lost the names of the voters that the node does not reach, by their ids
 * @param lostApplied the highest log index that one of those voters has reported as applied
 * @param objection the node's reason against a recovery
 */
record RemainingNode(
        NodeId id,
        LogEnd end,
        List<NodeId> voters,
        NavigableMap<NodeId, String> lost,
        long lostApplied,
        Optional<Objection> objection) {
    static final Format<RemainingNode> FORMAT = RemainingNode::fields;
    private static final Format<Phrase> PHRASE =
            Formats.TEXT.convert(Phrase::decode, Phrase::encode);

    /** A reason against a recovery, and the better way. */
    record Objection(Phrase cause, Phrase remedy) {
        FaultException refusal() {
            return FaultException.unavailable(
                    new Phrase("the cluster was not recovered, because {cause}")
                            .with("cause", cause),
                    remedy);
        }
    }

    /** Describes this node. */
    static RemainingNode of(MembershipStatus status, LogEnd end) {
        NavigableMap<NodeId, String> lost = new TreeMap<>();
        status.missing().forEach(node -> lost.put(node, status.nameOf(node)));
        long applied =
                lost.keySet().stream()
                        .flatMap(
                                node ->
                                        Optional.ofNullable(status.lastReports().get(node))
                                                .stream())
                        .flatMap(report -> report.status().stream())
                        .mapToLong(RaftStatus::applied)
                        .max()
                        .orElse(0);
        ClusterObservation observation = status.observation();
        return new RemainingNode(
                observation.self().id(),
                end,
                observation.own().voters(),
                lost,
                applied,
                objection(status));
    }

    private static Optional<Objection> objection(MembershipStatus status) {
        ClusterObservation observation = status.observation();
        List<NodeId> missing = status.missing();
        if (observation.hasLeader() || 2 * missing.size() < observation.own().voters().size()) {
            return Optional.of(
                    new Objection(
                            new Phrase("{node} reaches a leader or a majority of the members")
                                    .with("node", observation.ownAddress()),
                            new Phrase(
                                    "to remove a lost member, delete it from the node"
                                            + " list on all nodes. If writes fail, run `pharos"
                                            + " doctor`")));
        }
        for (NodeId member : missing) {
            Optional<Phrase> remedy = status.specialRemedies(List.of(member));
            // An interrupted recovery leaves a member behind, and must be repeatable without it.
            if (remedy.isPresent() && !status.isLeftBehind(member)) {
                return Optional.of(
                        new Objection(
                                new Phrase(
                                                "{node} is running, and may have writes"
                                                        + " that the other nodes lack")
                                        .with("node", status.nameOf(member)),
                                remedy.get()));
            }
        }
        return status.specialRemedies(List.of(observation.self().id()))
                .map(
                        remedy ->
                                new Objection(
                                        new Phrase(
                                                        "{node} has a new address, so"
                                                                + " the other members may have"
                                                                + " new addresses too")
                                                .with("node", observation.ownAddress()),
                                        remedy));
    }

    /**
     * Returns the remaining node with the newest log. Throws a {@code FaultException} if a survivor
     * objects, or if the remaining nodes disagree about which members are running.
     */
    static RemainingNode newest(List<RemainingNode> all) {
        List<NodeId> ids = all.stream().map(RemainingNode::id).toList();
        for (RemainingNode one : all) {
            if (one.objection.isPresent()) {
                throw one.objection.get().refusal();
            }
            if (one.voters.stream()
                    .anyMatch(voter -> ids.contains(voter) == one.lost.containsKey(voter))) {
                throw new Objection(
                                new Phrase("the remaining members do not all reach each other"),
                                new Phrase(
                                        "run `pharos doctor`, and repair the network"
                                                + " between the members that are running"))
                        .refusal();
            }
        }
        return Collections.max(
                all, Comparator.comparing(RemainingNode::end).thenComparing(RemainingNode::id));
    }

    /** Returns the voters after a recovery from this node's log. */
    List<NodeId> nextVoters() {
        return Stream.concat(Stream.of(id), voters.stream().filter(one -> !lost.containsKey(one)))
                .distinct()
                .toList();
    }

    private static RemainingNode fields(Fields<RemainingNode> io) {
        Format<LogEnd> end = log -> new LogEnd(log.int64(LogEnd::term), log.int64(LogEnd::index));
        Format<Objection> objection =
                why ->
                        new Objection(
                                why.field(Objection::cause, PHRASE),
                                why.field(Objection::remedy, PHRASE));
        return new RemainingNode(
                io.field(RemainingNode::id, NamingFields.NODE),
                io.field(RemainingNode::end, end),
                io.list(RemainingNode::voters, NamingFields.NODE),
                io.field(RemainingNode::lost, Format.map(NamingFields.NODE, Formats.TEXT)),
                io.int64(RemainingNode::lostApplied),
                io.optional(RemainingNode::objection, objection));
    }
}
