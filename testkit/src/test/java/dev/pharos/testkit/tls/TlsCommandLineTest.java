package dev.pharos.testkit.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.TestCertificate;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Operators' commands at a node that requires a client certificate from its clients. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TlsCommandLineTest {
    private static final Path FOLDER = Path.of("target", "tls-command-line").toAbsolutePath();
    private static final String SERVER = "nacos.remote.server.rpc.tls.";

    private final TestCertificate server = TestCertificate.in(FOLDER.resolve("server"), "server");
    private final TestCertificate client = TestCertificate.in(FOLDER.resolve("client"), "client");
    private final NodeProcess node =
            NodeProcess.start(
                    FOLDER.resolve("node"),
                    "--set",
                    "server.ssl.certificate=" + server.chain(),
                    "--set",
                    "server.ssl.certificate-private-key=" + server.key(),
                    "--set",
                    "server.ssl.client-auth=need",
                    "--set",
                    "server.ssl.trust-certificate=" + client.chain(),
                    "--set",
                    SERVER + "compatibility=false");

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void needsNoOptionsForTheNodeOfADataFolder() {
        await().until(() -> node.output(), seen -> seen.contains("administrator: user nacos"));
        Cli.Result users = Cli.run("user", "list", "--data", "" + node.folder().resolve("data"));

        assertThat(users.text()).contains("nacos");
        assertThat(users.status()).isZero();
    }

    @Test
    void takesCertificatesForAnotherNode() {
        String[] trusting = {"status", "--server", node.address(), "--cacert", "" + server.chain()};

        assertThat(run(trusting, "--cert", "" + client.chain(), "--key", "" + client.key()).text())
                .contains("NODE", "up");
        assertThat(run(trusting).text()).contains("requires a client certificate", "--cert FILE");
        assertThat(run(trusting, "--key", "" + client.key()).text())
                .contains("--key was given without");
        assertThat(run(new String[] {"status", "--server", node.address()}).text())
                .contains("may need https://");
        assertThat(run(new String[] {"status", "--server", "https://" + node.address()}).text())
                .contains("not trusted", "--cacert FILE");
    }

    @Test
    void usesTheCertificatesToFindANodeWithoutAContextPath() {
        NodeProcess atRoot =
                NodeProcess.start(
                        FOLDER.resolve("root"),
                        "--set=server.ssl.certificate=" + server.chain(),
                        "--set=server.ssl.certificate-private-key=" + server.key(),
                        "--set=server.servlet.contextPath=/");
        try {
            String[] words = {"status", "--server", atRoot.address()};

            assertThat(run(words, "--cacert", "" + server.chain()).text()).contains("NODE", "up");
        } finally {
            atRoot.close();
        }
    }

    private static Cli.Result run(String[] words, String... further) {
        String[] all = new String[words.length + further.length];
        System.arraycopy(words, 0, all, 0, words.length);
        System.arraycopy(further, 0, all, words.length, further.length);
        return Cli.run(all);
    }
}
