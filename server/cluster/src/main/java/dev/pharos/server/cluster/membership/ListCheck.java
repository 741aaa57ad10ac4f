package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.report.ClusterFindings;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.seed.SeedList;
import dev.pharos.server.cluster.seed.SeedListReader;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ListPreview;
import dev.pharos.server.spi.cluster.ListPreview.Change;
import dev.pharos.server.spi.cluster.ListPreview.Node;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.cluster.SeedNodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Previews how a node list would change the members of the cluster. It uses only what this node
 * already knows, and does not connect to any address in the list. Blocks while host names are
 * resolved.
 */
record ListCheck(
        ClusterObservation observation,
        Membership membership,
        ClusterMembership.Timing timing,
        SeedListReader.Resolver resolver) {
    /**
     * The maximum number of entries in a previewed node list. There is a limit because each entry
     * may cost a DNS query.
     */
    private static final int ENTRIES_MAX = 100;

    private static final Phrase AND = new Phrase(" and ");
    private static final Phrase SAME_NODE =
            new Phrase("{entries} are the same node; list it only once");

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
        FaultException.requireAtMost(new Phrase("nodes"), entries, ENTRIES_MAX);
        return own.at(new SeedListReader.InKey(new Phrase("the list"), text));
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
                    List.of(
                            new Phrase("{reason}; the nodes would keep their previous list")
                                    .with("reason", Phrase.messageOf(e))),
                    List.of());
        }
        List<Phrase> mistakes = new ArrayList<>();
        for (List<String> entries : list.repeated()) {
            mistakes.add(SAME_NODE.with("entries", Phrase.join(entries, AND)));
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
                mistakes.add(SAME_NODE.with("entries", Phrase.join(List.of(twin, address), AND)));
            }
        }
        List<NodeId> unlisted = new ArrayList<>(membership.voters());
        unlisted.removeAll(staying.keySet());
        List<Node> nodes = new ArrayList<>();
        List<NodeAddress> additional = new ArrayList<>();
        for (NodeAddress address : joining) {
            Optional<NodeId> replaced =
                    membership.replaced(list, address).filter(unlisted::contains).findFirst();
            replaced.ifPresentOrElse(unlisted::remove, () -> additional.add(address));
            nodes.add(joining(address, replaced));
        }
        for (NodeId voter : unlisted) {
            if (membership.mayReturn(list, observation.reaches(voter))) {
                staying.put(voter, address(voter));
            } else {
                nodes.add(leaving(voter, list, additional.size(), unlisted.size()));
            }
        }
        staying.keySet().forEach(voter -> nodes.add(staying(voter)));
        nodes.sort(Comparator.comparing(Node::address));
        mistakes.addAll(countMistakes(staying.keySet(), joining));
        return new ListPreview(nodes, mistakes, tradeOffs(staying.size() + joining.size()));
    }

    /**
     * Finds the member at an address, even if the list uses a different name for the member's host.
     */
    private Optional<NodeId> findMember(NodeAddress address) {
        Optional<NodeId> there = observation.findAt(address).flatMap(SeedStatus::id);
        if (there.isPresent()) {
            return there.filter(membership.voters()::contains);
        }
        for (NodeId voter : membership.voters()) {
            if (membership.addresses(voter).anyMatch(known -> isSame(known, address))) {
                return Optional.of(voter);
            }
        }
        return Optional.empty();
    }

    private boolean isSame(NodeAddress one, NodeAddress other) {
        return one.equals(other)
                || (one.port() == other.port()
                        && !Collections.disjoint(
                                resolver.addresses(one.host()), resolver.addresses(other.host())));
    }

    private NodeAddress address(NodeId member) {
        return membership
                .addresses(member)
                .findFirst()
                .orElseGet(() -> new NodeAddress(member.value(), 0));
    }

    /**
     * Returns why a node in the node list cannot join. Returns empty for a node that simply has not
     * been started yet.
     */
    private Optional<Phrase> mistake(SeedNode seed) {
        if (seed.isDnsName() && resolver.addresses(seed.address().host()).isEmpty()) {
            return Optional.of(
                    new Phrase("the name {name} resolves to no address")
                            .with("name", seed.address().host()));
        }
        Optional<SeedStatus> status = observation.findAt(seed.address());
        return status.flatMap(membership::levelObstacle)
                .map(finding -> Phrase.clauses(List.of(finding.causeText(), finding.remedyText())))
                .or(() -> status.flatMap(this::refusal));
    }

    private Optional<Phrase> refusal(SeedStatus seed) {
        Phrase problem = new Phrase("{node} cannot join: {problem}; {remedy}");
        return new ClusterFindings(observation)
                .specialRemedies(List.of(seed))
                .map(
                        remedy ->
                                problem.with("node", seed.seed().address())
                                        .with("problem", seed.problem().phrase())
                                        .with("remedy", remedy));
    }

    /**
     * Returns an error message if the node list would change the peer port of a running member. The
     * member would keep listening on its old port, so other nodes could no longer reach it.
     */
    private Optional<Phrase> changedPeerPort(SeedNode seed) {
        int listed = seed.peerPort(timing.portOffset());
        Phrase mistake =
                new Phrase(
                        "{node} runs with the peer port {port}, not {listed}; correct the port in"
                                + " the node list, or stop that node before you change its port");
        NodeAddress node = seed.address();
        return observation
                .findAt(node)
                .filter(now -> now.reached() || observation.isSelf(now))
                .map(now -> now.seed().peerPort(timing.portOffset()))
                .filter(port -> port != listed)
                .map(port -> mistake.with("node", node).with("port", port).with("listed", listed));
    }

    private Node staying(NodeId member) {
        return new Node(
                address(member),
                Change.STAYS,
                observation.reaches(member) ? Phrase.EMPTY : new Phrase("not reached"));
    }

    private Node joining(NodeAddress address, Optional<NodeId> replaced) {
        Optional<SeedStatus> tried = observation.findAt(address).filter(SeedStatus::isTried);
        Phrase when;
        if (tried.isEmpty()) {
            when = new Phrase("once it is running and at least one member lists it");
        } else if (tried.get().reached()) {
            when = new Phrase("once it has caught up");
        } else {
            when =
                    new Phrase("once it is reachable; current problem: {problem}")
                            .with("problem", tried.get().problem().phrase());
        }
        Phrase instead = new Phrase("in place of the former member at {node}, {when}");
        return new Node(
                address,
                Change.JOINS,
                replaced.map(old -> instead.with("node", address(old)).with("when", when))
                        .orElse(when));
    }

    private Node leaving(NodeId member, SeedList list, int joining, int leaving) {

        List<Phrase> when = new ArrayList<>();
        Phrase time =
                new Phrase("{seconds} s after the last running member stops listing it")
                        .with("seconds", timing.removalDelay(list).toSeconds());
        when.add(
                joining > 0 && leaving <= joining
                        ? time.plus(
                                new Phrase(
                                        ", but not before a new node has become a voting member"))
                        : time);
        if (joining > 0 && leaving > joining) {
            when.add(
                    new Phrase(
                            "each new node that has not joined yet delays the removal of one old"
                                    + " member"));
        }
        List<String> listing =
                membership.voters().stream()
                        .filter(voter -> lists(voter, member))
                        .map(voter -> address(voter).toString())
                        .sorted()
                        .toList();
        if (!listing.isEmpty()) {
            when.add(new Phrase("currently listed by {nodes}").with("nodes", Phrase.list(listing)));
        }
        return new Node(address(member), Change.LEAVES, Phrase.clauses(when));
    }

    private boolean lists(NodeId voter, NodeId member) {
        Optional<NodeReport> report =
                voter.equals(observation.self().id())
                        ? Optional.of(observation.own())
                        : observation.findNode(voter).flatMap(SeedStatus::report);
        return report.isPresent()
                && membership
                        .addresses(member)
                        .anyMatch(at -> report.get().seeds().find(at).isPresent());
    }

    private List<Phrase> countMistakes(Set<NodeId> staying, List<NodeAddress> joining) {
        List<Phrase> mistakes = new ArrayList<>();
        int members = staying.size() + joining.size();
        long running = staying.stream().filter(observation::reaches).count() + joining.size();
        if (staying.isEmpty()) {
            mistakes.add(
                    new Phrase(
                            "the list names none of the members; it may belong to another"
                                    + " cluster"));
        }
        if (running <= members / 2) {
            mistakes.add(
                    new Phrase(
                                    "only {running} of the {members} members would be running,"
                                            + " which is not a majority; start the stopped members"
                                            + " first")
                            .with("running", running)
                            .with("members", members));
        }
        if (!observation.hasLeader()) {
            mistakes.add(
                    new Phrase(
                            "the cluster has no leader, so members cannot be added or removed; run"
                                    + " pharos status to see why"));
        }
        return mistakes;
    }

    private static List<Phrase> tradeOffs(int members) {
        if (members % 2 != 0 || members == 0) {
            return List.of();
        }
        return List.of(
                new Phrase(
                                "{members} members survive no more failures than {fewer}. But if"
                                        + " two server rooms have {half} members each, every"
                                        + " acknowledged write is in both rooms. The loss of either"
                                        + " room then stops writes until you recover the cluster;"
                                        + " see docs/two-rooms.md")
                        .with("members", members)
                        .with("fewer", members - 1)
                        .with("half", members / 2));
    }
}
