package dev.pharos.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.cluster.membership.DnsFormationSimulation;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Nodes whose node list is one DNS name found a single cluster, although their addresses appear
 * under the name one by one and each node sees an outdated answer. Simulated in virtual time.
 */
final class DnsFormationTest {
    private static final int SEEDS = 100;

    @Test
    void foundsOneClusterWhileTheNameFillsSlowly() {
        for (int seed = 0; seed < SEEDS; seed++) {
            checkOneCluster(seed, DnsFormationSimulation.Platform.FILLS);
        }
    }

    @Test
    void foundsOneClusterWhileAddressesComeAndGo() {
        for (int seed = 0; seed < SEEDS; seed++) {
            checkOneCluster(seed, DnsFormationSimulation.Platform.FLAPS);
        }
    }

    @Test
    void foundsOneClusterAfterAShortPartition() {
        for (int seed = 0; seed < SEEDS; seed++) {
            checkOneCluster(seed, DnsFormationSimulation.Platform.HALVES);
        }
    }

    private static void checkOneCluster(int seed, DnsFormationSimulation.Platform platform) {
        DnsFormationSimulation runtime = new DnsFormationSimulation(seed, platform);
        runtime.run();
        Set<String> clusters = new HashSet<>(runtime.clusters());
        assertThat(clusters).as("clusters of seed %d: %s", seed, runtime).hasSize(1);
        assertThat(runtime.clusters()).as("seed %d: %s", seed, runtime).hasSize(runtime.size());
    }
}
