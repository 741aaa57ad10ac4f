package dev.pharos.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.cli.config.CliNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the safeguards of a namespace mean for an MCP server that uses gRPC. */
final class GuardedEndpointsTest {
    private static final String SETUP =
            "{\"clientVersion\":\"Nacos-Java-Client:v3.1.1\",\"labels\":{\"module\":\"ai\"}}";
    private static final String RELEASE =
            """
        {"namespaceId": "prod", "mcpName": "weather", "serverSpecification":
          {"name": "weather", "protocol": "mcp-sse", "versionDetail": {"version": "1"}}}
        """;
    private static final String REGISTER =
            """
        {"namespaceId": "prod", "mcpName": "weather", "address": "127.0.0.1", "port": 7001,
          "type": "registerEndpoint"}
        """;

    @Test
    void syntaxCheckAcceptsAReleaseAndProtectionRefusesAnEndpoint(@TempDir Path folder)
            throws Exception {
        try (CliNode at = new CliNode(folder);
                RpcProbe provider = RpcProbe.to(at.running().assembly().grpcPort()).setUp(SETUP)) {
            at.as("admin", "namespace create prod").exits(0);
            at.as("admin", "namespace check-syntax prod").exits(0);
            assertThat(RpcProbe.json(provider.ask("ReleaseMcpServerRequest", RELEASE)))
                    .contains("\"resultCode\":200");

            at.as("admin", "namespace protect prod").exits(0);
            assertThat(RpcProbe.json(provider.ask("McpServerEndpointRequest", REGISTER)))
                    .contains("the namespace is protected");

            at.as("admin", "namespace unprotect prod").exits(0);
            assertThat(RpcProbe.json(provider.ask("McpServerEndpointRequest", REGISTER)))
                    .contains("\"resultCode\":200");
        }
    }
}
