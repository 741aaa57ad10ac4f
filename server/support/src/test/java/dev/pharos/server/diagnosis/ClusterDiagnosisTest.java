package dev.pharos.server.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.finding.Diagnosis.Entry;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How the findings of several nodes are merged and ordered. */
final class ClusterDiagnosisTest {
    private static final NodeAddress A = new NodeAddress("a", 1);
    private static final NodeAddress B = new NodeAddress("b", 1);
    private static final NodeAddress C = new NodeAddress("c", 1);

    private static Finding finding(FindingKind kind, Object place) {
        Finding finding = kind.at(place);
        Set<String> names = new TreeSet<>(kind.cause().whole().placeholders());
        names.addAll(kind.remedy().whole().placeholders());
        names.remove("place");
        for (String name : names) {
            finding = finding.with(name, name);
        }
        return finding;
    }

    private static List<Entry> diagnose(Map<NodeAddress, List<Finding>> byNode) {
        return new ClusterDiagnosis(() -> byNode, true).shownTo(_ -> true);
    }

    private static List<String> outline(List<Entry> entries) {
        return entries.stream()
                .map(one -> (one.isConsequence() ? "- " : "") + one.finding().name())
                .toList();
    }

    @Test
    void putsTheLostQuorumFirstAndTheMissingNodesBelowIt() {
        List<Finding> own =
                List.of(
                        finding(FindingKind.CLOCK_OFF, A),
                        finding(FindingKind.ENTRY_REFUSED, B),
                        finding(FindingKind.ENTRY_SILENT, C),
                        finding(FindingKind.REPEATED_ELECTIONS, "cluster"),
                        finding(FindingKind.NO_MAJORITY, "cluster"));

        assertThat(outline(diagnose(Map.of(A, own))))
                .containsExactly(
                        "no-majority",
                        "- entry-refused",
                        "- entry-silent",
                        "- repeated-elections",
                        "clock-off");
    }

    @Test
    void showsUnconfirmedInstancesOnceAndBelowAMissingNodeOnlyIfThatIsTheirCause() {
        Finding missing = finding(FindingKind.ENTRY_SILENT, C);
        Finding ofNode = finding(FindingKind.INSTANCES_OF_MISSING_NODE, "setting");
        Finding ofClients = finding(FindingKind.INSTANCES_UNCONFIRMED, "setting");

        assertThat(outline(diagnose(Map.of(A, List.of(missing, ofNode), B, List.of(ofClients)))))
                .containsExactly("entry-silent", "- instances-unconfirmed");
        assertThat(outline(diagnose(Map.of(A, List.of(missing, ofClients)))))
                .containsExactly("entry-silent", "instances-unconfirmed");
    }

    @Test
    void showsOneFindingForAllNodesAndNamesTheNodesIfOnlySomeAreAffected() {
        List<Finding> denied = List.of(finding(FindingKind.DATABASE_DENIED, "database"));

        assertThat(diagnose(Map.of(A, denied, B, denied, C, denied)))
                .singleElement()
                .satisfies(
                        one -> {
                            assertThat(one.nodes()).containsExactly(A, B, C);
                            assertThat(one.finding().cause()).startsWith("the database refuses");
                        });
        Finding some = diagnose(Map.of(A, List.of(), B, denied, C, denied)).getFirst().finding();
        assertThat(some.cause()).startsWith("on b:1, c:1: the database refuses");
        assertThat(some.remedy()).startsWith("on b:1, c:1: correct db.user");
    }

    /** The operator must choose the node with the highest revision. */
    @Test
    void keepsTheRevisionOfEachNode() {
        Map<NodeAddress, List<Finding>> byNode =
                Map.of(
                        A,
                        List.of(
                                FindingKind.DATABASE_REPLACED
                                        .at("database")
                                        .with("count", 3)
                                        .with("revision", 90)
                                        .with("options", "")),
                        B,
                        List.of(
                                FindingKind.DATABASE_REPLACED
                                        .at("database")
                                        .with("count", 3)
                                        .with("revision", 100)
                                        .with("options", "")));

        assertThat(diagnose(byNode))
                .map(one -> one.finding().problem().headline().english())
                .satisfiesExactly(
                        one -> assertThat(one).matches("on a:1: .*revision 90.*"),
                        one -> assertThat(one).matches("on b:1: .*revision 100.*"));
    }

    @Test
    void doesNotBlameTheDiskOfAnotherNode() {
        Map<NodeAddress, List<Finding>> byNode =
                Map.of(
                        A,
                                List.of(
                                        finding(FindingKind.NODE_IN_TROUBLE, B),
                                        finding(FindingKind.NODE_IN_TROUBLE, C)),
                        B, List.of(finding(FindingKind.DISK_FULL, "data")));

        assertThat(diagnose(byNode))
                .extracting(one -> one.finding().place(), Entry::isConsequence)
                .containsExactly(tuple("data", false), tuple("b:1", true), tuple("c:1", false));
    }

    @Test
    void blamesASlowNetworkOnlyForTheProblemsAtItsEnds() {
        Finding network = FindingKind.NETWORK_SLOW.at(Phrase.list(List.of(A, B)));
        List<Finding> database = List.of(finding(FindingKind.DATABASE_UNREACHABLE, "database"));

        assertThat(outline(diagnose(Map.of(A, List.of(network), B, database))))
                .containsExactly("network-slow", "- database-unreachable");
        assertThat(outline(diagnose(Map.of(A, List.of(network), B, database, C, database))))
                .containsExactly("database-unreachable", "network-slow");
    }

    /** With all kinds at once, a cycle in the rules would never end. */
    @Test
    void losesNoFindingAndIgnoresTheOrderOfTheReports() {
        List<Finding> all =
                Stream.of(FindingKind.values())
                        .collect(
                                Collectors.toMap(
                                        FindingKind::code,
                                        kind -> finding(kind, A),
                                        (first, _) -> first))
                        .values()
                        .stream()
                        .toList();

        List<Entry> shown = diagnose(Map.of(A, all));

        assertThat(shown).hasSameSizeAs(all).isEqualTo(diagnose(Map.of(A, all.reversed())));
    }
}
