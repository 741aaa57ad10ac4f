package dev.pharos.testkit.client;

import static dev.pharos.testkit.client.SeenInstance.addresses;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.pharos.testkit.client.ShippedProxy.Kind;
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
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Tests clients that know a cluster by one name, behind which nodes come and go. */
final class ProxyClientIT {
    private static final Path FOLDER = Path.of("target", "clients", "proxy");
    private static final String SERVICE = "behind";
    private static final String CONFIG = "behind.properties";

    /** HTTP clients that have lost their node may take 60 s before they ask again. */
    private static final Duration SOON = Duration.ofMinutes(2);

    @Test
    void servesClientsWhileEachNodeIsReplaced() throws IOException {
        assumeThat(Kind.NGINX.isInstalled()).as("nginx is installed").isTrue();
        try (NodeCluster cluster = NodeCluster.start(FOLDER, 3);
                ShippedProxy proxy =
                        new ShippedProxy(Kind.NGINX, FOLDER.resolve("nginx"), cluster.nodes())) {
            for (NodeProcess node : cluster.nodes()) {
                try (Curl curl = new Curl(node.address())) {
                    ClientFixture.warm(curl);
                }
            }
            List<ClientProcess> clients = new ArrayList<>();
            try {
                Set<String> all = open(proxy, clients);
                for (NodeProcess node : cluster.nodes()) {
                    node.kill();
                    String content = "without " + node.address();
                    clients.getFirst().publish(CONFIG, content);
                    for (ClientProcess client : clients) {
                        client.expectContent(CONFIG, content, SOON);
                        Awaitility.await("list " + content)
                                .atMost(SOON)
                                .untilAsserted(() -> client.assertFinds(SERVICE, all));
                    }
                    node.restart();
                    cluster.awaitLeader();
                }
            } finally {
                clients.forEach(ClientProcess::close);
            }
        }
    }

    /** Starts a client of each release, which registers, subscribes and listens. */
    private static Set<String> open(ShippedProxy proxy, List<ClientProcess> clients) {
        Set<String> all = new TreeSet<>();
        for (ClientRelease release : ClientRelease.values()) {
            if (!release.isOptional() && release.possible()) {
                ClientProcess client =
                        ClientProcess.start(
                                release,
                                ClientWorkspace.at(proxy.address(), FOLDER, release.name()));
                clients.add(client);
                client.open();
                String ip = "20.18.9." + clients.size();
                client.call("register", ClientScenario.instance(SERVICE, ip));
                client.call("subscribe", "service", SERVICE);
                client.call("listen", "dataId", CONFIG);
                all.add(ip + ":8080");
            }
        }
        for (ClientProcess client : clients) {
            client.expectInstances(SERVICE, seen -> addresses(seen).equals(all), SOON);
        }
        return all;
    }
}
