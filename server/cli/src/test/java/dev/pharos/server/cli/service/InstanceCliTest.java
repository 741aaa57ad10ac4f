package dev.pharos.server.cli.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.cli.config.CliNode;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that change one instance, and the clients that the console lists. */
final class InstanceCliTest {
    private static final String LIST = "/v1/ns/instance/list?serviceName=orders";

    @TempDir Path folder;

    private static RpcProbe register(RunningNode node, String service, int port) {
        RpcProbe client =
                RpcProbe.to(node.assembly().grpcPort())
                        .setUp("{\"labels\":{\"AppName\":\"unknown\"}}");
        String request =
                """
                {"type": "registerInstance", "serviceName": "%s", "groupName": "DEFAULT_GROUP",
                 "instance": {"ip": "127.0.0.1", "port": %d}}
                """
                        .formatted(service, port);
        client.ask("InstanceRequest", request);
        return client;
    }

    @Test
    void instanceOfAGrpcClientStaysAndCanBeDisabled() throws Exception {
        try (CliNode at = new CliNode(folder);
                RpcProbe _ = register(at.running(), "orders", 81)) {
            RunningNode node = at.running();
            String instance = "/v1/ns/instance?serviceName=orders&ip=127.0.0.1&port=81";
            assertThat(node.ask("DELETE", instance, "").body()).isEqualTo("ok");
            assertThat(at.as("ann", "service show orders").exits(0).err())
                    .contains("cannot be deregistered over HTTP", "pharos service disable");
            assertThat(at.as("ann", "service deregister orders 127.0.0.1:81").exits(1).out())
                    .contains("stays registered", "pharos service disable orders 127.0.0.1:81");
            assertThat(node.ask("GET", LIST, "").body()).contains("\"port\":81");

            at.as("ann", "service disable orders 127.0.0.1:81").exits(0);
            assertThat(node.ask("GET", LIST, "").body()).doesNotContain("\"port\":81");
            at.as("ann", "service enable orders 127.0.0.1:81").exits(0);
            assertThat(node.ask("GET", LIST, "").body()).contains("\"port\":81");
        }
    }

    @Test
    void instancesThatWereRegisteredOverHttpAreDeregistered() throws Exception {
        try (CliNode at = new CliNode(folder)) {
            String instance = "/v1/ns/instance?serviceName=orders&ip=127.0.0.1";
            at.running().ask("POST", instance, "port=81");
            at.running().ask("POST", instance, "port=82&ephemeral=false");
            assertThat(at.as("ann", "service show orders").exits(0).err()).isEmpty();
            at.as("ann", "service deregister orders 127.0.0.1:81").exits(0);
            at.as("ann", "service deregister orders 127.0.0.1:82").exits(0);
            assertThat(at.running().ask("GET", LIST, "").body()).contains("\"hosts\":[]");
            assertThat(at.as("ann", "service deregister orders 127.0.0.1:81").exits(1).err())
                    .contains("has no instance 127.0.0.1:81");
            at.as("ann", "service disable other 127.0.0.1:81").exits(1);
            at.as("ann", "service disable orders 127.0.0.1").exits(2);
        }
    }

    @Test
    void programsWithoutANameAtOneAddressAreListedApart() throws Exception {
        try (RunningNode node =
                        new RunningNode(Settings.standard().with(SettingKeys.AUTH_CONSOLE, false));
                RpcProbe _ = register(node, "provider", 81);
                RpcProbe _ = register(node, "consumer", 82)) {
            node.ask("POST", "/v1/ns/instance", "serviceName=by-hand&ip=127.0.0.1&port=83");
            String answer = node.ask("GET", "/v3/console/ops/clients", "").body();
            assertThat(Json.parse(answer).object("data").orElseThrow().objects("pageItems"))
                    .map(
                            one ->
                                    one.flag("byAddress", false)
                                            + " "
                                            + one.objects("registered").stream()
                                                    .map(service -> service.text("serviceName", ""))
                                                    .toList())
                    .containsExactlyInAnyOrder(
                            "false [provider]", "false [consumer]", "true [by-hand]");
        }
    }
}
