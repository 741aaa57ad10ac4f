package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the registrations of Go clients at a node that has no memory for more instances. */
final class RequestRetriesTest {
    private static final String GO = "{\"clientVersion\":\"Nacos-Go-Client:v2.2.2\"}";

    private final RpcNode node =
            new RpcNode(
                    Settings.standard()
                            .with(SettingKeys.NAMING_MEMORY, 100_000L)
                            .with(SettingKeys.CLIENT_SHARE, 100),
                    InMemoryStorage.components());
    private final RpcProbe greedy = node.client();
    private final RpcProbe go = node.client(GO);
    private int filled;

    @BeforeEach
    void fill() {
        while (send(greedy, "registerInstance", "s" + filled, "") == 0) {
            assertThat(filled++).isLessThan(1000);
        }
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void retriesOnlyTheRegistrationsThatAGoClientStillWants() {
        assertThat(send(node.client(), "registerInstance", "of-java", "")).isEqualTo(503);
        assertThat(send(go, "registerInstance", "withdrawn", "")).isEqualTo(503);
        assertThat(send(go, "deregisterInstance", "withdrawn", "")).isZero();
        assertThat(send(go, "registerInstance", "wanted", "")).isEqualTo(503);

        for (int i = 0; i < filled; i++) {
            send(greedy, "deregisterInstance", "s" + i, "");
        }

        await().until(() -> isListed("wanted"));
        assertThat(isListed("withdrawn")).isFalse();
        assertThat(isListed("of-java")).isFalse();
    }

    @Test
    void disconnectsAGoClientWhoseRequestDoesNotFit() {
        assertThat(send(go, "registerInstance", "too-large", "x".repeat(3 << 20))).isEqualTo(503);
        assertThat(node.metrics()).contains("\"connectionBasedClientCount\":2");

        await().until(
                        () -> node.metrics(),
                        seen -> seen.contains("\"connectionBasedClientCount\":1"));
    }

    private boolean isListed(String service) {
        return node.http("GET", "/nacos/v1/ns/instance/list?groupName=g&serviceName=" + service)
                .contains("127.0.0.9");
    }

    private static int send(RpcProbe client, String type, String service, String padding) {
        String json =
                """
                {'type':'%s','groupName':'g','serviceName':'%s','padding':'%s',
                 'instance':{'ip':'127.0.0.9','port':80,'metadata':{'m':'%s'}}}
                """
                        .formatted(type, service, padding, "x".repeat(900));
        return RpcNode.ask(client, "InstanceRequest", json).integer("errorCode", 0);
    }
}
