package dev.pharos.server.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two Spring applications on one machine both send the name "unknown". */
final class UnnamedClientsTest {
    private static final String LISTEN =
            """
            {"listen": true, "configListenContexts": [{"dataId": "a", "group": "g", "md5": "x"}]}
            """;

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLoginReportHasARowForEachConnection(boolean isEnforced) throws Exception {
        var mode = isEnforced ? SettingKeys.AUTH_CLIENTS : SettingKeys.AUTH_REPORT_ONLY;
        try (CliNode node = new CliNode(folder, Settings.standard().with(mode, true));
                RpcProbe first = listener(node);
                RpcProbe second = listener(node)) {
            register(node, "public", "orders", "127.0.0.7");

            assertThat(rows(node.as("admin", "login-report").out()))
                    .hasSize(2)
                    .allMatch(row -> row.matches("unknown +127.0.0.7:\\d+ .* orders"));
            List.of(first, second).forEach(RpcProbe::close);
            await().untilAsserted(
                            () ->
                                    assertThat(rows(node.as("admin", "login-report").out()))
                                            .singleElement()
                                            .asString()
                                            .matches("unknown +127.0.0.7 .*"));
        }
    }

    @Test
    void listenersShowOnlyTheServicesThatTheUserMayRead() throws Exception {
        try (CliNode node = new CliNode(folder)) {
            node.publish("other", "g", "a", "text");
            register(node, "other", "carts", "127.0.0.7");
            register(node, "public", "orders", "127.0.0.7");
            register(node, "other", "elsewhere", "127.0.0.8");
            String listen = LISTEN.replace("\"md5", "\"tenant\": \"other\", \"md5");
            String command = "config listeners a --group g --namespace other";
            try (RpcProbe first = connect(node);
                    RpcProbe second = connect(node)) {
                first.ask("ConfigBatchListenRequest", listen);
                second.ask("ConfigBatchListenRequest", listen);

                assertThat(rows(node.as("admin", command).out()))
                        .hasSize(4)
                        .allMatch(row -> row.endsWith("carts, orders"));
                assertThat(node.as("guest", command + " --json").out())
                        .contains("carts", "\"count\":1")
                        .doesNotContain("orders", "elsewhere");
            }
        }
    }

    private static List<String> rows(String output) {
        return output.lines().filter(line -> line.contains("unknown")).toList();
    }

    private static RpcProbe connect(CliNode node) {
        return RpcProbe.to(node.running().assembly().grpcPort())
                .setUp("{\"labels\": {\"AppName\": \"unknown\"}}", "127.0.0.7");
    }

    private static RpcProbe listener(CliNode node) {
        RpcProbe client = connect(node);
        client.ask("ConfigBatchListenRequest", LISTEN);
        return client;
    }

    private static void register(CliNode node, String namespace, String service, String ip)
            throws Exception {
        String form =
                "port=80&namespaceId=%s&serviceName=%s&ip=%s&accessToken=%s"
                        .formatted(namespace, service, ip, InMemoryStorage.OPERATOR_TOKEN);
        assertThat(node.running().ask("POST", "/v1/ns/instance", form).body()).isEqualTo("ok");
    }
}
