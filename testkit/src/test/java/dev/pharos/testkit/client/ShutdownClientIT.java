package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeNetwork;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.machine.RealTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a provider that shuts its gRPC client down without deregistering. The provider has its own
 * machine, because a lost provider on localhost leaves by another rule.
 */
@Tag("all")
final class ShutdownClientIT {
    private static final Path FOLDER = Path.of("target", "clients", "shutdown");
    private static final String SERVICE = "single";

    /** The time in which an idle client sends its first health check. */
    private static final Duration FIRST_CHECK = Duration.ofSeconds(12);

    /** Longer than the gap between two health checks, but too short to lose the connection. */
    private static final Duration INTERRUPTION = Duration.ofSeconds(13);

    private static final Duration TIME_TO_RETURN = Duration.ofSeconds(10);

    /** The node cannot tell this shutdown from a reconnect, but it does not wait five minutes. */
    @Test
    void theLastReplicaStaysForItsTimeToReturnAfterAnInterruption() {
        assumeTrue(NodeNetwork.possible(), "needs the right to create a network namespace");
        try (NodeNetwork network = NodeNetwork.of(1);
                NodeCluster cluster = NodeCluster.start(FOLDER, network)) {
            NodeProcess node = cluster.nodes().getFirst();
            ClientFixture.warm(node.curl());
            int host = network.addHost();
            String ip = network.address(host);
            try (ClientProcess provider =
                    ClientProcess.startAfter(
                            network.inside(host),
                            ClientRelease.NACOS_2_5,
                            ClientWorkspace.at(node.address(), FOLDER, "provider"))) {
                provider.call("open", "what", "naming");
                provider.call("register", "service", SERVICE, "ip", ip, "port", "8080");
                RealTime.pass(FIRST_CHECK);
                provider.freeze();
                RealTime.pass(INTERRUPTION);
                provider.thaw();
                // A process that ends without any further message looks like a killed process.
                provider.assertFinds(SERVICE, Set.of(ip + ":8080"));
                long beforeNanos = System.nanoTime();

                provider.exit();

                await().untilAsserted(
                                () ->
                                        assertThat(node.curl().instances(SERVICE))
                                                .doesNotContain(ip));
                assertThat(Duration.ofNanos(System.nanoTime() - beforeNanos))
                        .isGreaterThan(TIME_TO_RETURN);
            }
        }
    }
}
