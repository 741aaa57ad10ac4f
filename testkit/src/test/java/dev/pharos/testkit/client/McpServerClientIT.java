package dev.pharos.testkit.client;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the AI service of nacos-client 3.1, which asks for changes every ten seconds. */
final class McpServerClientIT {
    private static final String[] OFFERED = {"name", "weather", "ip", "127.0.0.1", "port", "7001"};

    private final ClientFixture fixture = new ClientFixture("mcp");

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void findsServersWithTheirAddresses() {
        ClientProcess subscriber = fixture.client(ClientRelease.NACOS_3_1, "subscriber");
        ClientProcess provider = fixture.client(ClientRelease.NACOS_3_1, "provider");
        subscriber.call("mcp-subscribe", "name", "weather");
        release(provider, "1.0.0");
        provider.call("mcp-register", OFFERED);
        subscriber.expectMcpServer("weather", "1.0.0", List.of("127.0.0.1:7001/sse"));

        provider.call("mcp-deregister", OFFERED);
        subscriber.expectMcpServer("weather", "1.0.0", List.of());
        release(provider, "1.1.0");
        provider.call("mcp-register", OFFERED);
        subscriber.expectMcpServer("weather", "1.1.0", List.of("127.0.0.1:7001/sse"));

        provider.kill();
        subscriber.expectMcpServer("weather", "1.1.0", List.of());
    }

    private static void release(ClientProcess provider, String version) {
        provider.call("mcp-release", "name", "weather", "version", version);
    }
}
