package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.client.ClientProcess;
import dev.pharos.testkit.client.ClientRelease;
import dev.pharos.testkit.client.ClientWorkspace;
import dev.pharos.testkit.client.SeenInstance;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Cuts the network between nodes while real clients register and subscribe at them. No client gets
 * a list without instances whose providers live, and soon after the network heals all nodes show
 * the same instances: those registered on either side, and none of those that were deregistered.
 */
@ResourceLock("cut cables")
@Tag("all")
final class CutClientsFaultIT {
    /**
     * Longer than the nodes need to notice the cut, but shorter than {@link #KEEP_INSTANCES}, the
     * grace period for clients of unreachable nodes.
     */
    private static final Duration CUT = Duration.ofSeconds(12);

    private static final String KEEP_INSTANCES = "--set=pharos.registry.failover-grace=10m";

    /** {@code EphemeralSim} tests that 10 s are enough where nothing else runs. */
    private static final Duration ONE_VIEW = Duration.ofMinutes(1);

    private static final int SIZE = 3;
    private static final List<Cut> CUTS = List.of(Cut.OUT, Cut.IN, Cut.BOTH);

    /** The direction in which a node is cut off. */
    private enum Cut {
        OUT,
        IN,
        BOTH;

        void of(NodeNetwork network, int victim) {
            for (int other = 0; other < network.size(); other++) {
                if (other != victim && this != IN) {
                    network.cut(victim, other);
                }
                if (other != victim && this != OUT) {
                    network.cut(other, victim);
                }
            }
        }
    }

    @Test
    void keepsInstancesDuringCutsAndConvergesAfterThem() {
        assumeThat(NodeNetwork.possible()).as("network namespaces are available").isTrue();
        Path folder = Path.of("target", "cut");
        List<ClientProcess> clients = new ArrayList<>();
        try (NodeNetwork network = NodeNetwork.of(SIZE);
                NodeCluster cluster = NodeCluster.start(folder, network, KEEP_INSTANCES)) {
            Set<String> held = startClients(cluster, folder, clients);
            try (InstanceMonitor monitor = new InstanceMonitor(cluster.nodes(), "held", held)) {
                for (int round = 0; round < CUTS.size(); round++) {
                    Cut cut = CUTS.get(round);
                    cut.of(network, round % SIZE);
                    changeInstances(clients, round);
                    await().during(CUT).untilAsserted(() -> assertThat(monitor.flaws()).isEmpty());
                    assertThat(views(cluster))
                            .as("%s separates the nodes", cut)
                            .hasSizeGreaterThan(1);
                    network.heal();
                    Duration took = expectOneView(cluster, clients, round);
                    System.out.printf("%s: one view after %s%n", cut, took);
                }
                assertThat(monitor.flaws()).isEmpty();
            }
            for (ClientProcess client : clients) {
                assertThat(client.drainInstances("held"))
                        .as("lists received since all were registered")
                        .allSatisfy(received -> assertThat(ips(received)).isEqualTo(held));
            }
        } finally {
            clients.forEach(ClientProcess::close);
        }
    }

    /**
     * Starts a client of each release at each node, which knows no other node, and returns the
     * registered addresses.
     */
    private static Set<String> startClients(
            NodeCluster cluster, Path folder, List<ClientProcess> clients) {
        Set<String> held = new TreeSet<>();
        for (NodeProcess node : cluster.nodes()) {
            for (ClientRelease release : releases()) {
                String name = "client" + clients.size();
                ClientWorkspace site = ClientWorkspace.at(node.address(), folder, name);
                ClientProcess client = ClientProcess.start(release, site);
                String ip = "20.18.5." + clients.size();
                clients.add(client);
                held.add(ip);
                client.call("open", "what", "naming");
                client.call("register", "service", "held", "ip", ip, "port", "8080");
            }
        }
        for (ClientProcess client : clients) {
            client.call("subscribe", "service", "held");
            client.expectInstances("held", seen -> ips(seen).equals(held));
            client.call("subscribe", "service", "passing");
        }
        cluster.nodes().forEach(node -> awaitShown(node, "held", held, ONE_VIEW));
        return held;
    }

    private static List<ClientRelease> releases() {
        return List.of(ClientRelease.NACOS_2_5, ClientRelease.NACOS_3_1);
    }

    /**
     * At each node, registers one instance, and deregisters the one from the previous cut. Each of
     * three clients registers once.
     */
    private static void changeInstances(List<ClientProcess> clients, int round) {
        for (int node = 0; node < SIZE; node++) {
            ClientProcess client = clients.get(node * releases().size());
            if (round > 0) {
                client.call("deregister", passing(round - 1, node));
            }
            client.call("register", passing(round, node));
        }
    }

    private static String[] passing(int round, int node) {
        return new String[] {"service", "passing", "ip", ip(round, node), "port", "8080"};
    }

    private static String ip(int round, int node) {
        return "20.18." + (40 + round) + "." + node;
    }

    /**
     * Waits until each node and each subscriber shows exactly the instances registered during this
     * cut, and returns how long that took.
     */
    private static Duration expectOneView(
            NodeCluster cluster, List<ClientProcess> clients, int round) {
        Set<String> wanted = new TreeSet<>();
        for (int node = 0; node < SIZE; node++) {
            wanted.add(ip(round, node));
        }
        long healed = System.nanoTime();
        for (NodeProcess node : cluster.nodes()) {
            awaitShown(node, "passing", wanted, left(healed));
        }
        for (ClientProcess client : clients) {
            client.expectInstances("passing", seen -> ips(seen).equals(wanted), left(healed));
        }
        return ONE_VIEW.minus(left(healed));
    }

    /** Returns the different lists that the nodes show of the changing service. */
    private static Set<Set<String>> views(NodeCluster cluster) {
        Set<Set<String>> views = new HashSet<>();
        for (NodeProcess node : cluster.nodes()) {
            views.add(InstanceMonitor.healthy(node.curl().instances("passing")));
        }
        return views;
    }

    private static Duration left(long sinceNanos) {
        return ONE_VIEW.minusNanos(System.nanoTime() - sinceNanos);
    }

    private static void awaitShown(
            NodeProcess node, String service, Set<String> wanted, Duration within) {
        try (Curl curl = new Curl(node.address())) {
            await(node.address() + " shows " + wanted)
                    .atMost(within)
                    .until(
                            () -> InstanceMonitor.healthy(curl.instances(service)),
                            observed -> observed.equals(wanted));
        }
    }

    private static Set<String> ips(List<SeenInstance> seen) {
        return seen.stream()
                .filter(SeenInstance::healthy)
                .map(instance -> instance.address().replace(":8080", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
