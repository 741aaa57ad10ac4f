package dev.pharos.testkit.client;

import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.OperatorLogin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the fuzzy watch of nacos-client 3.1 at a cluster in which other nodes are changed. */
final class PatternWatchClientIT {
    private static final Path FOLDER = Path.of("target", "clients", "patterns");

    /** The client also repeats its request every three minutes, if it missed something. */
    private static final Duration SOON = Duration.ofMinutes(1);

    @Test
    void reportsChangesAtOtherNodesAlsoAfterAReconnect() {
        try (NodeCluster cluster = NodeCluster.start(FOLDER, 3)) {
            cluster.nodes().forEach(PatternWatchClientIT::warm);
            NodeProcess home = cluster.nodes().getFirst();
            NodeProcess other = cluster.nodes().getLast();
            try (ClientProcess watcher = loggedInClient("watcher", home);
                    ClientProcess provider = client("provider", other)) {
                provider.call("register", ClientScenario.instance("shop-a", "20.18.7.1"));
                provider.publish("shop-a.yaml", "one");
                watcher.call("watch-services", "pattern", "shop-*");
                watcher.call("watch-configs", "pattern", "shop-*");
                watcher.expectChange("shop-a", "ADD_SERVICE", SOON);
                watcher.expectChange("shop-a.yaml", "ADD_CONFIG", SOON);

                provider.call("register", ClientScenario.instance("shop-b", "20.18.7.1"));
                watcher.expectChange("shop-b", "ADD_SERVICE", SOON);
                provider.call("deregister", ClientScenario.instance("shop-b", "20.18.7.1"));
                watcher.expectChange("shop-b", "DELETE_SERVICE", SOON);
                provider.publish("shop-b.yaml", "one");
                watcher.expectChange("shop-b.yaml", "ADD_CONFIG", SOON);
                provider.call("remove", "dataId", "shop-b.yaml");
                watcher.expectChange("shop-b.yaml", "DELETE_CONFIG", SOON);

                provider.call("register", ClientScenario.instance("shop-b", "20.18.7.1"));
                watcher.expectChange("shop-b", "ADD_SERVICE", SOON);
                home.kill();
                cluster.awaitLeader();
                provider.call("deregister", ClientScenario.instance("shop-b", "20.18.7.1"));
                provider.call("register", ClientScenario.instance("shop-c", "20.18.7.1"));
                provider.call("remove", "dataId", "shop-a.yaml");
                provider.publish("shop-c.yaml", "one");
                home.restart();
                watcher.expectChange("shop-b", "DELETE_SERVICE", SOON);
                watcher.expectChange("shop-c", "ADD_SERVICE", SOON);
                watcher.expectChange("shop-a.yaml", "DELETE_CONFIG", SOON);
                watcher.expectChange("shop-c.yaml", "ADD_CONFIG", SOON);
                provider.kill();
                watcher.expectChange("shop-a", "DELETE_SERVICE", SOON);
            }
        }
    }

    private static void warm(NodeProcess node) {
        try (Curl curl = new Curl(node.address())) {
            ClientFixture.warm(curl);
        }
    }

    /** A fuzzy watch of configurations needs a login. An API token serves as the password. */
    private static ClientProcess loggedInClient(String name, NodeProcess node) {
        String data = OperatorLogin.dataFolder(node.address());
        String created =
                Cli.run("token", "create", name, "--role", "ROLE_ADMIN", "--data", data).text();
        Map<String, String> properties =
                Map.of(
                        "serverAddr",
                        node.address(),
                        "username",
                        name,
                        "password",
                        created.substring(created.lastIndexOf(' ') + 1));
        return ClientProcess.start(
                        ClientRelease.NACOS_3_1,
                        new ClientWorkspace(name, FOLDER.resolve(name), properties))
                .open();
    }

    private static ClientProcess client(String name, NodeProcess node) {
        return ClientProcess.start(
                        ClientRelease.NACOS_3_1, ClientWorkspace.at(node.address(), FOLDER, name))
                .open();
    }
}
