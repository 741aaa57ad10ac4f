package dev.pharos.server.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.Phrase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NodeClientTest {
    /** A node that refuses a client may close the connection before its alert is read. */
    @Test
    void namesTheClientCertificateWhenAnEncryptedConnectionBreaks() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
            Thread.startVirtualThread(() -> resetAll(server));
            NodeClient client = new NodeClient("https://127.0.0.1:" + server.getLocalPort());

            assertThatThrownBy(() -> client.find("/", Map.of()))
                    .hasMessageContaining("requires a client certificate, add --cert FILE");
        }
    }

    @Test
    void printsTheReasonOfARefusalWithoutItsEnvelope() {
        assertThat(refusal("{\"code\":30000,\"message\":\"server error\",\"data\":\"why; wait\"}"))
                .hasMessage("node answers 503: why; wait");
        assertThat(refusal("{\"code\":503,\"message\":\"why\",\"data\":false}"))
                .hasMessage("node answers 503: why");
        assertThat(refusal("{\"code\":torn")).hasMessage("node answers 503: {\"code\":torn");
    }

    @Test
    void unwrapsACodedPlainTextError() {
        String error = ",\"error\":{\"en\":\"why\",\"zh\":\"原因\"}}";
        String envelope =
                "{\"code\":21008,\"message\":\"service not exist\",\"data\":\"why\"" + error;
        var plain = NodeClient.Response.of(400, "{\"code\":400,\"message\":\"why\"" + error);

        assertThat(plain.body()).isEqualTo("why");
        assertThat(plain.reason()).isEqualTo(new Phrase("why", "原因"));
        assertThat(NodeClient.Response.of(400, envelope).body()).isEqualTo(envelope);
        assertThat(NodeClient.Response.of(400, envelope).reason()).isEqualTo(plain.reason());
        assertThat(NodeClient.Response.of(400, "older").reason()).isEqualTo(Phrase.of("older"));
    }

    private static IOException refusal(String body) {
        return new NodeClient("node").refused(NodeClient.Response.of(503, body));
    }

    private static void resetAll(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket connection = server.accept()) {
                connection.setSoLinger(true, 0);
                var _ = connection.getInputStream().read();
            } catch (IOException _) {
                // The test has closed the server.
            }
        }
    }
}
