package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.folder.DataFolder;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Agents and MCP servers in the tables of Nacos. */
@Tag("all")
final class AgentTablesTest {
    private static final String API = "/v3/admin/ai/a2a";
    private static final String MCP = "/v3/admin/ai/mcp";
    private static final String CARD =
            """
            {"name":"天气 1","version":"%s","url":"http://card","preferredTransport":"JSONRPC",\
            "protocolVersion":"0.3.0","registrationType":"URL"}\
            """;
    private static final String INDEX =
            """
            {"name":"天气 1","version":"1","latestPublishedVersion":"1","versionDetails":\
            [{"version":"1","latest":true}],"registrationType":"URL"}\
            """;
    private static final String ID = "____:天气_032_049";

    @Test
    void takesOverChangesAndRemovesThem(@TempDir Path folder) {
        try (MariaDb server = MariaDb.start(folder.resolve("db"))) {
            NacosDatabase.create(server);
            insert(server, "agent", ID, INDEX);
            insert(server, "agent-version", ID + "-1", CARD.formatted("1"));
            try (NodeProcess node =
                            NodeProcess.start(folder.resolve("node"), NacosDatabase.flags(server));
                    Curl curl = new Curl(node.address())) {
                String token =
                        DataFolder.operatorToken(node.folder().resolve("data")).orElseThrow();
                assertThat(curl.ask("GET", API, "accessToken", token, "agentName", "天气 1"))
                        .contains("http://card");

                curl.ask("PUT", API, "accessToken", token, "agentCard", CARD.formatted("2"));
                curl.ask("DELETE", API, "accessToken", token, "agentName", "天气 1", "version", "1");
                assertThat(server.rows("nacos", "SELECT data_id, app_name FROM config_info"))
                        .containsExactlyInAnyOrder(List.of(ID, "天气 1"), List.of(ID + "-2", "天气 1"));
                assertThat(server.rows("nacos", "SELECT tag_name FROM config_tags_relation"))
                        .containsExactlyInAnyOrder(
                                List.of("nacos.internal.config=agent"),
                                List.of("nacos.internal.config=agent-version"));

                curl.ask(
                        "POST",
                        MCP,
                        "accessToken",
                        token,
                        "serverSpecification",
                        "{\"name\":\"m\",\"version\":\"1\"}");
                curl.ask("DELETE", MCP, "accessToken", token, "mcpName", "m");
                curl.ask("DELETE", API, "accessToken", token, "agentName", "天气 1");
                assertThat(server.rows("nacos", "SELECT data_id FROM config_info")).isEmpty();
            }
        }
    }

    private static void insert(MariaDb server, String group, String dataId, String content) {
        server.run(
                "nacos",
                "INSERT INTO config_info (data_id, group_id, tenant_id, content, md5, type)"
                        + " VALUES ('%s', '%s', '', '%3$s', MD5('%3$s'), 'json')"
                                .formatted(dataId, group, content));
    }
}
