package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a node that cannot accept further subscriptions: existing ones continue. */
final class SubscriptionLimitTest {
    private static final String FULL = SettingKeys.PUSH_MEMORY.name();

    private final RpcNode node =
            new RpcNode(
                    Settings.standard().with(SettingKeys.PUSH_MEMORY, 5_000L),
                    InMemoryStorage.components());
    private final RpcProbe client = node.client();

    /** Subscribes until the node refuses. */
    @BeforeEach
    void fill() {
        assertThat(subscribe("s0").flag("success", false)).isTrue();
        assertThat(listen("c0").flag("success", false)).isTrue();
        int count = 1;
        while (listen("c" + count).flag("success", false)) {
            assertThat(count++).isLessThan(100);
        }
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void renewsExistingSubscriptions() {
        assertThat(listen("new").text("message").orElseThrow()).contains(FULL);
        assertThat(subscribe("new").text("message").orElseThrow()).contains(FULL);
        assertThat(listen("c0").flag("success", false)).isTrue();
        assertThat(subscribe("s0").flag("success", false)).isTrue();
    }

    @Test
    void letsOldClientsPoll() {
        String list = "/nacos/v1/ns/instance/list?serviceName=old&clientIP=127.0.0.1&udpPort=9";
        assertThat(node.http("GET", list, "Nacos-Java-Client:v1.1.3")).contains("\"hosts\":[]");
    }

    private JsonObject listen(String dataId) {
        return RpcNode.ask(
                client,
                "ConfigBatchListenRequest",
                "{'listen':true,'configListenContexts':[{'dataId':'" + dataId + "','group':'g'}]}");
    }

    private JsonObject subscribe(String service) {
        return RpcNode.ask(
                client,
                "SubscribeServiceRequest",
                "{'subscribe':true,'serviceName':'" + service + "','groupName':'g'}");
    }
}
