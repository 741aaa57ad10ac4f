package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.TestCertificate;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Clients at a node that only accepts TLS. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TlsClientIT {
    private static final Path FOLDER = Path.of("target", "clients", "tls").toAbsolutePath();
    private static final String SERVER = "nacos.remote.server.rpc.tls.";
    private static final String CLIENT = "nacos.remote.client.rpc.tls.";

    private final TestCertificate certificate =
            TestCertificate.in(FOLDER.resolve("certificate"), "node");
    private final NodeProcess node =
            NodeProcess.start(
                    FOLDER.resolve("node"),
                    "--set",
                    "server.ssl.enabled=true",
                    "--set",
                    SERVER + "enableTls=true",
                    "--set",
                    SERVER + "compatibility=false",
                    "--set",
                    SERVER + "certChainFile=" + certificate.chain(),
                    "--set",
                    SERVER + "certPrivateKey=" + certificate.key());

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void servesTheJavaClient() {
        Map<String, String> properties =
                Map.of(
                        "serverAddr",
                        node.address(),
                        CLIENT + "enable",
                        "true",
                        CLIENT + "trustCollectionChainPath",
                        certificate.chain().toString());
        ClientWorkspace site =
                new ClientWorkspace("encrypted", FOLDER.resolve("encrypted"), properties);
        try (ClientProcess client = ClientProcess.start(ClientRelease.NACOS_2_5, site).open()) {
            client.call("register", ClientScenario.instance("encrypted", "20.18.7.1"));
            client.call("subscribe", "service", "encrypted");
            client.expectInstances("encrypted", seen -> seen.size() == 1);
            client.call("listen", "dataId", "encrypted");
            client.publish("encrypted", "one");
            client.expectContent("encrypted", "one");
        }
    }

    @Test
    void servesTheCommandLineOfItsFolder() {
        Cli.Result status = Cli.run("status", "--data", node.folder().resolve("data").toString());

        assertThat(status.text()).contains("UP");
        assertThat(status.status()).isZero();
    }
}
