package dev.pharos.testkit.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.pharos.server.bootstrap.cluster.StateProbe;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.tls.ClientTls;
import dev.pharos.server.tls.NamedFile;
import dev.pharos.server.tls.TrustFile;
import dev.pharos.testkit.cluster.TestCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which clients accept a certificate that was issued for another address. */
final class OtherHostNameTest {
    private static final String HOST = "127.0.0.2";

    @Test
    void onlyAClientThatVerifiesCertificatesRefusesIt(@TempDir Path folder) throws IOException {
        TestCertificate certificate = TestCertificate.in(folder, "node");
        HttpsServer server = HttpsServer.create(new InetSocketAddress(HOST, 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(certificate.client(certificate)));
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody()
                                .write("{\"startup_mode\":\"cluster\"}".getBytes(UTF_8));
                    }
                });
        server.start();
        try {
            var address = new NodeAddress(HOST, server.getAddress().getPort());
            String base = "https://" + address;
            var trusted = new TrustFile(new NamedFile("--cacert", certificate.chain()), "");
            var tls = new ClientTls(Optional.of(trusted), Optional.empty());

            assertThat(new StateProbe("", Optional.empty()).ask(address)).isPresent();
            assertThat(NodeClient.forOwnNode(base, tls, "").find("/", Map.of()).isSuccess())
                    .isTrue();
            assertThatThrownBy(() -> new NodeClient(base).withTls(tls).find("/", Map.of()))
                    .hasMessageContaining("valid for this host name");
        } finally {
            server.stop(0);
        }
    }
}
