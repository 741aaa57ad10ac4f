package dev.pharos.testkit.client;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the agents of nacos-client 3.1 and 3.2, which ask for changes every ten seconds. */
@EnabledIfSystemProperty(
        named = "tests.clients",
        matches = "true",
        disabledReason = "only with --clients")
final class AgentClientIT {
    private static final String NAME = "planner 2";
    private static final String[] FIRST = {"name", NAME, "version", "1.0", "port", "7001"};

    private final ClientFixture fixture = new ClientFixture("agents");

    @AfterEach
    void close() {
        fixture.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"NACOS_3_1", "NACOS_3_2"})
    void findsAgentsWithTheirEndpoints(ClientRelease release) {
        ClientProcess subscriber = fixture.client(release, "subscriber");
        ClientProcess provider = fixture.client(release, "provider");
        subscriber.call("agent-subscribe", "name", NAME);
        provider.call("agent-register", FIRST);
        provider.call("agent-release", FIRST);
        subscriber.expectAgent(NAME, "1.0", List.of("http://127.0.0.1:7001"));

        provider.call("agent-deregister", FIRST);
        subscriber.expectAgent(NAME, "1.0", List.of());
        provider.call("agent-release", "name", NAME, "version", "1.1");
        provider.call(
                "agent-register", "name", NAME, "version", "1.1", "port", "7002", "port", "7003");
        subscriber.expectAgent(
                NAME, "1.1", List.of("http://127.0.0.1:7002", "http://127.0.0.1:7003"));

        provider.kill();
        subscriber.expectAgent(NAME, "1.1", List.of());
    }
}
