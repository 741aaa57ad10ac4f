package dev.pharos.testkit.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.server.api.http.AccessListener;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.bootstrap.node.NodeAssembly;
import dev.pharos.server.bootstrap.node.NodeComponents;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.storage.DataFolderStorage;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.testkit.client.GrpcTestClient;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.TestCertificate;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Serves TLS and plain clients at the ports of one node. */
final class TlsNodeTest {
    private static final String PATH = "/nacos/v1/ns/instance/list?serviceName=none";
    private static final String IP = "20.18.7.1";

    @TempDir private Path folder;

    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});
    private TestCertificate certificate;

    @BeforeEach
    void make() {
        certificate = TestCertificate.in(folder, "first");
    }

    @AfterEach
    void close() {
        runtime.close();
    }

    @Test
    void servesBothAtOnePort() throws Exception {
        try (NodeAssembly node = start(settings());
                HttpClient client = client(certificate)) {
            assertThat(get(client, "https", node).statusCode()).isEqualTo(200);
            assertThat(get(client, "http", node).statusCode()).isEqualTo(200);
            try (GrpcTestClient plain = GrpcTestClient.open(node.grpcPort(), IP);
                    GrpcTestClient encrypted =
                            GrpcTestClient.openEncrypted(
                                    node.grpcPort(), IP, certificate.chain())) {
                for (GrpcTestClient each : new GrpcTestClient[] {plain, encrypted}) {
                    assertThat(each.ask("ServerCheckRequest", "{}")).contains("connectionId");
                }
            }
        }
    }

    /** The second request waits in the decoder when the first response is written. */
    @Test
    void answersRequestsThatWereSentAtOnce() throws Exception {
        String one = "GET " + PATH + " HTTP/1.1\r\nHost: a\r\n";
        try (NodeAssembly node = start(settings());
                Socket socket =
                        certificate
                                .client()
                                .getSocketFactory()
                                .createSocket("127.0.0.1", node.httpPort())) {
            socket.setSoTimeout((int) TimeUnit.MINUTES.toMillis(1));
            String both = one + "\r\n" + one + "Connection: close\r\n\r\n";
            socket.getOutputStream().write(both.getBytes(StandardCharsets.US_ASCII));
            InputStream in = socket.getInputStream();
            // Fails unless the node ends the encrypted connection in order.
            String answers = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(answers.split("HTTP/1.1 200 OK", -1)).hasSize(3);
        }
    }

    @Test
    void endsPlainAccess() throws Exception {
        try (NodeAssembly node = start(settings().with(SettingKeys.TLS_PLAIN, false));
                HttpClient client = client(certificate)) {
            assertThat(get(client, "https", node).statusCode()).isEqualTo(200);
            assertThatThrownBy(() -> get(client, "http", node)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void usesAReplacedCertificateAtAllPortsWithoutARestart() throws Exception {
        int console = FreePorts.forNode();
        try (NodeAssembly node = start(settings().with(SettingKeys.CONSOLE_PORT, console))) {
            int[] ports = {node.httpPort(), node.grpcPort(), console};
            for (int port : ports) {
                assertThat(presents(port, certificate)).as("port %d", port).isTrue();
            }

            TestCertificate second = TestCertificate.in(folder, "second");

            for (int port : ports) {
                Awaitility.await("second certificate at port " + port)
                        .pollInterval(Duration.ofMillis(500))
                        .until(() -> presents(port, second));
            }
        }
    }

    @Test
    void servesTheConsolePortWithTlsToo() throws Exception {
        int console = FreePorts.forNode();
        try (NodeAssembly _ = start(settings().with(SettingKeys.CONSOLE_PORT, console));
                HttpClient client = client(certificate)) {
            for (String scheme : new String[] {"https", "http"}) {
                URI page =
                        URI.create(
                                scheme + "://127.0.0.1:" + console + "/v3/console/health/liveness");
                assertThat(get(client, page).statusCode()).as(scheme).isEqualTo(200);
            }
        }
    }

    @Test
    void requiresCertificatesOfHttpClients() throws Exception {
        TestCertificate known = TestCertificate.in(folder.resolve("known"), "known");
        TestCertificate stranger = TestCertificate.in(folder.resolve("stranger"), "stranger");
        Settings strict =
                settings()
                        .with(SettingKeys.HTTP_CLIENT_CERTIFICATE, "need")
                        .with(SettingKeys.HTTP_TRUST, known.chain().toString());
        try (NodeAssembly node = start(strict);
                HttpClient without = client(certificate);
                HttpClient wrong = client(certificate.client(stranger));
                HttpClient right = client(certificate.client(known))) {
            assertThat(get(right, "https", node).statusCode()).isEqualTo(200);
            assertThatThrownBy(() -> get(without, "http", node)).isInstanceOf(IOException.class);
            for (HttpClient refused : new HttpClient[] {without, wrong}) {
                assertThatThrownBy(() -> get(refused, "https", node))
                        .isInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void acceptsPlainHttpBesideCertificatesForASwitchOver() throws Exception {
        Settings switching =
                settings()
                        .with(SettingKeys.HTTP_CLIENT_CERTIFICATE, "need")
                        .with(SettingKeys.TLS_PLAIN, true);
        try (NodeAssembly node = start(switching);
                HttpClient without = client(certificate)) {
            assertThat(get(without, "http", node).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void logsWhyACertificateIsRefusedWithoutTrustedOnes() throws Exception {
        TestCertificate stranger = TestCertificate.in(folder.resolve("stranger"), "stranger");
        try (NodeProcess node =
                NodeProcess.start(
                        folder.resolve("node"),
                        "--set=nacos.remote.server.rpc.tls.enableTls=true",
                        "--set=nacos.remote.server.rpc.tls.mutualAuthEnable=true",
                        "--set=nacos.remote.server.rpc.tls.certChainFile=" + certificate.chain(),
                        "--set=nacos.remote.server.rpc.tls.certPrivateKey=" + certificate.key())) {
            assertThat(node.output())
                    .contains(
                            "plain-text-accepted",
                            "with no client certificate",
                            "set nacos.remote.server.rpc.tls.compatibility=false");
            int port = URI.create("//" + node.address()).getPort() + 1000;
            assertThatThrownBy(
                            () ->
                                    GrpcTestClient.openEncrypted(
                                            port, IP, certificate.chain(), stranger))
                    .hasMessageContaining("UNAVAILABLE");
            Path log = node.folder().resolve("data/logs/nacos.log");
            Awaitility.await()
                    .until(
                            () -> Files.readString(log),
                            seen -> seen.contains("no trusted certificates are set"));
        }
    }

    @Test
    void requiresCertificatesOfGrpcClients() throws Exception {
        TestCertificate known = TestCertificate.in(folder.resolve("known"), "known");
        TestCertificate stranger = TestCertificate.in(folder.resolve("stranger"), "stranger");
        Settings strict =
                settings()
                        .with(SettingKeys.TLS_PLAIN, false)
                        .with(SettingKeys.GRPC_CLIENT_CERTIFICATE, true)
                        .with(SettingKeys.GRPC_TRUST, known.chain().toString());
        try (NodeAssembly node = start(strict)) {
            Path trusted = certificate.chain();
            int port = node.grpcPort();
            try (GrpcTestClient right = GrpcTestClient.openEncrypted(port, IP, trusted, known)) {
                assertThat(right.ask("ServerCheckRequest", "{}")).contains("connectionId");
            }
            assertThatThrownBy(() -> GrpcTestClient.openEncrypted(port, IP, trusted, stranger))
                    .hasMessageContaining("UNAVAILABLE");
            assertThatThrownBy(() -> GrpcTestClient.openEncrypted(port, IP, trusted))
                    .hasMessageContaining("UNAVAILABLE");
        }
    }

    @Test
    void refusesToStartWithoutACertificate() {
        Settings none = Settings.standard().with(SettingKeys.PORT, 0);
        assertThatThrownBy(() -> start(none.with(SettingKeys.GRPC_TLS, true)))
                .isInstanceOf(SettingException.class)
                .hasMessageContaining("certChainFile: empty, but TLS is on");
    }

    private Settings settings() {
        return Settings.standard()
                .with(SettingKeys.PORT, FreePorts.forNode())
                .with(SettingKeys.LISTEN_ADDRESS, "127.0.0.1")
                .with(SettingKeys.ALLOWED_NETWORKS, AllowedNetworks.LOOPBACK)
                .with(SettingKeys.HTTP_TLS, "true")
                .with(SettingKeys.GRPC_TLS, true)
                .with(SettingKeys.GRPC_CERTIFICATE, certificate.chain().toString())
                .with(SettingKeys.GRPC_KEY, certificate.key().toString());
    }

    private NodeAssembly start(Settings settings) throws IOException, SettingException {
        String id = UUID.randomUUID().toString();
        return NodeAssembly.start(
                runtime,
                settings,
                new NodeComponents(
                        Optional.empty(),
                        () ->
                                DataFolderStorage.open(
                                        ComponentSettings.standard().raft(folder.resolve(id), id),
                                        Optional.empty()),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        AccessListener.NONE,
                        new FindingRegistry(),
                        Optional.empty(),
                        new PasswordHasher(/* cost= */ 4)));
    }

    private static HttpClient client(TestCertificate trusted) {
        return client(trusted.client());
    }

    private static HttpClient client(SSLContext context) {
        return HttpClient.newBuilder().sslContext(context).build();
    }

    /** Returns whether a port has this certificate. */
    private static boolean presents(int port, TestCertificate wanted) throws IOException {
        try (Socket socket = wanted.client().getSocketFactory().createSocket("127.0.0.1", port)) {
            ((SSLSocket) socket).startHandshake();
            return true;
        } catch (SSLException _) {
            return false;
        }
    }

    private static HttpResponse<String> get(HttpClient client, String scheme, NodeAssembly node)
            throws IOException, InterruptedException {
        return get(client, URI.create(scheme + "://127.0.0.1:" + node.httpPort() + PATH));
    }

    private static HttpResponse<String> get(HttpClient client, URI uri)
            throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(uri).timeout(Duration.ofMinutes(1)).build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
