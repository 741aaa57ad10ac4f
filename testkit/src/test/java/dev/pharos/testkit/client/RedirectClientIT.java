package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeNetwork;
import dev.pharos.testkit.cluster.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Tests a client at a node that cannot answer its reads: whether it is redirected depends on the
 * other nodes.
 */
@ResourceLock("cut cables")
@Tag("all")
final class RedirectClientIT {
    private static final Path FOLDER = Path.of("target", "clients", "redirect");
    private static final Pattern ID = Pattern.compile("\"connectionId\":\"([^\"]+)\"");
    private static final String CONFIG = "redirect";
    private static final Duration SOON = Duration.ofMinutes(1);

    /** Longer than clients take to give up a server. */
    private static final Duration STEADY = Duration.ofSeconds(10);

    @Test
    void staysAtTheLastRunningNodeWithItsInstances() {
        try (NodeCluster cluster = NodeCluster.start(FOLDER.resolve("last"), 3)) {
            NodeProcess last = cluster.follower();
            List<NodeProcess> others = others(cluster, last);
            last.kill();
            cluster.awaitLeader()
                    .curl()
                    .publishUntilAccepted("DEFAULT_GROUP", CONFIG, "unknown to the last");
            others.forEach(NodeProcess::kill);
            last.restart();
            warm(last);
            try (Curl curl = new Curl(last.address());
                    ClientProcess client = client("last", cluster.nodes())) {
                client.open();
                client.call("register", "service", "stays", "ip", "20.18.7.1", "port", "8080");
                client.call("listen", "dataId", CONFIG);
                await().until(() -> connections(curl).size(), seen -> seen == 2);
                Set<String> before = connections(curl);
                await().during(STEADY)
                        .untilAsserted(() -> assertThat(connections(curl)).isEqualTo(before));
                assertThat(curl.instances("stays")).contains("20.18.7.1");

                others.forEach(NodeProcess::restart);
                client.expectContent(CONFIG, "unknown to the last", SOON);
                assertThat(before).as("still connected").containsAnyElementsOf(connections(curl));
                assertThat(curl.instances("stays")).contains("20.18.7.1");
            }
        }
    }

    /** The client has newer content than the node, which is cut off from the leader. */
    @Test
    void leavesANodeThatIsBehindWhenAnotherFollowsTheLeader() {
        assumeThat(NodeNetwork.possible()).as("network namespaces are available").isTrue();
        try (NodeNetwork network = NodeNetwork.of(3);
                NodeCluster cluster = NodeCluster.start(FOLDER.resolve("cut"), network)) {
            NodeProcess leader = cluster.awaitLeader();
            List<NodeProcess> followers = others(cluster, leader);
            cluster.nodes().forEach(RedirectClientIT::warm);
            leader.curl().publishUntilAccepted("DEFAULT_GROUP", CONFIG, "one");
            try (Curl cut = new Curl(followers.getFirst().address());
                    Curl follower = new Curl(followers.getLast().address());
                    ClientProcess client = client("cut", followers)) {
                client.call("open", "what", "config");
                client.call("listen", "dataId", CONFIG);
                client.expectContent(CONFIG, "one", SOON);
                if (connections(follower).isEmpty()) {
                    move(cut, followers.getLast());
                    await().until(() -> connections(follower), seen -> !seen.isEmpty());
                }
                // An election on a busy machine may have moved the lead since the start.
                await().until(
                                () -> {
                                    if (cluster.awaitLeader() != leader) {
                                        transferLead(follower, leader);
                                    }
                                    return cluster.awaitLeader() == leader;
                                });
                int behind = cluster.nodes().indexOf(followers.getFirst());
                int leading = cluster.nodes().indexOf(leader);
                network.cut(behind, leading);
                network.cut(leading, behind);
                await().until(() -> !cut.takesPart());
                leader.curl().publishUntilAccepted("DEFAULT_GROUP", CONFIG, "two");
                client.expectContent(CONFIG, "two", SOON);

                move(follower, followers.getFirst());
                await().until(() -> connections(cut), seen -> !seen.isEmpty());
                await().until(
                                () -> {
                                    if (cut.takesPart()) { // an election on a busy machine has
                                        // ended the test's fault
                                        transferLead(cut, followers.getLast());
                                        transferLead(follower, leader);
                                    }
                                    return connections(cut).isEmpty();
                                });
                leader.curl().publishUntilAccepted("DEFAULT_GROUP", CONFIG, "three");
                client.expectContent(CONFIG, "three", SOON);
            }
        }
    }

    private static List<NodeProcess> others(NodeCluster cluster, NodeProcess one) {
        return cluster.nodes().stream().filter(node -> node != one).toList();
    }

    private static void warm(NodeProcess node) {
        try (Curl curl = new Curl(node.address())) {
            ClientFixture.warm(curl);
        }
    }

    private static ClientProcess client(String name, List<NodeProcess> nodes) {
        String servers = nodes.stream().map(NodeProcess::address).collect(Collectors.joining(","));
        return ClientProcess.start(
                ClientRelease.NACOS_2_5,
                ClientWorkspace.at(servers, FOLDER.resolve(name), "client"));
    }

    /** Does nothing at a node that does not lead. */
    private static void transferLead(Curl from, NodeProcess to) {
        from.send("POST", "/v1/core/ops/raft", "command", "transferLeader", "value", to.address());
    }

    private static void move(Curl from, NodeProcess to) {
        String[] all = {"count", "0", "redirectAddress", to.address()};
        from.ask("GET", "/v2/core/loader/reloadCurrent", all);
    }

    private static Set<String> connections(Curl curl) {
        return ID.matcher(curl.ask("GET", "/v2/core/loader/current"))
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
