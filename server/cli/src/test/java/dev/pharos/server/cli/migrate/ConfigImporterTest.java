package dev.pharos.server.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.cli.config.CliNode;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the command line copies a skill or an MCP server as one thing. */
final class ConfigImporterTest {
    private static final String FILES = "skill_enc.706466__enc.31";
    private static final String STATE =
            """
            {"details":{"description":"","bizTags":"","enable":true,"scope":"PUBLIC"},
             "labels":{},"versions":[]}\
            """;

    private final Settings open =
            Settings.standard()
                    .with(SettingKeys.AUTH_ADMIN, false)
                    .with(SettingKeys.AUTH_CONSOLE, false);
    private final RunningNode source = new RunningNode(open);
    private final RunningNode target = new RunningNode(open);

    ConfigImporterTest() throws Exception {}

    @BeforeEach
    void storeAPublicSkill() {
        source.publish(FILES, "SKILL.md", "of the source");
        source.publish(
                "skill_pdf",
                "skill_index.json",
                "{\"labels\":{},\"versions\":{\"1\":[\"SKILL.md\"]}}");
        source.publish("skill_pdf", "pharos_state.json", STATE);
    }

    @AfterEach
    void close() {
        source.close();
        target.close();
    }

    @Test
    void copyIsPrivate() {
        assertThat(runImport(0)).contains("its copy is private");

        assertThat(target.read(FILES, "SKILL.md")).isEqualTo("of the source");
        assertThat(target.read("skill_pdf", "pharos_state.json")).contains("PRIVATE");
        CliNode.run("migrate compare --nacos % --server %", address(source), address(target))
                .exits(0);
    }

    @Test
    void importsNoPartOfASkillThatTheNodeHasChanged() {
        target.publish(FILES, "SKILL.md", "of the target");

        assertThat(runImport(1)).contains("skill pdf in public");
        assertThat(target.answer("GET", "/v3/admin/cs/config/list", ""))
                .contains("\"totalCount\":1");
    }

    @Test
    void refusesAnMcpServerThatExistsWithAnotherId() {
        String form = "serverSpecification={'name':'w','protocol':'stdio','version':'1'%s}";
        String id = ",'id':'00000000-0000-4000-8000-000000000000'";
        source.answer("POST", "/v3/admin/ai/mcp", form.formatted(id).replace('\'', '"'));
        target.answer("POST", "/v3/admin/ai/mcp", form.formatted("").replace('\'', '"'));

        assertThat(runImport(2)).contains("MCP server w exists already with another id");
    }

    @Test
    void syncPointsAnMcpServerAtItsNewNamespace(@TempDir Path folder) {
        String form =
                "serverSpecification={'name':'w','protocol':'mcp-sse','version':'1'}"
                        + "&endpointSpecification={'type':'REF','data':{'serviceName':'backend'}}";
        assertThat(source.answer("POST", "/v3/admin/ai/mcp", form.replace('\'', '"')))
                .startsWith("200 ");
        target.answer("POST", "/v3/admin/core/namespace", "namespaceId=test&namespaceName=test");
        CliNode.run("config pull % --namespace public --server %", folder, address(source))
                .exits(0);

        CliNode.run("config sync % --namespace test --apply --server %", folder, address(target))
                .exits(0);

        String search = "search=blur&tenant=test&group=mcp-server&dataId=&pageNo=1&pageSize=9";
        assertThat(target.answer("GET", "/v1/cs/configs?" + search, ""))
                .contains("backend")
                .doesNotContain("public");
    }

    private String runImport(int exitCode) {
        return CliNode.run("migrate import --nacos % --server %", address(source), address(target))
                .exits(exitCode)
                .out();
    }

    private static String address(RunningNode node) {
        return "127.0.0.1:" + node.assembly().httpPort();
    }
}
