package dev.pharos.server.cluster.report;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.seed.SeedList;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerProblem;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.cluster.SeedNodes;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.finding.Impact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Derives warnings for the operator from what this node observes about the nodes in the node list.
 * This class also supplies the remedies in messages that explain why a cluster is not founded or
 * has no leader.
 */
public record ClusterFindings(ClusterObservation observation) {
    /** The value of a warning's {@code place} when the warning is about the whole cluster. */
    public static final Phrase CLUSTER = new Phrase("cluster");

    private static final Duration CLOCK_OFF = Duration.ofSeconds(45);
    private static final Phrase THIS_NODE = new Phrase("this node");

    /**
     * Puts spaces around a node address in Chinese text, as Chinese typography requires for Latin
     * characters. The message of {@code FindingKind.FOLDER_COPIED} cannot contain these spaces
     * itself, because its placeholder may also hold Chinese words.
     */
    private static final Phrase SPACED = new Phrase("{node}");

    /**
     * Returns all warnings for the operator. {@code nowMillis} is the time of this node's wall
     * clock.
     */
    public List<Finding> all(long nowMillis) {
        List<Finding> all = new ArrayList<>();
        for (SeedStatus seed : observation.seeds()) {
            connection(seed).ifPresent(all::add);
            differentList(seed).ifPresent(all::add);
            trouble(seed).ifPresent(all::add);
        }
        if (observation.own().trouble().isDrain()) {
            all.add(FindingKind.NODE_DRAINING.at(observation.ownAddress()));
        }
        duplicate(observation.listedSeeds()).ifPresent(all::add);
        observation.seedList().repetition().ifPresent(all::add);
        if (observation.isUnlisted()) {
            all.add(notListed());
        }
        int members = observation.own().voters().size();
        if (members == 2 && members == observation.listedSeeds().size()) {
            all.add(FindingKind.EVEN_MEMBERS.at(CLUSTER));
        }
        all.addAll(clocks(nowMillis));
        return all;
    }

    /**
     * Returns a warning that says why a node in the node list is unreachable or hard to reach. The
     * result is empty if the connection is good, or if no connection has been attempted yet.
     */
    private Optional<Finding> connection(SeedStatus seed) {
        return seed.signOfLife().map(seen -> sighted(seed, seen)).or(() -> problem(seed));
    }

    private Finding sighted(SeedStatus seed, SignOfLife signOfLife) {
        NodeAddress place = seed.seed().address();
        return switch (signOfLife) {
            case SignOfLife.Standalone _ -> FindingKind.NODE_STANDALONE.at(place);
            case SignOfLife.Running(int port) ->
                    FindingKind.PEER_PORT_CLOSED
                            .at(place)
                            .with("port", port)
                            .with("reason", seed.problem().phrase());
            case SignOfLife.OneWay _ ->
                    FindingKind.NOT_CALLED_BACK
                            .at(observation.ownAddress())
                            .with("port", observation.self().peerPort())
                            .with("nodes", Phrase.list(oneWayNodes()));
            case SignOfLife.Moved(NodeAddress now) ->
                    (isNamed() ? FindingKind.NAME_HAS_OLD_ADDRESS : FindingKind.NODE_MOVED)
                            .at(place)
                            .with("address", now);
        };
    }

    private List<NodeAddress> oneWayNodes() {
        return observation.seeds().stream()
                .filter(
                        seed ->
                                seed.signOfLife()
                                        .filter(SignOfLife.OneWay.class::isInstance)
                                        .isPresent())
                .map(seed -> seed.seed().address())
                .toList();
    }

    private Optional<Finding> problem(SeedStatus seed) {
        SeedNode place = seed.seed();
        Phrase reason = seed.problem().phrase();
        return Optional.ofNullable(
                switch (seed.problem().kind()) {
                    case NONE, UNTRIED -> null;
                    case SLOW -> FindingKind.NETWORK_SLOW.at(bothEnds(seed));
                    case REFUSED -> FindingKind.ENTRY_REFUSED.at(place);
                    case SILENT -> FindingKind.ENTRY_SILENT.at(place);
                    case UNRESOLVED -> FindingKind.ENTRY_UNRESOLVED.at(place);
                    case NOT_A_NODE ->
                            FindingKind.ENTRY_NOT_A_NODE.at(place).with("reason", reason);
                    case WRONG_SECRET -> FindingKind.WRONG_SECRET.at(place).with("reason", reason);
                    case OTHER_VERSION ->
                            FindingKind.VERSION_CANNOT_JOIN.at(place).with("reason", reason);
                    case NOT_LISTED ->
                            FindingKind.NOT_LISTED_THERE.at(place).with("reason", reason);
                    case OTHER_CLUSTER -> otherCluster(seed);
                    case COPIED -> copy(seed);
                    case FAILED -> FindingKind.ENTRY_FAILED.at(place).with("reason", reason);
                });
    }

    /** Sorts the two addresses, so that both nodes report the same finding. */
    private Phrase bothEnds(SeedStatus seed) {
        return Phrase.list(
                Stream.of(observation.ownAddress(), seed.seed().address()).sorted().toList());
    }

    /**
     * Returns the remedies for nodes that are running but unreachable, for example because of a
     * wrong secret. The result is empty if the nodes are simply down or cut off from the network.
     */
    public Optional<Phrase> specialRemedies(List<SeedStatus> missing) {
        List<Phrase> remedies =
                missing.stream()
                        .filter(ClusterFindings::needsSpecialRemedy)
                        .flatMap(seed -> connection(seed).stream())
                        .map(Finding::remedyText)
                        .distinct()
                        .toList();
        return remedies.isEmpty() ? Optional.empty() : Optional.of(Phrase.clauses(remedies));
    }

    /**
     * Returns a warning that the node list mixes nodes of two clusters. The warning blames the
     * cluster that a recovery has replaced, or else the cluster that has fewer nodes in the list.
     */
    private Finding otherCluster(SeedStatus seed) {
        String ours = observation.own().cluster().orElse("");
        String theirs = seed.cluster().orElse("");
        if (ClusterLineage.replaces(ours, theirs)) {
            return replaced(seed.seed().address(), ours);
        }
        if (ClusterLineage.replaces(theirs, ours)) {
            return replaced(observation.ownAddress(), theirs);
        }
        List<Object> withUs = new ArrayList<>(List.of(observation.ownAddress()));
        List<Object> withThem = new ArrayList<>();
        for (SeedStatus one : observation.seeds()) {
            if (one.problem().kind() == PeerProblem.Kind.OTHER_CLUSTER
                    && one.cluster().equals(seed.cluster())) {
                withThem.add(one.seed().address());
            } else if (one.reached()) {
                withUs.add(one.seed().address());
            }
        }
        return withThem.size() > withUs.size()
                ? FindingKind.OTHER_CLUSTER
                        .at(observation.ownAddress())
                        .with("odd", ours)
                        .with("others", Phrase.list(withThem))
                        .with("usual", theirs)
                : FindingKind.OTHER_CLUSTER
                        .at(seed.seed().address())
                        .with("odd", theirs)
                        .with("others", Phrase.list(withUs))
                        .with("usual", ours);
    }

    /** Returns the finding about a member without which its cluster was recovered. */
    public static Finding replaced(NodeAddress member, String recovered) {
        return FindingKind.LEFT_BEHIND.at(member).with("cluster", recovered);
    }

    /**
     * Returns a warning that another process uses this node's id, usually because the data folder
     * was copied. {@code seed} is either that process, or a node that is connected to it.
     */
    public Finding copy(SeedStatus seed) {
        NodeId id = observation.self().id();
        if (seed.isOf(id)) {
            return folderCopied(seed.seed(), id, THIS_NODE);
        }
        Phrase other = new Phrase("another node that is connected to {node}");
        return folderCopied(observation.ownAddress(), id, other.with("node", seed.seed()));
    }

    private static Finding folderCopied(Object place, NodeId id, Phrase other) {
        return FindingKind.FOLDER_COPIED.at(place).with("id", id).with("other", other);
    }

    /** Returns a warning if two entries of the node list lead to the same node id. */
    public Optional<Finding> duplicate(List<SeedStatus> seeds) {
        Map<NodeId, SeedStatus> first = new HashMap<>();
        for (SeedStatus seed : seeds) {
            if (!seed.reached() && !observation.isSelf(seed)) {
                continue;
            }
            Handshake handshake = seed.handshake().orElseThrow();
            SeedStatus other = first.putIfAbsent(handshake.id(), seed);
            if (other == null) {
                continue;
            }
            if (handshake.isSameRun(other.handshake().orElseThrow())) {
                List<SeedNode> entries = List.of(other.seed(), seed.seed());
                return Optional.of(SeedList.listedTwice(observation.seedList().source(), entries));
            }
            Phrase original = SPACED.with("node", other.seed());
            return Optional.of(folderCopied(seed.seed(), handshake.id(), original));
        }
        return Optional.empty();
    }

    public Optional<Finding> differentList(SeedStatus seed) {
        SeedNodes own = observation.own().seeds();
        FindingKind kind = isNamed() ? FindingKind.ADDRESSES_DIFFER : FindingKind.LISTS_DIFFER;
        return seed.report()
                .filter(theirs -> !theirs.seeds().equals(own))
                .map(
                        theirs ->
                                kind.at(seed.seed())
                                        .with("own", own)
                                        .with("other", theirs.seeds())
                                        .with("source", theirs.source()));
    }

    public Finding notListed() {
        FindingKind kind = isNamed() ? FindingKind.NAME_LACKS_NODE : FindingKind.NODE_NOT_LISTED;
        return kind.at(observation.seedList().source())
                .with("address", observation.self().address());
    }

    /** Returns a finding if the DNS name of the node list resolves to too few addresses. */
    public Optional<Finding> incompleteList() {
        return observation
                .seedList()
                .whyTooFewNodes()
                .map(reason -> FindingKind.LIST_INCOMPLETE.at(CLUSTER).with("reason", reason));
    }

    private boolean isNamed() {
        return observation.seedList().dnsName().isPresent();
    }

    /**
     * Returns a warning if the node reports a problem or is drained. No warning is returned while
     * the cluster has no leader. All nodes report a problem then, and a separate warning explains
     * the cause. A node that uses the wrong store or names its own outage gets no warning either,
     * because other findings say more.
     */
    private Optional<Finding> trouble(SeedStatus seed) {
        NodeAddress node = seed.seed().address();
        NodeTrouble trouble = seed.report().map(NodeReport::trouble).orElse(NodeTrouble.NONE);
        boolean isExplained = seed.hasRefusedStore() || namesOwnOutage(seed);
        if (trouble.equals(NodeTrouble.NONE) || isExplained || !observation.hasLeader()) {
            return Optional.empty();
        }
        return Optional.of(
                trouble.isDrain()
                        ? FindingKind.NODE_DRAINING.at(node)
                        : FindingKind.NODE_IN_TROUBLE.at(node).with("trouble", trouble.text()));
    }

    private static boolean namesOwnOutage(SeedStatus seed) {
        return seed.findings().orElse(List.of()).stream()
                .map(Finding::kind)
                .anyMatch(kind -> kind.impact() == Impact.NO_WRITES);
    }

    /**
     * Returns a warning for each node whose clock differs from this node's clock. If all other
     * nodes differ, and there are at least two, a single warning blames this node's clock instead.
     */
    private List<Finding> clocks(long nowMillis) {
        Map<NodeAddress, Long> minutesOff = new TreeMap<>();
        int compared = 0;
        for (SeedStatus seed : observation.seeds()) {
            Optional<Long> sent = seed.report().flatMap(NodeReport::sentAtMillis);
            if (sent.isPresent()) {
                compared++;
                Duration off = Duration.ofMillis(sent.get() - nowMillis).abs();
                if (off.compareTo(CLOCK_OFF) >= 0) {
                    minutesOff.put(seed.seed().address(), off.plusSeconds(30).toMinutes());
                }
            }
        }
        NodeAddress own = observation.ownAddress();
        if (compared > 1 && minutesOff.size() == compared) {
            Phrase others = Phrase.list(List.copyOf(minutesOff.keySet()));
            return List.of(clockOff(own, others, Collections.min(minutesOff.values())));
        }
        return minutesOff.entrySet().stream()
                .map(one -> clockOff(one.getKey(), own, one.getValue()))
                .toList();
    }

    private static Finding clockOff(NodeAddress node, Object others, long minutes) {
        return FindingKind.CLOCK_OFF.at(node).with("others", others).with("minutes", minutes);
    }

    private static boolean needsSpecialRemedy(SeedStatus seed) {
        return seed.signOfLife().isPresent()
                || switch (seed.problem().kind()) {
                    case NONE, UNTRIED, SLOW, REFUSED, SILENT, FAILED, UNRESOLVED -> false;
                    case NOT_A_NODE,
                            WRONG_SECRET,
                            OTHER_VERSION,
                            OTHER_CLUSTER,
                            COPIED,
                            NOT_LISTED ->
                            true;
                };
    }
}
