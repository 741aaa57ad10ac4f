package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.endpoint.Operation;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the setting {@code nacos.extension.ai.enabled}. */
final class AiSwitchTest {
    private final Settings off =
            Settings.standard().with(SettingKeys.AI, false).with(SettingKeys.SKILL_INDEX, true);

    @Test
    void removesTheRoutesAndKeepsTheStoredConfigurations() throws Exception {
        try (RunningNode node = new RunningNode(off).asOperator()) {
            node.publish("nacos-ai-prompt", "hi.json", "{}");

            assertThat(node.assembly().operations())
                    .map(Operation::path)
                    .noneMatch(path -> path.contains("/ai/") || path.startsWith("/registry"));
            assertThat(node.status("GET", "/v3/admin/ai/mcp/list?pageNo=1&pageSize=1"))
                    .isEqualTo(404);
            assertThat(node.answer("GET", "/v3/console/server/state", ""))
                    .contains("\"ai_enabled\":\"false\"");
            assertThat(node.read("nacos-ai-prompt", "hi.json")).isEqualTo("{}");
        }
    }

    @Test
    void tellsGrpcClientsThatTheRegistriesAreOff() {
        try (RpcNode node = new RpcNode(off, InMemoryStorage.components())) {
            RpcProbe client = node.client("{\"abilityTable\":{}}");

            assertThat(RpcProbe.json(client.next())).contains("\"mcp\":false", "\"agent\":false");
            for (String type : List.of("QueryMcpServer", "ReleaseAgentCard", "QueryPrompt")) {
                Payload answer = client.ask(type + "Request", "{}");
                assertThat(answer.type()).isEqualTo(type + "Response");
                assertThat(RpcProbe.json(answer)).contains("501", "nacos.extension.ai.enabled");
            }
        }
    }
}
