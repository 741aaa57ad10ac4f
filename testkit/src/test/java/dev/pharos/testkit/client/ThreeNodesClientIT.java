package dev.pharos.testkit.client;

import static dev.pharos.testkit.client.SeenInstance.addresses;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests clients of all generations with a cluster of three nodes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ThreeNodesClientIT {
    /**
     * Log text of a 2.x client that has connected twice after the death of its node. It has closed
     * the first of these connections, and with it its registration, which it repeats up to 3 s
     * later.
     */
    private static final String LEFT_A_LIVING_NODE = "isRunning:true,isAbandon=true";

    /** HTTP clients that have lost their node may take 60 s before they use another one. */
    private static final Duration AFTER_A_KILL = Duration.ofMinutes(2);

    private static final String SUBSCRIBER = "20.18.7.1";
    private static final Path FOLDER = Path.of("target", "clients", "three");

    private final List<ClientProcess> clients = new ArrayList<>();
    private NodeCluster cluster;

    @BeforeAll
    void open() {
        cluster = NodeCluster.start(FOLDER, 3);
        for (NodeProcess node : cluster.nodes()) {
            try (Curl curl = new Curl(node.address())) {
                ClientFixture.warm(curl);
            }
        }
    }

    @AfterAll
    void close() {
        clients.forEach(ClientProcess::close);
        cluster.close();
    }

    @Test
    void sharesChangesBetweenNodes() {
        String service = "apart";
        String dataId = "apart.properties";
        List<ClientProcess> apart = open("apart", false);
        apart.forEach(client -> client.call("subscribe", "service", service));
        apart.forEach(client -> client.call("listen", "dataId", dataId));
        for (int i = 0; i < apart.size(); i++) {
            apart.get(i).call("register", ClientScenario.instance(service, "20.18.8." + i));
            int expected = i + 1;
            for (ClientProcess client : apart) {
                client.expectInstances(service, seen -> seen.size() == expected);
            }
            String content = "from=" + i;
            apart.get(i).publish(dataId, content);
            for (ClientProcess client : apart) {
                client.expectContent(dataId, content);
            }
        }
        apart.getFirst().call("deregister", ClientScenario.instance(service, "20.18.8.0"));
        for (ClientProcess client : apart) {
            client.expectInstances(service, seen -> seen.size() == apart.size() - 1);
        }
        apart.forEach(ClientProcess::close);
    }

    @Test
    void keepsClientsWorkingWhenAnyNodeIsKilled() throws IOException {
        String service = "survives";
        String dataId = "survives.properties";
        List<ClientProcess> all = open("survives", true);
        Set<String> allAddresses = new TreeSet<>();
        all.forEach(client -> client.call("subscribe", "service", service));
        all.forEach(client -> client.call("listen", "dataId", dataId));
        for (int i = 0; i < all.size(); i++) {
            all.get(i).call("register", ClientScenario.instance(service, "20.18.9." + i));
            allAddresses.add("20.18.9." + i + ":8080");
        }
        for (ClientProcess client : all) {
            client.expectInstances(service, seen -> addresses(seen).equals(allAddresses));
        }
        ClientFixture.awaitSilence(all, service);
        for (NodeProcess node : cluster.nodes()) {
            node.kill();
            cluster.awaitLeader();
            String content = "after the kill of " + node.address();
            all.getFirst().publish(dataId, content);
            for (ClientProcess client : all) {
                client.expectContent(dataId, content, AFTER_A_KILL);
                Awaitility.await("queries " + content)
                        .atMost(AFTER_A_KILL)
                        .untilAsserted(() -> client.assertFinds(service, allAddresses));
            }
            node.restart();
            cluster.awaitLeader();
        }
        Set<String> steady = new TreeSet<>(allAddresses);
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).hasLogged(LEFT_A_LIVING_NODE)) {
                steady.remove("20.18.9." + i + ":8080");
            }
        }
        for (ClientProcess client : all) {
            assertThat(client.drainInstances(service))
                    .as("lists received since all were registered")
                    .allSatisfy(
                            received ->
                                    assertThat(addresses(received))
                                            .containsAll(steady)
                                            .isSubsetOf(allAddresses));
        }
        all.forEach(ClientProcess::close);
    }

    @Test
    void showsSubscribersAtAllNodes() {
        NodeProcess home = cluster.nodes().getFirst();
        int port = Integer.parseInt(home.address().substring(home.address().indexOf(':') + 1));
        try (GrpcTestClient client = GrpcTestClient.open(port + 1000, SUBSCRIBER)) {
            client.ask("SubscribeServiceRequest", "{\"serviceName\":\"seen\",\"subscribe\":true}");
            client.ask(
                    "ConfigBatchListenRequest",
                    "{\"listen\":true,\"configListenContexts\":"
                            + "[{\"dataId\":\"seen\",\"group\":\"g\"}]}");
            for (NodeProcess node : cluster.nodes()) {
                try (Curl curl = new Curl(node.address())) {
                    Awaitility.await("seen at " + node.address())
                            .untilAsserted(() -> checkSubscriber(curl, node == home));
                }
            }
        }
    }

    private static void checkSubscriber(Curl curl, boolean isAtHome) {
        String path = "/v1/ns/service/subscribers";
        assertThat(curl.ask("GET", path, "serviceName", "seen"))
                .contains(SUBSCRIBER, "\"count\":1");
        assertThat(curl.ask("GET", path, "serviceName", "seen", "aggregation", "false"))
                .contains(isAtHome ? "\"count\":1" : "\"count\":0");
        assertThat(curl.ask("GET", "/v1/cs/configs/listener", "dataId", "seen", "group", "g"))
                .contains(SUBSCRIBER);
        assertThat(curl.ask("GET", "/v1/cs/listener", "ip", SUBSCRIBER)).contains("seen+g");
        assertThat(curl.ask("GET", "/v1/core/loader/cluster"))
                .contains("\"metricsCount\":3", "\"completed\":true");
    }

    /** Starts a client of each release. Each knows either one node, or all of them. */
    private List<ClientProcess> open(String name, boolean knowsAll) {
        List<NodeProcess> nodes = cluster.nodes();
        String list = nodes.stream().map(NodeProcess::address).collect(Collectors.joining(","));
        List<ClientProcess> opened = new ArrayList<>();
        for (ClientRelease release : ClientRelease.values()) {
            if (!release.isOptional() && release.possible()) {
                String one = nodes.get(opened.size() % nodes.size()).address();
                ClientWorkspace site =
                        ClientWorkspace.at(
                                knowsAll ? list : one, FOLDER.resolve(name), release.name());
                ClientProcess client = ClientProcess.start(release, site);
                clients.add(client);
                opened.add(client.open());
            }
        }
        return opened;
    }
}
