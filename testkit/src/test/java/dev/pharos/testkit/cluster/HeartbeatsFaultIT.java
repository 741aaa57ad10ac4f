package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.client.ClientProcess;
import dev.pharos.testkit.client.ClientRelease;
import dev.pharos.testkit.client.ClientWorkspace;
import dev.pharos.testkit.client.GrpcTestClient;
import dev.pharos.testkit.machine.RealTime;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends heartbeats through a proxy, which passes each one to another of three nodes, and kills a
 * node meanwhile, to which another client is connected. On the other nodes no instance disappears
 * or becomes unhealthy.
 */
@Tag("all")
final class HeartbeatsFaultIT {
    private static final int PLAIN = 30;
    private static final String[] LONG_TIMEOUTS = {
        "metadata", "preserved.heart.beat.timeout=600000,preserved.ip.delete.timeout=600000"
    };

    /** Code in the response to a heartbeat of an unknown instance. */
    private static final String NOT_REGISTERED = "20404";

    /** On a busy machine, a client may need more than the standard 30 s to reconnect. */
    private static final String AWAY_GRACE = "--set=pharos.registry.failover-grace=10m";

    /** Address of the client with a gRPC connection. */
    private static final String CONNECTED = "20.18.7.25";

    private final List<GrpcTestClient> connections = new ArrayList<>();

    @AfterEach
    void close() {
        connections.forEach(GrpcTestClient::close);
    }

    @Test
    void keepsInstancesHealthyWhenANodeIsKilled() throws Exception {
        killUnderBeats("short", Duration.ofSeconds(40));
    }

    @Test
    void keepsInstancesHealthyForTwoMinutes() throws Exception {
        killUnderBeats("long", Duration.ofMinutes(2));
    }

    /** Independent of which node is responsible for an address, and which one got the change. */
    @Test
    void appliesAHeartbeatTimeoutOfAnOperatorOnEachNode() {
        Path folder = Path.of("target", "heartbeats", "timeouts");
        Set<String> expected = new TreeSet<>();
        try (NodeCluster cluster = NodeCluster.start(folder, 3)) {
            List<NodeProcess> nodes = cluster.nodes();
            for (int i = 0; i < 6; i++) {
                String ip = "20.18.6." + i;
                expected.add(ip);
                NodeProcess one = nodes.get(i % 3);
                NodeProcess other = nodes.get(i / 2);
                await("on a busy machine, it may expire before the change")
                        .until(
                                () ->
                                        accepts(one, "POST", "", ip)
                                                && accepts(other, "PATCH", "", ip, LONG_TIMEOUTS)
                                                && accepts(one, "PUT", "/beat", ip));
            }
            for (int i = 0; i < 6; i++) {
                NodeProcess one = nodes.get(i % 3);
                String ip = "20.18.7." + i;
                await().until(() -> accepts(one, "POST", "", ip));
            }
            nodes.forEach(node -> awaitAll(node, expected)); // the others are unhealthy
        }
    }

    private static boolean accepts(
            NodeProcess node, String method, String path, String ip, String... more) {
        List<String> all = new ArrayList<>(List.of("serviceName", "beating", "port", "8080"));
        all.addAll(List.of("ip", ip));
        all.addAll(List.of(more));
        try (Curl curl = new Curl(node.address())) {
            HttpResponse<String> response =
                    curl.send(method, "/v1/ns/instance" + path, all.toArray(String[]::new));
            return response.statusCode() == 200 && !response.body().contains(NOT_REGISTERED);
        }
    }

    private void killUnderBeats(String name, Duration watched) throws Exception {
        Path folder = Path.of("target", "heartbeats", name);
        List<String> plain = IntStream.range(0, PLAIN).mapToObj(i -> "20.18.6." + i).toList();
        Set<String> all = new TreeSet<>(plain);
        all.addAll(List.of("20.18.7.11", "20.18.7.14"));
        try (NodeCluster cluster = NodeCluster.start(folder, 3, AWAY_GRACE);
                RoundRobin proxy = new RoundRobin(cluster.nodes());
                HeartbeatClients beats = new HeartbeatClients(proxy.address(), "beating", plain);
                ClientProcess _ = provider(ClientRelease.NACOS_1_1, proxy, folder, "20.18.7.11");
                ClientProcess _ = provider(ClientRelease.NACOS_1_4, proxy, folder, "20.18.7.14")) {
            NodeProcess victim = cluster.awaitLeader();
            List<NodeProcess> others =
                    cluster.nodes().stream().filter(node -> node != victim).toList();
            others.forEach(node -> awaitAll(node, all));
            registerSilent(others.getFirst());
            register(connect(victim));
            others.forEach(node -> awaitAll(node, "connected", Set.of(CONNECTED)));
            try (InstanceMonitor monitor = new InstanceMonitor(others, "beating", all);
                    InstanceMonitor connected =
                            new InstanceMonitor(others, "connected", Set.of(CONNECTED));
                    InstanceMonitor silent =
                            new InstanceMonitor(others, "silent", Set.of("20.18.7.99"))) {
                victim.kill();
                reconnectTwice(others);

                await().during(watched).untilAsserted(() -> assertThat(monitor.flaws()).isEmpty());
                assertThat(connected.flaws()).isEmpty();
                assertThat(beats.refused()).isEmpty();
                assertThat(monitor.looks()).isGreaterThan((int) watched.toSeconds());
                assertThat(silent.flaws())
                        .as("an instance without heartbeats disappears")
                        .isNotEmpty();
                System.out.printf(
                        "%s: looks=%d beats=%d%n", name, monitor.looks(), beats.answered());
            }
        }
    }

    /** Starts a real client, which registers an instance and sends heartbeats. */
    private static ClientProcess provider(
            ClientRelease release, RoundRobin proxy, Path folder, String ip) {
        ClientWorkspace site = ClientWorkspace.at(proxy.address(), folder, release.name());
        ClientProcess client = ClientProcess.start(release, site);
        client.call("open", "what", "naming");
        client.call("register", "service", "beating", "ip", ip, "port", "8080");
        return client;
    }

    private GrpcTestClient connect(NodeProcess node) {
        int port = Integer.parseInt(node.address().replaceFirst(".*:", ""));
        GrpcTestClient client = GrpcTestClient.open(port + 1000, CONNECTED);
        connections.add(client);
        return client;
    }

    private static void register(GrpcTestClient client) {
        String instance =
                """
                {"serviceName":"connected","groupName":"DEFAULT_GROUP","type":"registerInstance",\
                "instance":{"ip":"%s","port":8080}}\
                """
                        .formatted(CONNECTED);
        assertThat(client.ask("InstanceRequest", instance)).contains("\"resultCode\":200");
    }

    /**
     * Reconnects as 2.x clients sometimes do: after it has registered over a new connection, the
     * client opens one more, closes the first, and registers again a moment later.
     */
    private void reconnectTwice(List<NodeProcess> nodes) {
        GrpcTestClient first = connect(nodes.getFirst());
        GrpcTestClient next = connect(nodes.getLast());
        register(first);
        first.close();
        RealTime.pass(Duration.ofSeconds(2));
        register(next);
    }

    private static void registerSilent(NodeProcess node) {
        String[] silent = {"serviceName", "silent", "ip", "20.18.7.99", "port", "8080"};
        node.curl().ask("POST", "/v1/ns/instance", silent);
    }

    private static void awaitAll(NodeProcess node, Set<String> all) {
        awaitAll(node, "beating", all);
    }

    private static void awaitAll(NodeProcess node, String service, Set<String> all) {
        try (Curl curl = new Curl(node.address())) {
            await().until(
                            () -> InstanceMonitor.healthy(curl.instances(service)),
                            seen -> seen.equals(all));
        }
    }
}
