package dev.pharos.server.bootstrap.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.server.cluster.agreement.StoreAgreement;
import dev.pharos.server.cluster.report.StoreMark;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.ReservedPorts;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.log.StateMemoryLimits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterRuntimeTest {
    private static final NodeId SELF = new NodeId("n1");

    private NodeAddress address = new NodeAddress("127.0.0.1", 1);
    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});

    @AfterEach
    void close() {
        runtime.close();
    }

    @Test
    void folderWithoutClusterStateBelongsToAStandaloneNode(@TempDir Path folder) {
        assertThatCode(() -> ClusterRuntime.requireStandalone(folder.resolve("cluster"), SELF))
                .doesNotThrowAnyException();
    }

    @Test
    void refusesADamagedClusterStateFile(@TempDir Path folder) throws Exception {
        Path record = folder.resolve("cluster");
        Files.writeString(record, "something else, long enough to have a head");

        assertThatThrownBy(() -> ClusterRuntime.requireStandalone(record, SELF))
                .hasMessage(record + " is not a valid cluster state file of Pharos");
    }

    @Test
    void reportsAPeerPortWithoutASecret(@TempDir Path folder) throws Exception {
        Settings open = Settings.standard().with(SettingKeys.LISTEN_ADDRESS, "0.0.0.0");

        assertThat(findings(open, folder))
                .singleElement()
                .satisfies(
                        finding -> {
                            assertThat(finding.name()).isEqualTo("peer-port-open");
                            assertThat(finding.place()).contains(":" + address.port());
                            assertThat(finding.remedy()).contains("pharos cluster token");
                        });
        assertThat(findings(open.with(SettingKeys.CLUSTER_SECRET, "s"), folder)).isEmpty();
        assertThat(findings(open.with(SettingKeys.LISTEN_ADDRESS, "127.0.0.1"), folder)).isEmpty();
    }

    @Test
    void eachStartHasAHigherRunNumber(@TempDir Path folder) throws Exception {
        Settings settings = Settings.standard();
        long first = run(settings, folder).boot();
        assertThat(run(settings, folder).boot()).isGreaterThan(first);
        Files.delete(folder.resolve("starts"));
        assertThat(run(settings, folder).boot()).as("random number").isNotEqualTo(first);
    }

    private NodeIncarnation run(Settings settings, Path folder) throws Exception {
        try (ClusterRuntime cluster = open(settings, folder, new FindingRegistry())) {
            return cluster.incarnation();
        }
    }

    /** Returns the findings of a node with these settings. */
    private List<Finding> findings(Settings settings, Path folder) throws Exception {
        FindingRegistry findings = new FindingRegistry();
        try (ClusterRuntime _ = open(settings, folder, findings)) {
            return findings.now();
        }
    }

    private ClusterRuntime open(Settings settings, Path folder, FindingRegistry findings)
            throws Exception {
        int peers = ReservedPorts.one();
        address = new NodeAddress("127.0.0.1", peers + 1000);
        MembershipPlan plan =
                MembershipPlan.of(
                        settings.with(SettingKeys.PORT, address.port())
                                .with(SettingKeys.MEMBER_LIST, address.toString()),
                        address,
                        peers + 2000,
                        Optional.empty());
        return new ClusterRuntime(
                runtime,
                plan,
                folder.resolve("cluster"),
                SELF,
                new ClusterRuntime.Compared(
                        StateMemoryLimits.NONE,
                        new StoreAgreement(runtime, StoreMark.FOLDER, StoreMark.NONE, _ -> {}),
                        List.of()),
                findings);
    }
}
