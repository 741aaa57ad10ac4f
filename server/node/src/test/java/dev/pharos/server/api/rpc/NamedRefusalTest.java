package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Refusals that come from neither the log nor the database name their node in a cluster. */
final class NamedRefusalTest {
    private static final String NAME = "node [^ ]+:[0-9]+: ";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void namesTheNodeOnceUnlessItRunsAlone(boolean isStandalone) {
        Settings settings =
                Settings.standard()
                        .with(SettingKeys.STANDALONE, isStandalone)
                        .with(SettingKeys.PUSH_MEMORY, 5_000L);
        try (RpcNode node = new RpcNode(settings, InMemoryStorage.components())) {
            var client = node.client();
            String overGrpc =
                    IntStream.range(0, 100)
                            .mapToObj(
                                    i ->
                                            "{'subscribe':true,'groupName':'g','serviceName':'s"
                                                    + i
                                                    + "'}")
                            .map(json -> RpcNode.ask(client, "SubscribeServiceRequest", json))
                            .filter(answer -> answer.integer("errorCode", 0) == 503)
                            .findFirst()
                            .orElseThrow()
                            .text("message", "");
            String overHttp =
                    node.status("POST", "/nacos/v1/core/cluster/form?without=127.0.0.1:1");

            assertThat(overHttp).startsWith("503 ");
            assertThat(overHttp.split(NAME, -1)).as(overHttp).hasSize(isStandalone ? 1 : 2);
            assertThat(overGrpc.split(NAME, -1)).as(overGrpc).hasSize(isStandalone ? 1 : 2);
        }
    }
}
