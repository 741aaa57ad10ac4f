package dev.pharos.server.cluster.agreement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.cluster.membership.TestCluster;
import dev.pharos.server.cluster.report.StoreMark;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GrpcPortCheckTest {
    @Test
    void bothMembersNameAClosedPortUntilItOpens(@TempDir Path folder) throws IOException {
        Findings atFirst = new FindingRegistry();
        Findings atSecond = new FindingRegistry();
        try (TestCluster cluster = new TestCluster(folder);
                MemberAgreement _ = start(cluster, 0, atFirst);
                MemberAgreement second = start(cluster, 1, atSecond)) {
            second.setServing(true); // the first one is still starting, so its port does not count

            int port = cluster.grpcPort(1);
            for (Findings findings : List.of(atFirst, atSecond)) {
                await().until(() -> findings.now(), seen -> !seen.isEmpty());
                assertThat(findings.now())
                        .extracting(Finding::cause)
                        .containsExactly(
                                FindingKind.MEMBER_GRPC_UNREACHABLE
                                        .at("127.0.0.1:2")
                                        .with("port", port)
                                        .with("members", "127.0.0.1:1")
                                        .cause());
            }
            try (ServerSocket _ = new ServerSocket(port, 9, InetAddress.getLoopbackAddress())) {
                await().untilAsserted(
                                () -> {
                                    assertThat(atFirst.now()).isEmpty();
                                    assertThat(atSecond.now()).isEmpty();
                                });
            }
        }
    }

    private static MemberAgreement start(TestCluster cluster, int place, Findings findings)
            throws IOException {
        return new MemberAgreement(
                cluster.runtime(),
                cluster.start(place, "n" + place, cluster.list(0, 1)).membership(),
                new StoreAgreement(cluster.runtime(), StoreMark.FOLDER, StoreMark.NONE, _ -> {}),
                List.of(),
                findings);
    }
}
