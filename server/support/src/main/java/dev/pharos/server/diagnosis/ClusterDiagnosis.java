package dev.pharos.server.diagnosis;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.finding.Diagnosis;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.finding.Impact;
import dev.pharos.server.spi.finding.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Merges the findings of several nodes, and orders them by cause and by impact. The result depends
 * only on the findings, and not on the node that computes it.
 *
 * @param byNode returns the current findings of each node that shares them, including this node
 * @param isCluster whether there can be other nodes, so that findings must name their nodes
 */
public record ClusterDiagnosis(Supplier<Map<NodeAddress, List<Finding>>> byNode, boolean isCluster)
        implements Diagnosis {
    private static final Phrase AT_NODES = new Phrase("on {nodes}: ");
    private static final Comparator<Entry> MOST_HARMFUL_FIRST =
            Comparator.comparing(
                    Entry::finding,
                    Comparator.<Finding, Impact>comparing(one -> one.kind().impact())
                            .thenComparing(Finding::kind)
                            .thenComparing(Finding::place));

    /** Returns the diagnosis of findings that come from a single node or command. */
    public static ClusterDiagnosis of(Supplier<List<Finding>> findings) {
        return new ClusterDiagnosis(() -> Map.of(new NodeAddress("", 0), findings.get()), false);
    }

    @Override
    public List<Entry> shownTo(Predicate<Resource> mayRead) {
        Map<NodeAddress, List<Finding>> all = new TreeMap<>(byNode.get());
        List<Entry> merged = merge(all, mayRead);
        Map<Entry, List<Entry>> byRoot = new LinkedHashMap<>();
        for (Entry entry : merged) {
            byRoot.computeIfAbsent(rootOf(entry, merged), _ -> new ArrayList<>()).add(entry);
        }
        List<Entry> shown = new ArrayList<>();
        byRoot.forEach(
                (root, group) -> {
                    shown.add(present(root, all.size(), false));
                    group.stream()
                            .filter(entry -> !entry.equals(root))
                            .forEach(entry -> shown.add(present(entry, all.size(), true)));
                });
        return shown;
    }

    /** Returns one entry for each problem, with the texts of the first node that reports it. */
    private static List<Entry> merge(
            Map<NodeAddress, List<Finding>> all, Predicate<Resource> mayRead) {
        Map<List<Object>, Entry> merged = new LinkedHashMap<>();
        for (var node : all.entrySet()) {
            for (Finding finding : node.getValue()) {
                Finding visible = finding.shownTo(mayRead);
                Entry entry = new Entry(visible, List.of(node.getKey()), false);
                merged.merge(identity(visible), entry, ClusterDiagnosis::join);
            }
        }
        return merged.values().stream().sorted(MOST_HARMFUL_FIRST).toList();
    }

    /**
     * Returns what two findings have in common if they are the same problem. A finding about its
     * own node needs an equal first line, because that line is shown for all of these nodes.
     */
    private static List<Object> identity(Finding finding) {
        return finding.kind().scope() == Scope.CLUSTER
                ? List.of(finding.name(), finding.place())
                : List.of(finding.name(), finding.place(), finding.problem().headline());
    }

    private static Entry join(Entry first, Entry next) {
        return new Entry(
                first.finding(),
                Stream.concat(first.nodes().stream(), next.nodes().stream()).distinct().toList(),
                false);
    }

    /** Follows the causes of an entry, and returns the entry that has no cause. */
    private static Entry rootOf(Entry entry, List<Entry> all) {
        return all.stream()
                .filter(cause -> Consequences.follows(entry, cause))
                .findFirst()
                .map(cause -> rootOf(cause, all))
                .orElse(entry);
    }

    /** Puts the affected nodes in front of the texts, unless the finding is true for all nodes. */
    private Entry present(Entry entry, int nodeCount, boolean isConsequence) {
        Finding finding = entry.finding();
        if (!isCluster) {
            return new Entry(finding, List.of(), isConsequence);
        }
        boolean namesNodes =
                switch (finding.kind().scope()) {
                    case CLUSTER -> false;
                    case OBSERVER -> entry.nodes().size() < nodeCount;
                    case MACHINE -> true;
                };
        Phrase prefix = AT_NODES.with("nodes", Phrase.list(entry.nodes()));
        return new Entry(
                namesNodes ? finding.after(prefix) : finding, entry.nodes(), isConsequence);
    }
}
