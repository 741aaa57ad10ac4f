package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.membership.MembershipChange.Membership;
import dev.pharos.server.cluster.report.ClusterFindings;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.seed.SeedList;
import dev.pharos.server.cluster.seed.SeedListReader;
import dev.pharos.server.cluster.seed.SeedListWatcher;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ListPreview;
import dev.pharos.server.spi.cluster.ListPreview.Change;
import dev.pharos.server.spi.cluster.ListPreview.Node;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.cluster.SeedNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Previews how a node list would change the members of the cluster. It uses only what this node
 * already knows, and does not connect to any address in the list. Blocks while host names are
 * resolved.
 */
record ListCheck(
        ClusterObservation observation,
        Membership membership,
        ClusterMembership.Timing timing,
        SeedListWatcher.Resolver resolver) {
    /**
     * The maximum number of entries in a previewed node list. There is a limit because each entry
     * may cost a DNS query.
     */
    private static final int ENTRIES_MAX = 100;

    /**
     * Returns a reader for the node list in {@code text}.
     *
     * @param own the reader of this node's real node list, whose settings are reused
     */
    static SeedListReader readerOf(String text, SeedListReader own) {
        int entries;
        try {
            entries = SeedNodes.parse(text, "list", 1).seeds().size();
        } catch (FaultException _) { // The returned reader will report the syntax error.
            entries = 0;
        }
        if (entries > ENTRIES_MAX) {
            throw FaultException.tooLarge(new Phrase("nodes", "节点数"), entries, ENTRIES_MAX);
        }
        return new SeedListReader(
                new SeedListWatcher.Settings(
                        new SeedListWatcher.Location.InKey("the list", text),
                        own.settings().standardPort(),
                        own.settings().size(),
                        own.settings().ownHost()),
                own.resolver());
    }

    ListPreview preview(SeedListReader reader) {
        SeedList list;
        try {
            list = reader.read();
        } catch (IOException e) {
            return new ListPreview(
                    membership.voters().stream()
                            .map(this::staying)
                            .sorted(Comparator.comparing(Node::address))
                            .toList(),
                    List.of(e.getMessage() + "; the nodes would keep their previous list"));
        }
        List<String> mistakes = new ArrayList<>();
        for (List<String> entries : list.repeated()) {
            mistakes.add(String.join(" and ", entries) + " are the same node; list it only once");
        }
        Map<NodeId, NodeAddress> staying = new TreeMap<>();
        List<NodeAddress> joining = new ArrayList<>();
        for (SeedNode seed : list.seeds().seeds()) {
            NodeAddress address = seed.address();
            Optional<NodeId> member = findMember(address);
            if (member.isEmpty()) {
                joining.add(address);
                mistake(seed).ifPresent(mistakes::add);
                continue;
            }
            changedPeerPort(seed).ifPresent(mistakes::add);
            NodeAddress twin = staying.putIfAbsent(member.get(), address);
            if (twin != null) {
                mistakes.add(twin + " and " + address + " are the same node; list it only once");
            }
        }
        List<NodeId> unlisted = new ArrayList<>(membership.voters());
        unlisted.removeAll(staying.keySet());
        List<Node> nodes = new ArrayList<>();
        List<NodeAddress> additional = new ArrayList<>();
        for (NodeAddress address : joining) {
            Optional<NodeId> replaced =
                    MembershipChange.replaced(observation, membership, list, address)
                            .filter(unlisted::contains)
                            .findFirst();
            replaced.ifPresentOrElse(unlisted::remove, () -> additional.add(address));
            nodes.add(joining(address, replaced));
        }
        for (NodeId voter : unlisted) {
            if (MembershipChange.mayReturn(list, membership, observation.reaches(voter))) {
                staying.put(voter, address(voter));
            } else {
                nodes.add(leaving(voter, list, additional.size(), unlisted.size()));
            }
        }
        staying.keySet().forEach(voter -> nodes.add(staying(voter)));
        nodes.sort(Comparator.comparing(Node::address));
        mistakes.addAll(countMistakes(staying.keySet(), joining));
        return new ListPreview(nodes, mistakes);
    }

    /**
     * Finds the member at an address, even if the list uses a different name for the member's host.
     */
    private Optional<NodeId> findMember(NodeAddress address) {
        Optional<NodeId> there = observation.findAt(address).flatMap(SeedStatus::id);
        if (there.isPresent()) {
            return there.filter(membership.voters()::contains);
        }
        return membership.voters().stream()
                .filter(voter -> addresses(voter).anyMatch(known -> isSame(known, address)))
                .findFirst();
    }

    private boolean isSame(NodeAddress one, NodeAddress other) {
        return one.equals(other)
                || (one.port() == other.port()
                        && !Collections.disjoint(
                                resolver.addresses(one.host()), resolver.addresses(other.host())));
    }

    private Stream<NodeAddress> addresses(NodeId member) {
        return MembershipChange.addresses(observation, membership, member);
    }

    private NodeAddress address(NodeId member) {
        return addresses(member).findFirst().orElseGet(() -> new NodeAddress(member.value(), 0));
    }

    /**
     * Returns why a node in the node list cannot join. Returns empty for a node that simply has not
     * been started yet.
     */
    private Optional<String> mistake(SeedNode seed) {
        if (seed.isDnsName() && resolver.addresses(seed.address().host()).isEmpty()) {
            return Optional.of("the name " + seed.address().host() + " resolves to no address");
        }
        Optional<SeedStatus> status = observation.findAt(seed.address());
        return status.flatMap(one -> MembershipChange.levelObstacle(one, membership))
                .map(finding -> finding.cause() + "; " + finding.remedy())
                .or(() -> status.flatMap(this::refusal));
    }

    private Optional<String> refusal(SeedStatus seed) {
        String problem = seed.seed().address() + " cannot join: " + seed.problem() + "; ";
        return new ClusterFindings(observation)
                .specialRemedies(List.of(seed))
                .map(remedy -> problem + remedy);
    }

    /**
     * Returns an error message if the node list would change the peer port of a running member. The
     * member would keep listening on its old port, so other nodes could no longer reach it.
     */
    private Optional<String> changedPeerPort(SeedNode seed) {
        int listed = seed.peerPort(timing.portOffset());
        return observation
                .findAt(seed.address())
                .filter(now -> now.reached() || observation.isSelf(now))
                .map(now -> now.seed().peerPort(timing.portOffset()))
                .filter(port -> port != listed)
                .map(
                        port ->
                                seed.address()
                                        + " runs with the peer port "
                                        + port
                                        + ", not "
                                        + listed)
                .map(
                        text ->
                                text
                                        + "; correct the port in the node list, or stop that node"
                                        + " before you change its port");
    }

    private Node staying(NodeId member) {
        return new Node(
                address(member), Change.STAYS, observation.reaches(member) ? "" : "not reached");
    }

    private Node joining(NodeAddress address, Optional<NodeId> replaced) {
        String when =
                observation
                        .findAt(address)
                        .filter(SeedStatus::isTried)
                        .map(
                                seed ->
                                        seed.reached()
                                                ? "once it has caught up"
                                                : "once it is reachable; current problem: "
                                                        + seed.problem())
                        .orElse("once it is running and at least one member lists it");
        String instead =
                replaced.map(old -> "in place of the former member at " + address(old) + ", ")
                        .orElse("");
        return new Node(address, Change.JOINS, instead + when);
    }

    private Node leaving(NodeId member, SeedList list, int joining, int leaving) {
        Duration delay = list.mayGrow() ? timing.dnsRemovalDelay() : timing.removalDelay();
        StringBuilder when =
                new StringBuilder(
                        delay.toSeconds() + " s after the last running member stops listing it");
        if (joining > 0) {
            when.append(
                    leaving > joining
                            ? "; each new node that has not joined yet delays the removal of one"
                                    + " old member"
                            : ", but not before a new node has become a voting member");
        }
        List<String> listing =
                membership.voters().stream()
                        .filter(voter -> lists(voter, member))
                        .map(voter -> address(voter).toString())
                        .sorted()
                        .toList();
        if (!listing.isEmpty()) {
            when.append("; currently listed by ").append(String.join(", ", listing));
        }
        return new Node(address(member), Change.LEAVES, when.toString());
    }

    private boolean lists(NodeId voter, NodeId member) {
        Optional<NodeReport> report =
                voter.equals(observation.self().id())
                        ? Optional.of(observation.own())
                        : observation.findNode(voter).flatMap(SeedStatus::report);
        return report.filter(
                        one -> addresses(member).anyMatch(at -> one.seeds().find(at).isPresent()))
                .isPresent();
    }

    private List<String> countMistakes(Set<NodeId> staying, List<NodeAddress> joining) {
        List<String> mistakes = new ArrayList<>();
        int members = staying.size() + joining.size();
        long running = staying.stream().filter(observation::reaches).count() + joining.size();
        if (staying.isEmpty()) {
            mistakes.add("the list names none of the members; it may belong to another cluster");
        }
        if (running <= members / 2) {
            String count = "only %d of the %d members would be running".formatted(running, members);
            mistakes.add(count + ", which is not a majority; start the stopped members first");
        }
        if (members % 2 == 0) {
            mistakes.add(
                    "a cluster of "
                            + members
                            + " members survives no more failures than a cluster of "
                            + (members - 1)
                            + "; list an odd number of nodes");
        }
        if (!observation.hasLeader()) {
            mistakes.add(
                    "the cluster has no leader, so members cannot be added or removed; run pharos"
                            + " status to see why");
        }
        return mistakes;
    }
}
