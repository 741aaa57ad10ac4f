package dev.pharos.server.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.FindingJson;
import dev.pharos.server.diagnosis.ClusterDiagnosis;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class FindingGroupTest {
    private static final NodeAddress A = new NodeAddress("a", 1);
    private static final NodeAddress B = new NodeAddress("b", 1);

    @Test
    void printsAFindingOnceAlthoughItsTextsDiffer() {
        List<String> lines =
                lines(
                        Map.of(
                                A,
                                List.of(disk("/a"), refused(1)),
                                B,
                                List.of(disk("/b"), refused(2))));

        assertThat(lines).filteredOn(line -> line.startsWith("disk-nearly-full")).hasSize(1);
        assertThat(lines).filteredOn(line -> line.startsWith("clients-refused")).hasSize(1);
        assertThat(lines).filteredOn("  seen by: a:1, b:1"::equals).hasSize(2);
        assertThat(lines).anyMatch(line -> line.contains("pharos doctor prints each text"));
    }

    @Test
    void printsTheOpenPeerPortsOfAClusterOnce() {
        Finding first = FindingKind.PEER_PORT_OPEN.at("port of a");
        Finding second = FindingKind.PEER_PORT_OPEN.at("port of b");

        assertThat(lines(Map.of(A, List.of(first), B, List.of(second))))
                .map(line -> line.replaceFirst("(\\)|remedy): .*", "$1"))
                .containsExactly(
                        "peer-port-open (port of a)",
                        "  remedy",
                        "  also at: port of b",
                        "  seen by: a:1, b:1");
    }

    @Test
    void keepsTwoProblemsOfOneNodeApart() {
        assertThat(lines(Map.of(A, List.of(disk("/data"), disk("/logs")))))
                .filteredOn(line -> line.startsWith("disk-nearly-full"))
                .hasSize(2);
    }

    private static Finding disk(String folder) {
        return FindingKind.DISK_NEARLY_FULL.at(folder).with("size", 100);
    }

    private static Finding refused(int count) {
        return FindingKind.CLIENTS_REFUSED.at("clients").with("count", count).with("names", count);
    }

    private static List<String> lines(Map<NodeAddress, List<Finding>> byNode) {
        List<ReportedFinding> reported =
                new ClusterDiagnosis(() -> byNode, true)
                        .shownTo(_ -> true).stream()
                                .map(one -> JsonWriter.object(json -> FindingJson.write(json, one)))
                                .map(bytes -> new ReportedFinding(Json.parse(bytes)))
                                .toList();
        return FindingGroup.lines(reported, Phrase.EMPTY).stream().map(Phrase::english).toList();
    }
}
