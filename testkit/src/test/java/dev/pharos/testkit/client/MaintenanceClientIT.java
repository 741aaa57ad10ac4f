package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.client.ShippedProxy.Kind;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.RaftRoles;
import dev.pharos.testkit.cluster.ServerBuild;
import dev.pharos.testkit.compatibility.EarlierRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that nodes can be drained and restarted without a failed call or a missing instance. */
@Tag("all")
final class MaintenanceClientIT {
    private static final Path FOLDER = Path.of("target", "clients", "maintenance");
    private static final String READINESS = "/v1/console/health/readiness";

    /** Rounds that last longer than the instances of a moving client are kept. */
    private static final int ROUNDS_AFTER_A_MOVE = 44;

    /** Longer than the instances of a moving Python client are kept. */
    private static final Duration PYTHON_MOVE = Duration.ofSeconds(42);

    /** The time after which a node closes a connection that a Python client has never used. */
    private static final Duration PYTHON_ABANDONED = Duration.ofSeconds(45);

    /** The test needs many connections, because the SDK only sometimes notices an early close. */
    private static final int ABANDONED_CONNECTIONS = 40;

    @Test
    void restartsTheLeaderBehindNginx() throws IOException {
        underLoad(
                Kind.NGINX,
                "leader",
                1,
                (cluster, clients) -> restart(cluster.awaitLeader(), clients));
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void restartsEveryNode(Kind kind) throws IOException {
        underLoad(
                kind,
                kind.name(),
                2,
                (cluster, clients) -> {
                    cluster.nodes().forEach(node -> restart(node, clients));
                    clients.getFirst().awaitRounds(ROUNDS_AFTER_A_MOVE);
                });
    }

    @Test
    void keepsClientsThatKnowOnlyTheDrainedNode() throws IOException {
        Path folder = FOLDER.resolve("single");
        try (NodeCluster cluster = NodeCluster.start(folder, 3)) {
            NodeProcess node = cluster.awaitLeader();
            run(
                    node.address(),
                    folder,
                    1,
                    clients -> {
                        assertThat(pharos(node, "drain").text())
                                .contains("2 gRPC clients keep reconnecting");
                        Set<String> settled = connections(node);
                        clients.getFirst().awaitRounds(ROUNDS_AFTER_A_MOVE);
                        assertThat(connections(node)).isEqualTo(settled);
                    });
        }
    }

    @Test
    void movesClientsToANodeOfTheLastRelease() throws Exception {
        Path folder = FOLDER.resolve("mixed");
        try (NodeCluster cluster = NodeCluster.startFrom(EarlierRelease.LAST.build(), folder, 3)) {
            NodeProcess upgraded = cluster.nodes().getFirst();
            NodeProcess earlier = cluster.nodes().getLast();
            upgraded.stop();
            upgraded.restartWith(ServerBuild.current());
            earlier.stop(); // so that the clients connect to the upgraded node
            cluster.awaitLeader();
            run(
                    upgraded.address() + "," + earlier.address(),
                    folder,
                    1,
                    clients -> {
                        earlier.restart();
                        cluster.awaitLeader();
                        assertThat(connections(upgraded)).hasSize(2);
                        assertThat(pharos(upgraded, "drain").status()).isZero();
                        assertThat(connections(upgraded)).isEmpty();
                        clients.getFirst().awaitRounds(ROUNDS_AFTER_A_MOVE);
                    });
        }
    }

    @Test
    void upgradesEveryNodeFromTheLastReleaseUnderLoad() throws Exception {
        Path folder = FOLDER.resolve("upgrade");
        try (NodeCluster cluster = NodeCluster.startFrom(EarlierRelease.LAST.build(), folder, 3)) {
            cluster.nodes().forEach(node -> ClientFixture.warm(node.curl()));
            List<String> addresses = cluster.nodes().stream().map(NodeProcess::address).toList();
            run(
                    String.join(",", addresses),
                    folder,
                    2,
                    clients -> {
                        // Release 0.7.0 answers listen requests during a redirect, so a Java
                        // client that leaves such a node can lose its listener.
                        clients.forEach(BusyClient::allowFullSync);
                        cluster.nodes().forEach(node -> restart(node, clients));
                        clients.getFirst().awaitRounds(ROUNDS_AFTER_A_MOVE);
                    });
        }
    }

    /** The Python SDK registers again only every 30 seconds, counted from its start. */
    @Test
    void keepsAPythonProviderUntilItRegistersAgain() throws IOException {
        ClientRelease python = ClientRelease.PYTHON_3_2;
        assumeThat(python.missing()).isEmpty();
        Path folder = FOLDER.resolve("python");
        try (NodeCluster cluster = NodeCluster.start(folder, 3)) {
            NodeProcess first = cluster.nodes().getFirst();
            NodeProcess last = cluster.nodes().getLast();
            String servers = first.address() + "," + last.address();
            ClientProcess provider =
                    ClientProcess.start(python, ClientWorkspace.at(servers, folder, "provider"));
            try {
                provider.call("open", "what", "naming");
                // The nodes may not probe this address.
                provider.call("register", "service", "slow", "ip", "20.18.7.1", "port", "8080");
                Curl watcher = cluster.nodes().get(1).curl();
                await().untilAsserted(
                                () -> assertThat(watcher.instances("slow")).contains("20.18.7.1"));
                NodeProcess home = connections(first).isEmpty() ? last : first;

                assertThat(pharos(home, "drain").status()).isZero();

                assertThat(connections(home)).isEmpty();
                await().during(PYTHON_MOVE)
                        .failFast(() -> assertThat(watcher.instances("slow")).contains("20.18.7.1"))
                        .until(() -> true);
            } finally {
                provider.kill();
            }
        }
    }

    /** If an abandoned connection fails, the Python SDK also replaces its working connection. */
    @Test
    void closesOnlyTheAbandonedConnectionsOfAPythonClient() throws IOException {
        ClientRelease python = ClientRelease.PYTHON_3_2;
        assumeThat(python.missing()).isEmpty();
        Path folder = FOLDER.resolve("abandoned");
        try (NodeCluster cluster = NodeCluster.start(folder, 1)) {
            NodeProcess node = cluster.nodes().getFirst();
            ClientProcess provider =
                    ClientProcess.start(
                            python, ClientWorkspace.at(node.address(), folder, "provider"));
            try {
                provider.call("open", "what", "naming");
                provider.call("register", "service", "kept", "ip", "20.18.7.1", "port", "8080");
                Set<String> working = connections(node);

                for (int count = 0; count < ABANDONED_CONNECTIONS; count++) {
                    provider.call("abandon-connection");
                }

                assertThat(connections(node)).hasSize(working.size() + ABANDONED_CONNECTIONS);
                await().atMost(PYTHON_ABANDONED.plusMinutes(1))
                        .during(Duration.ofSeconds(3))
                        .failFast(() -> assertThat(connections(node)).containsAll(working))
                        .until(() -> connections(node), working::equals);
                assertThat(node.curl().instances("kept")).contains("20.18.7.1");
            } finally {
                provider.kill();
            }
        }
    }

    private static Set<String> connections(NodeProcess node) {
        return Pattern.compile("\"connectionId\":\"[^\"]+")
                .matcher(node.curl().ask("GET", "/v2/core/loader/current"))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    /** Drains and stops the node, and starts it again with the current release. */
    private static void restart(NodeProcess node, List<BusyClient> clients) {
        assertThat(pharos(node, "drain"))
                .isEqualTo(new Cli.Result(0, "drained; the node can be stopped"));
        try (Curl curl = new Curl(node.address())) {
            assertThat(curl.send("GET", READINESS).statusCode()).isEqualTo(503);
            assertThat(RaftRoles.seenBy(curl).leader().orElseThrow().address())
                    .isNotEqualTo(node.address());
        }
        node.stop();
        node.restartWith(ServerBuild.current());
        try (Curl curl = new Curl(node.address())) {
            await().untilAsserted(curl::assertTakesPart);
        }
        clients.forEach(client -> client.awaitRounds(4));
    }

    private static Cli.Result pharos(NodeProcess node, String command) {
        return Cli.run(command, "--data", node.folder().resolve("data").toString());
    }

    private static void underLoad(
            Kind kind,
            String name,
            int grpcClients,
            BiConsumer<NodeCluster, List<BusyClient>> maintenance)
            throws IOException {
        assumeThat(kind.isInstalled()).as("%s is installed", kind).isTrue();
        Path folder = FOLDER.resolve(name);
        try (NodeCluster cluster = NodeCluster.start(folder, 3);
                ShippedProxy proxy =
                        new ShippedProxy(kind, folder.resolve("proxy"), cluster.nodes())) {
            for (NodeProcess node : cluster.nodes()) {
                try (Curl curl = new Curl(node.address())) {
                    ClientFixture.warm(curl);
                }
            }
            run(
                    proxy.address(),
                    folder,
                    grpcClients,
                    clients -> maintenance.accept(cluster, clients));
        }
    }

    private static void run(
            String server, Path folder, int grpcClients, Consumer<List<BusyClient>> maintenance)
            throws IOException {
        List<BusyClient> clients = new ArrayList<>();
        Set<String> all = new TreeSet<>();
        try {
            for (int i = 0; i <= grpcClients; i++) {
                ClientRelease release = i == 0 ? ClientRelease.NACOS_1_4 : ClientRelease.NACOS_2_5;
                String ip = "127.0.9." + (i + 1);
                clients.add(new BusyClient(release, server, folder, ip));
                all.add(ip + ":8080");
            }
            clients.forEach(BusyClient::open);
            for (BusyClient client : clients) {
                client.start(all);
            }
            clients.forEach(client -> client.awaitRounds(2));
            maintenance.accept(clients);
            for (BusyClient client : clients) {
                client.verify();
            }
        } finally {
            clients.forEach(BusyClient::close);
        }
    }
}
