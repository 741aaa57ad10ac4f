package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.json.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that every node tells what has happened to an instance, whichever node has seen why. */
final class ServiceHistoryFaultIT {

    private static final String INSTANCE = "/v1/ns/instance";
    private static final String LASTING =
            "preserved.heart.beat.timeout=3600000,preserved.ip.delete.timeout=3600000";
    private static final String BRIEF =
            "preserved.heart.beat.interval=500,preserved.heart.beat.timeout=1000,"
                    + "preserved.ip.delete.timeout=1000";

    /** A service whose instance was registered at the follower and found dead by the leader. */
    private record FailedCheck(String service, NodeProcess leader, NodeProcess follower) {}

    @Test
    void everyNodeKnowsTheReasonsAndTheEventsOutliveANode() {
        try (NodeCluster cluster = NodeCluster.start(Path.of("target", "service-history"), 3)) {
            List<NodeProcess> nodes = cluster.nodes();
            FailedCheck dead = failCheckWithinOneTerm(cluster);
            NodeProcess leader = dead.leader();
            NodeProcess follower = dead.follower();
            change(follower, "POST", "silent", "port", "80", "metadata", BRIEF);
            // One node owns the address; the other two forward their requests to it.
            List<String> requests = new ArrayList<>();
            for (NodeProcess node : nodes) {
                change(node, "POST", "orders", "port", "80", "metadata", LASTING);
                awaitEverywhere(nodes, hosts -> hosts.contains("127.0.0.1"));
                change(node, "DELETE", "orders", "port", "80");
                awaitEverywhere(nodes, hosts -> !hosts.contains("127.0.0.1"));
                requests.add("REGISTERED REQUEST " + node.address());
                requests.add("REMOVED REQUEST " + node.address());
            }

            for (NodeProcess node : nodes) {
                await().untilAsserted(
                                () -> {
                                    assertThat(events(node, "orders")).isEqualTo(requests);
                                    assertThat(events(node, dead.service()))
                                            .containsExactly(
                                                    "REGISTERED REQUEST " + follower.address(),
                                                    "UNHEALTHY CHECK " + leader.address());
                                    assertThat(events(node, "silent"))
                                            .last()
                                            .asString()
                                            .startsWith("REMOVED NO_HEARTBEAT");
                                });
            }

            leader.kill();
            await().untilAsserted(
                            () -> {
                                assertThat(events(follower, "orders")).hasSameSizeAs(requests);
                                assertThat(events(follower, dead.service()))
                                        .hasSize(2)
                                        .last()
                                        .asString()
                                        .startsWith("UNHEALTHY CHECK_ELSEWHERE");
                            });
            assertThat(Cli.runAt(follower.address(), "service", "history", dead.service()).text())
                    .contains(
                            "unhealthy",
                            "request from 127.0.0.1",
                            "did not answer: " + leader.address());
        }
    }

    /**
     * Registers a dead instance and waits until it is unhealthy. Repeats this with a new service
     * after an election, because a node forgets its checks when it loses the lead.
     */
    private static FailedCheck failCheckWithinOneTerm(NodeCluster cluster) {
        for (int attempt = 1; attempt <= 5; attempt++) {
            String service = "dead-" + attempt;
            NodeProcess leader = cluster.awaitLeader();
            RaftRoles.Peer before = ownRole(leader);
            NodeProcess follower = cluster.follower();
            // Nothing listens at port 1.
            change(follower, "POST", service, "port", "1", "ephemeral", "false");
            await().until(() -> history(leader, service), seen -> seen.contains("UNHEALTHY"));
            if (before.role().equals("LEADER") && ownRole(leader).equals(before)) {
                return new FailedCheck(service, leader, follower);
            }
        }
        throw new AssertionError("the cluster had an election during each attempt");
    }

    private static RaftRoles.Peer ownRole(NodeProcess node) {
        try (Curl curl = new Curl(node.address())) {
            return RaftRoles.seenBy(curl).of(node.address());
        }
    }

    private static void change(NodeProcess node, String method, String service, String... more) {
        try (Curl curl = new Curl(node.address())) {
            String[] parameters =
                    Stream.concat(
                                    Stream.of("serviceName", service, "ip", "127.0.0.1"),
                                    Stream.of(more))
                            .toArray(String[]::new);
            await().until(
                            () -> curl.send(method, INSTANCE, parameters).body(),
                            seen -> seen.equals("ok"));
        }
    }

    private static void awaitEverywhere(List<NodeProcess> nodes, Predicate<String> instances) {
        for (NodeProcess node : nodes) {
            try (Curl curl = new Curl(node.address())) {
                await().until(() -> curl.instances("orders"), instances);
            }
        }
    }

    /** Returns kind, type of reason, and node of each event. */
    private static List<String> events(NodeProcess node, String service) {
        return Json.parse(history(node, service))
                .object("data")
                .orElseThrow()
                .objects("pageItems")
                .stream()
                .map(
                        event ->
                                String.join(
                                        " ",
                                        event.text("event", ""),
                                        event.object("reason").orElseThrow().text("type", ""),
                                        event.text("node", "")))
                .toList();
    }

    private static String history(NodeProcess node, String service) {
        return node.curl()
                .ask(
                        "GET",
                        "/v3/admin/ns/service/history",
                        "serviceName",
                        service,
                        "oldestFirst",
                        "true");
    }
}
