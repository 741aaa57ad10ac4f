package dev.pharos.testkit.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The official tools for skills and prompts, with a node that requires logins. */
@EnabledIfSystemProperty(
        named = "tests.clients",
        matches = "true",
        disabledReason = "only with --clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SkillsClientIT {
    private static final String MAIN = "---\nname: %s\ndescription: Fills forms\n---\n# PDF\n";
    private static final byte[] BINARY = {0, -1, 2};

    private ClientFixture fixture;
    private Path folder;

    @BeforeAll
    void start(@TempDir Path temp) throws Exception {
        assumeThat(NpmClient.possible()).as("node and npm are installed").isTrue();
        folder = temp;
        fixture =
                new ClientFixture(
                        "skills",
                        "pharos.auth.first-admin=false",
                        "nacos.core.auth.enabled=true",
                        "nacos.ai.skill.registry.enabled=true");
        fixture.curl().ask("POST", "/v1/auth/users/admin", "password", "secret");
        upload("pdf");
        cli("skill-review", "pdf");
        cli("skill-release", "pdf", "--version", "0.0.1");
        publishPrompt("hello", "1.0.0");
    }

    @AfterAll
    void stop() {
        if (fixture != null) {
            fixture.close();
        }
    }

    @Test
    void nacosCliManagesAndGetsASkill() throws Exception {
        upload("forms");
        cli("skill-review", "forms");
        cli("skill-tags", "forms", "--tags", "office,paper");
        assertThat(cli("skill-list")).contains("forms", "Fills forms");
        assertThat(cli("skill-describe", "forms")).contains("0.0.1", "online", "office");

        cli("skill-offline", "forms");
        assertThat(fixture.askAsOperator("GET", "/v3/admin/ai/skills", "skillName", "forms"))
                .contains("\"enable\":false");
        cli("skill-online", "forms");
        cli("skill-get", "forms", "-o", "got");
        expectFiles(folder.resolve("got/forms"));
    }

    @Test
    void nacosCliSyncsASkill() throws Exception {
        upload("synced");
        cli("skill-review", "synced");
        String server = "server=" + fixture.node().address();
        cli(
                "profile",
                "set",
                "default",
                server,
                "auth-type=nacos",
                "username=nacos",
                "password=secret");

        cli("skill-sync", "mode", "nacos");
        cli("skill-sync", "add", "synced", "--non-interactive");

        assertThat(cli("skill-sync", "status")).containsPattern("synced +Synced +0.0.1");
        expectFiles(folder.resolve(".nacos-cli/skill-sync/profiles/default/skill-repo/synced"));
    }

    @Test
    void npxSkillsAddsAPublicSkill() throws Exception {
        cli("skill-scope", "pdf", "--scope", "PUBLIC");
        String base = "http://" + fixture.node().address() + "/nacos/registry/public";

        run(
                List.of(
                        program("skills"),
                        "add",
                        base,
                        "--skill",
                        "pdf",
                        "--agent",
                        "claude-code",
                        "--yes"));

        expectFiles(folder.resolve(".claude/skills/pdf"));
    }

    @ParameterizedTest
    @CsvSource({"NACOS_3_2,grpc", "NACOS_3_2,http", "PYTHON_3_2,grpc", "PYTHON_3_2,http"})
    void sdkReadsSkillsAndFollowsAPrompt(ClientRelease release, String transport) {
        assumeThat(release.missing()).isEmpty();
        String name = release + "-" + transport;
        publishPrompt(name, "1.0.0");
        ClientProcess client =
                fixture.clientWith(
                        release,
                        name,
                        Map.of(
                                "username",
                                "nacos",
                                "password",
                                "secret",
                                "nacosAiTransportMode",
                                transport));

        assertThat(
                        client.call("ai-get", "what", "skill", "name", "pdf", "label", "latest")
                                .need("files"))
                .contains("pdf/SKILL.md", "pdf/scripts/__init__.py");
        assertThat(client.attempt("ai-get", "what", "prompt", "name", "missing").need("error"))
                .contains("not found");
        assertThat(
                        client.call("ai-get", "what", "prompt", "name", "hello", "version", "1.0.0")
                                .need("text"))
                .isEqualTo("1.0.0 for you");
        client.call("ai-get", "what", "subscription", "name", name);
        publishPrompt(name, "1.0.1");
        client.expectLogged("the prompt is now 1.0.1");
    }

    private void publishPrompt(String name, String version) {
        fixture.askAsOperator(
                "POST",
                "/v3/admin/ai/prompt",
                "promptKey",
                name,
                "version",
                version,
                "template",
                version + " for {{who}}",
                "variables",
                "[{\"name\":\"who\",\"defaultValue\":\"you\"}]");
    }

    private void upload(String name) throws Exception {
        Path scripts =
                Files.createDirectories(folder.resolve("sources").resolve(name).resolve("scripts"));
        Files.writeString(scripts.resolveSibling("SKILL.md"), MAIN.formatted(name));
        Files.createFile(scripts.resolve("__init__.py"));
        Files.write(scripts.resolve("logo.png"), BINARY);
        cli("skill-upload", "sources/" + name);
    }

    private static void expectFiles(Path skill) {
        assertThat(skill.resolve("SKILL.md")).hasContent(MAIN.formatted(skill.getFileName()));
        assertThat(skill.resolve("scripts/__init__.py")).isEmptyFile();
        assertThat(skill.resolve("scripts/logo.png")).hasBinaryContent(BINARY);
    }

    /** Runs nacos-cli. Without a host, it would call a public server. */
    private String cli(String... arguments) throws Exception {
        String port = fixture.node().address().split(":", -1)[1];
        List<String> command =
                new ArrayList<>(
                        List.of(
                                program("nacos-cli"),
                                "--host",
                                "127.0.0.1",
                                "--port",
                                port,
                                "-u",
                                "nacos",
                                "-p",
                                "secret"));
        command.addAll(List.of(arguments));
        return run(command);
    }

    private static String program(String name) {
        return NpmClient.prepared()
                .resolve("node_modules/.bin/" + name)
                .toAbsolutePath()
                .toString();
    }

    /** Runs a program without telemetry, and with the temporary folder as its home. */
    private String run(List<String> command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment()
                .putAll(
                        Map.of(
                                "HOME",
                                folder.toString(),
                                "DISABLE_TELEMETRY",
                                "1",
                                "DO_NOT_TRACK",
                                "1"));
        Process process = builder.directory(folder.toFile()).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
