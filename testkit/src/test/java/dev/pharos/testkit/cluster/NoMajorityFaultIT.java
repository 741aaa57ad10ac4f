package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests what clients and operators get from a node that has lost its majority. */
final class NoMajorityFaultIT {
    @Test
    void deadPersistentInstanceKeepsItsHealthAndCommandsWarnWithTheAge() throws IOException {
        try (NodeCluster cluster = NodeCluster.start(Path.of("target", "no-majority"), 2)) {
            NodeProcess survivor = cluster.awaitLeader();
            try (Curl curl = new Curl(survivor.address())) {
                String port;
                try (var provider = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
                    port = String.valueOf(provider.getLocalPort());
                    String[] instance = {
                        "serviceName", "db", "ip", "127.0.0.1", "port", port, "ephemeral", "false"
                    };
                    await().until(
                                    () ->
                                            curl.send("POST", "/v1/ns/instance", instance)
                                                    .statusCode(),
                                    seen -> seen == 200);
                    cluster.nodes().stream()
                            .filter(one -> !one.equals(survivor))
                            .forEach(NodeProcess::kill);
                }
                // A leader would have found the provider dead within these 20 seconds.
                await().until(() -> secondsWithoutLeader(curl), seen -> seen >= 20);

                assertThat(curl.healthyInstances("db")).contains(port);
                assertThat(Cli.run("service", "list", "--server", survivor.address()).text())
                        .containsPattern("pharos: warning: This node has had no leader for \\d+ s")
                        .contains("Persistent instances keep their last known health");

                survivor.stop();
                survivor.restart();
                await().untilAsserted(
                                () ->
                                        assertThat(
                                                        Cli.run(
                                                                        "service",
                                                                        "list",
                                                                        "--server",
                                                                        survivor.address())
                                                                .text())
                                                .contains("since it started"));
            }
        }
    }

    private static int secondsWithoutLeader(Curl curl) {
        return curl.send("GET", "/v1/ns/instance/list", "serviceName", "db")
                .headers()
                .firstValue("Pharos-Out-Of-Date")
                .map(text -> Integer.parseInt(text.replaceAll("\\D", "")))
                .orElse(0);
    }
}
