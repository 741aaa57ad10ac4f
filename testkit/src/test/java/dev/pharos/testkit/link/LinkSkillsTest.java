package dev.pharos.testkit.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.layout.AssetName;
import dev.pharos.testkit.cluster.TestHttp;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A link handles a skill, an MCP server and an agent as one thing. */
@Execution(ExecutionMode.CONCURRENT)
final class LinkSkillsTest {
    private static final String SKILLS = "/v3/admin/ai/skills";
    private static final String MCP = "/v3/admin/ai/mcp";

    @ParameterizedTest
    @ValueSource(strings = {"from", "to"})
    void copiesAndRemovesOnlyWholeObjects(String direction, @TempDir Path folder) throws Exception {
        assumeTrue(LinkedPair.isOtherPharos(), "the other side needs the API for skills");
        try (LinkedPair pair = new LinkedPair(folder)) {
            pair.here.createNamespace();
            Site source = direction.equals("from") ? pair.there : pair.here;
            Site target = direction.equals("from") ? pair.here : pair.there;
            publish(source, "large", "source", 20);
            ask(source, "PUT", SKILLS + "/scope", "skillName", "large", "scope", "PUBLIC");
            publish(source, "both", "source", 1);
            publish(target, "both", "target", 1);
            publish(source, "damaged", "source", 1);
            ConfigKey lost = file(source, "damaged", "source0.md");
            source.curl.remove(lost.group(), lost.dataId(), "tenant", source.namespace);
            addServerAndAgent(source, "1.0.0");
            addServerAndAgent(target, "2.0.0");

            pair.add("--configurations", direction, "--apply");

            awaitDownload(target, "large", 200);
            ConfigKey withheld = file(source, "both", "source0.md");
            String conflicts =
                    pair.here.awaitStatus(
                            "skill damaged needs", "/mcp:maps", "/agent:guide", "24 equal");
            assertThat(conflicts.split("Checklist")[0]).containsOnlyOnce("/skill:both");
            assertThat(conflicts).doesNotContain(withheld.group());
            assertThat(ask(target, "GET", SKILLS, "skillName", "large")).contains("PRIVATE");
            assertThat(download(target, "damaged").statusCode()).isEqualTo(404);
            assertThat(target.content(withheld.group(), withheld.dataId())).isEmpty();
            assertThat(configs(target)).doesNotContain("1.0.0");

            ask(source, "DELETE", SKILLS, "skillName", "large");
            ask(source, "DELETE", SKILLS, "skillName", "damaged");
            pair.here.linkOk("overwrite", "old", withheld.toString());

            awaitDownload(target, "large", 404);
            await().untilAsserted(
                            () ->
                                    assertThat(configs(target))
                                            .doesNotContain("target0.md", "large"));
            assertThat(download(target, "both").body()).contains("source0.md");
            assertThat(configs(target)).as("the other conflicts").doesNotContain("1.0.0");

            ask(source, "PUT", SKILLS + "/scope", "skillName", "both", "scope", "PUBLIC");
            pair.here.linkOk("overwrite", "old", "--all");

            String status = pair.here.awaitStatus("old: in sync", "done            configurations");
            assertThat(status.contains("public at old, but private here"))
                    .isEqualTo(direction.equals("from"));
            assertThat(ask(target, "GET", SKILLS, "skillName", "both")).contains("PRIVATE");
            assertThat(configs(target)).contains("1.0.0").doesNotContain("2.0.0");

            pair.here.linkOk(
                    "change", "old", "--configurations", direction.equals("from") ? "to" : "from");
            publish(target, "turned", "target", 1);
            awaitDownload(source, "turned", 200);
            pair.here.awaitStatus("old: in sync");
            assertThat(ask(source, "GET", SKILLS, "skillName", "both")).contains("PUBLIC");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"from", "to"})
    void aConflictDoesNotKeepACopyPublic(String direction, @TempDir Path folder) throws Exception {
        assumeTrue(LinkedPair.isOtherPharos(), "the other side needs the API for skills");
        try (LinkedPair pair = new LinkedPair(folder)) {
            pair.here.createNamespace();
            Site source = direction.equals("from") ? pair.there : pair.here;
            Site target = direction.equals("from") ? pair.here : pair.there;
            for (String skill : List.of("file", "state", "chosen")) {
                publish(source, skill, "source", 1);
            }
            setScope(source, "PUBLIC", "file", "state");
            pair.link("--configurations", direction);
            setScope(target, "PUBLIC", "file", "state", "chosen");
            ConfigKey lost = file(target, "file", "source0.md");
            target.curl.remove(lost.group(), lost.dataId(), "tenant", target.namespace);
            publish(target, "state", "target", 1);
            pair.here.awaitStatus("old: not in sync", "/skill:file", "/skill:state");
            // The status can be newer than the last poll, so a further copy shows that the link has
            // seen the scopes.
            source.publish("later", "any");
            target.awaitContent("later", "any");
            pair.here.awaitStatus("old: not in sync");

            setScope(source, "PRIVATE", "file", "state");

            for (String skill : List.of("file", "state")) {
                await().untilAsserted(
                                () ->
                                        assertThat(ask(target, "GET", SKILLS, "skillName", skill))
                                                .contains("PRIVATE"));
            }
            assertThat(download(target, "state").body()).contains("target0.md");
            pair.here.linkOk("overwrite", "old", target.namespace + "/skill:file");
            await().until(() -> download(target, "file").statusCode(), status -> status == 200);
            assertThat(ask(target, "GET", SKILLS, "skillName", "chosen")).contains("PUBLIC");
        }
    }

    private static void setScope(Site site, String scope, String... skills) {
        for (String skill : skills) {
            ask(site, "PUT", SKILLS + "/scope", "skillName", skill, "scope", scope);
        }
    }

    private static void addServerAndAgent(Site site, String version) {
        String server = "{'name':'maps','protocol':'stdio','versionDetail':{'version':'%s'}}";
        ask(
                site,
                "POST",
                MCP,
                "serverSpecification",
                json(server, version),
                "toolSpecification",
                json("{'tools':[{'name':'t%s'}]}", version));
        String card =
                "{'name':'guide','version':'%s','protocolVersion':'0.3',"
                        + "'preferredTransport':'JSONRPC','url':'http://127.0.0.1:1'}";
        ask(site, "POST", "/v3/admin/ai/a2a", "agentCard", json(card, version));
    }

    private static String json(String pattern, String version) {
        return pattern.formatted(version).replace('\'', '"');
    }

    private static String configs(Site site) {
        return ask(site, "GET", "/v3/admin/cs/config/list", "pageNo", "1", "pageSize", "100");
    }

    private static String ask(Site site, String method, String path, String... parameters) {
        return site.curl.ask(method, path, Site.concat(parameters, "namespaceId", site.namespace));
    }

    private static ConfigKey file(Site site, String skill, String path) {
        return new AssetName(AssetName.Kind.SKILL, Namespace.of(site.namespace), skill)
                .file("0.0.1", path);
    }

    private static HttpResponse<String> download(Site site, String skill) {
        return site.curl.send(
                "GET", "/v3/client/ai/skills", "namespaceId", site.namespace, "name", skill);
    }

    /** Waits for a status, and requires that no download fails in the meantime. */
    private static void awaitDownload(Site site, String skill, int expected) {
        int status =
                await().pollInterval(Duration.ofMillis(10))
                        .until(
                                () -> download(site, skill).statusCode(),
                                seen -> seen == expected || seen >= 500);
        assertThat(status).isEqualTo(expected);
    }

    private static void publish(Site site, String skill, String prefix, int files)
            throws Exception {
        var body = new ByteArrayOutputStream();
        body.writeBytes(
                ("--boundary\r\nContent-Disposition: form-data; name=\"file\";"
                                + " filename=\"a.zip\"\r\n\r\n")
                        .getBytes(UTF_8));
        try (var zip = new ZipOutputStream(body)) {
            for (int i = -1; i < files; i++) {
                zip.putNextEntry(new ZipEntry(i < 0 ? "SKILL.md" : prefix + i + ".md"));
                zip.write(("---\nname: " + skill + "\ndescription: any\n---\n").getBytes(UTF_8));
            }
        }
        body.writeBytes("\r\n--boundary--\r\n".getBytes(UTF_8));
        URI uri =
                URI.create(
                        "http://%s/nacos%s/upload?namespaceId=%s"
                                .formatted(site.address, SKILLS, site.namespace));
        try (TestHttp http = new TestHttp()) {
            http.send(
                    HttpRequest.newBuilder(uri)
                            .header("Content-Type", "multipart/form-data; boundary=boundary")
                            .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray())),
                    HttpResponse.BodyHandlers.discarding());
        }
        ask(site, "POST", SKILLS + "/submit", "skillName", skill);
    }
}
