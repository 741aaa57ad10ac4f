package dev.pharos.server.api.naming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.grpc.TcpRelay;
import dev.pharos.server.settings.Settings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that the evidence about lost providers arrives from real sockets. */
final class LostConnectionsTest {
    private final RunningNode node;
    private final List<AutoCloseable> opened = new ArrayList<>();

    private record Provider(RpcProbe client, TcpRelay relay) {}

    LostConnectionsTest() throws Exception {
        node = new RunningNode(Settings.standard()).asOperator();
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : opened) {
            one.close();
        }
        node.close();
    }

    @Test
    void removesAProviderIfAnotherConnectionOnItsPathAnswersAPing() throws IOException {
        RpcProbe carts = register("carts", "127.0.0.21").client();
        register("orders", "127.0.0.22").relay().reset();

        await().untilAsserted(
                        () -> {
                            // Without an SDK's health checks, this provider would be lost too.
                            carts.ask("HealthCheckRequest", "{}");
                            assertThat(list("orders")).doesNotContain("127.0.0.22");
                        });
        assertThat(list("carts")).contains("127.0.0.21");
    }

    @Test
    void keepsAProviderIfTheOtherConnectionOnItsPathHangs() throws IOException {
        register("carts", "127.0.0.21").relay().dropTraffic();
        register("orders", "127.0.0.22").relay().endOutput();

        await().until(() -> unconfirmed("orders"), seen -> seen.contains("127.0.0.22"));
        assertThat(list("orders")).contains("\"healthy\":true");
    }

    private Provider register(String service, String ip) throws IOException {
        TcpRelay relay = new TcpRelay(node.assembly().grpcPort());
        RpcProbe client = RpcProbe.to(relay.port());
        opened.addAll(List.of(client, relay));
        client.setUp("{\"labels\": {\"module\": \"naming\"}}");
        String request =
                """
                {"type": "registerInstance", "groupName": "DEFAULT_GROUP", "serviceName": "%s",
                 "instance": {"ip": "%s", "port": 80}}"""
                        .formatted(service, ip);
        assertThat(RpcProbe.json(client.ask("InstanceRequest", request)))
                .contains("\"resultCode\":200");
        return new Provider(client, relay);
    }

    private String list(String service) {
        return node.answer("GET", "/v1/ns/instance/list?serviceName=" + service, "");
    }

    private String unconfirmed(String service) {
        return node.answer("GET", "/v3/admin/ops/instance/unconfirmed?serviceName=" + service, "");
    }
}
