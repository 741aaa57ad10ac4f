package dev.pharos.server.cli.node;

import dev.pharos.core.model.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One problem on several nodes. A node reports such findings separately if their places or their
 * texts differ.
 */
record FindingGroup(List<ReportedFinding> findings, List<FindingGroup> consequences) {
    /** Returns the lines that show each problem once, with the nodes that have it. */
    static List<Phrase> lines(List<ReportedFinding> findings, Phrase label) {
        List<FindingGroup> causes = new ArrayList<>();
        List<FindingGroup> ofLastCause = causes;
        for (ReportedFinding finding : findings) {
            if (finding.isConsequence()) {
                add(finding, ofLastCause);
            } else {
                ofLastCause = add(finding, causes).consequences;
            }
        }
        return causes.stream().flatMap(group -> group.lines(label)).toList();
    }

    private Stream<Phrase> lines(Phrase label) {
        return Stream.concat(
                findings.getFirst().lines(label, findings).stream(),
                consequences.stream().flatMap(group -> group.lines(label)));
    }

    /** Adds a finding to its group, or to a new group, and returns that group. */
    private static FindingGroup add(ReportedFinding finding, List<FindingGroup> groups) {
        for (FindingGroup group : groups) {
            if (group.findings.stream().allMatch(finding::repeats)) {
                group.findings.add(finding);
                return group;
            }
        }
        groups.add(new FindingGroup(new ArrayList<>(List.of(finding)), new ArrayList<>()));
        return groups.getLast();
    }
}
