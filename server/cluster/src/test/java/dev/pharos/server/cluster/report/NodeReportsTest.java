package dev.pharos.server.cluster.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerConnections;
import dev.pharos.server.cluster.transport.PeerSettings;
import dev.pharos.server.cluster.transport.PeerTarget;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.SeedNodes;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.log.StateMemoryLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Limits on number and age of the reports that a node keeps. */
final class NodeReportsTest {
    private static final int KEPT_MAX = 256;
    private static final NodeId NEWCOMER = new NodeId("newcomer");
    private static final StateMemoryLimits LIMITS = new StateMemoryLimits(1, 2, 3);

    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});
    private PeerConnections connections;

    @BeforeEach
    void open() throws IOException {
        connections = open("a");
    }

    private PeerConnections open(String id) throws IOException {
        Handshake self =
                new Handshake(
                        new NodeId(id),
                        id.hashCode(),
                        Optional.empty(),
                        new NodeAddress("127.0.0.1", 1),
                        2,
                        3);
        return PeerConnections.open(
                runtime,
                new PeerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        Phrase.of("test"),
                        Optional.empty(),
                        Duration.ofSeconds(1),
                        Duration.ofMinutes(2),
                        Optional.empty()),
                self);
    }

    @AfterEach
    void close() {
        connections.close();
        runtime.close();
    }

    @Test
    void expiresReports() {
        NodeReports reports = reports(Duration.ofSeconds(1));
        receive(reports, NEWCOMER);

        await().until(() -> reports.of(NEWCOMER), seen -> seen.isEmpty());
        await().until(() -> isKept(reports));
    }

    @Test
    void sendsAChangeAtOnceAndRepeatsAReportBeforeItExpires() throws IOException {
        ManualRuntime time = new ManualRuntime();
        NodeReports reports =
                new NodeReports(time, connections, 0, Duration.ofSeconds(3), () -> {});
        List<Boolean> hasLimits = new CopyOnWriteArrayList<>();
        try (PeerConnections other = open("b")) {
            other.handle(
                    PeerNetwork.Topic.MEMBERSHIP,
                    (_, message) -> {
                        hasLimits.add(decode(message).orElseThrow().memory().equals(LIMITS));
                        return CompletableFuture.completedStage(new byte[0]);
                    });
            connections.setTargets(
                    List.of(new PeerTarget(new NodeAddress("127.0.0.1", 1), other.port())));
            await().until(
                            () ->
                                    connections.reaches(new NodeId("b"))
                                            && connections.status().getFirst().reached());

            for (int round = 0; round < 3; round++) {
                time.pass(Duration.ofMillis(500));
                reports.broadcast(report(StateMemoryLimits.NONE));
            }
            reports.broadcast(report(LIMITS));

            await().untilAsserted(() -> assertThat(hasLimits).contains(true));
            assertThat(hasLimits).containsExactly(false, false, true);
        }
    }

    @Test
    void limitsTheNumberOfReports() {
        NodeReports reports = reports(Duration.ofHours(1));
        fill(reports);

        receive(reports, NEWCOMER);

        assertThat(reports.of(NEWCOMER)).isEmpty();
        assertThat(reports.of(new NodeId("n7"))).isPresent();
    }

    /** Containers get a new id each time, and would otherwise fill the collection for good. */
    @Test
    void replacesExpiredReports() {
        Duration fresh = Duration.ofSeconds(1);
        NodeReports reports = reports(fresh);
        fill(reports);
        await().until(() -> reports.of(new NodeId("n" + (KEPT_MAX - 1))), seen -> seen.isEmpty());

        await().until(() -> isKept(reports));
    }

    @Test
    void readsTheReportThatItHasWritten() {
        assertThat(decode(report(LIMITS).encode())).contains(report(LIMITS));
    }

    /** Such a report must not count as invalid, because its sender must be told to upgrade. */
    @Test
    void recognizesTheShorterReportsOfNodesThatAreTooOld() {
        byte[] now = report(LIMITS).encode();
        int afterLevel = 4 * Integer.BYTES + "NONE".length() + 3;
        byte[] withLevel = Arrays.copyOf(now, now.length - afterLevel);
        int levelAt = withLevel.length - Integer.BYTES;
        assertThat(ByteBuffer.wrap(withLevel).getInt(levelAt))
                .isEqualTo(FeatureLevel.CURRENT.number());
        ByteBuffer.wrap(withLevel).putInt(levelAt, FeatureLevel.BASE.number() - 1);
        byte[] withoutLevel = Arrays.copyOf(now, levelAt);
        byte[] withoutMemory = Arrays.copyOf(now, levelAt - 3 * Long.BYTES - 1);

        assertThat(decode(withLevel)).isEmpty();
        assertThat(decode(withoutLevel)).isEmpty();
        assertThat(decode(withoutMemory)).isEmpty();
    }

    @Test
    void sharesFindingsWithTheirRestrictions() {
        Finding named =
                FindingKind.CIPHER_IN_CLEAR
                        .at("cipher-*")
                        .with("count", "1, such as cipher-a")
                        .naming(
                                List.of(Resource.configs(Namespace.PUBLIC)),
                                FindingKind.CIPHER_IN_CLEAR.at("cipher-*").with("count", 1))
                        .withSince(Instant.EPOCH);
        List<Finding> findings =
                List.of(named, FindingKind.DISK_SLOW.at("data").with("millis", 500));

        byte[] bytes = ByteWriter.encode(out -> out.each(findings, FindingFields.FINDING::write));

        assertThat(new ByteReader(bytes).each(FindingFields.FINDING::read)).isEqualTo(findings);
    }

    private NodeReports reports(Duration fresh) {
        return new NodeReports(runtime, connections, 0, fresh, () -> {});
    }

    private static void fill(NodeReports reports) {
        for (int i = 0; i < KEPT_MAX; i++) {
            receive(reports, new NodeId("n" + i));
        }
    }

    /** Returns whether a report is there after its arrival; it expires after a second. */
    private static boolean isKept(NodeReports reports) {
        receive(reports, NEWCOMER);
        return reports.of(NEWCOMER).isPresent();
    }

    private static void receive(NodeReports reports, NodeId from) {
        var _ = reports.answer(from, report(StateMemoryLimits.NONE).encode());
    }

    private static NodeReport report(StateMemoryLimits memory) {
        return new NodeReport(
                Optional.empty(),
                SeedNodes.parse("127.0.0.1:1", "a test", 0),
                "a test",
                true,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                memory,
                FeatureLevel.CURRENT.number(),
                NodeTrouble.NONE,
                Optional.empty(),
                Optional.empty());
    }

    private static Optional<NodeReport> decode(byte[] message) {
        return NodeReport.decode(message, Optional.empty());
    }
}
