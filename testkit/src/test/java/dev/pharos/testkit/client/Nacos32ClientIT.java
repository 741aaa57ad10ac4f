package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** nacos-client 3.2: gRPC. {@link SkillsClientIT} tests its skills and prompts. */
@UnderTest(ClientRelease.NACOS_3_2)
@Thorough
final class Nacos32ClientIT implements GrpcClient {
    private static final Pattern CONNECTION = Pattern.compile("\"connectionId\":\"[^\"]+\"");

    @Test
    @DisplayName("missing resources")
    void learnsWhatIsMissingAndKeepsItsConnection() throws IOException {
        try (ClientFixture fixture = new ClientFixture("unsupported")) {
            ClientProcess client = fixture.client(ClientRelease.NACOS_3_2, "client");
            client.call("mcp-release", "name", "weather", "version", "1.0.0");
            client.call("ai-get", "what", "mcp", "name", "weather");
            List<String> before = connections(fixture);

            assertThat(error(client, "prompt")).contains("prompt any not found");
            // Version 3.2.1 reads agent specs as plain configurations, which no server can refuse.
            assertThat(client.call("ai-get", "what", "agentspec", "name", "any").find("spec"))
                    .contains("null");

            assertThat(client.attempt("ai-get", "what", "mcp", "name", "weather").find("version"))
                    .contains("1.0.0");
            assertThat(connections(fixture)).isNotEmpty().containsAll(before);
        }
    }

    private static String error(ClientProcess client, String what) {
        return client.attempt("ai-get", "what", what, "name", "any").need("error");
    }

    private static List<String> connections(ClientFixture fixture) {
        String listed = fixture.askAsOperator("GET", "/v3/admin/core/loader/current");
        return CONNECTION.matcher(listed).results().map(MatchResult::group).toList();
    }
}
