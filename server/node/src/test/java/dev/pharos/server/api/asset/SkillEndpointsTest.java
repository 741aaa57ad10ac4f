package dev.pharos.server.api.asset;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.files.Sha256;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uploads, publishes and downloads skills over HTTP. */
final class SkillEndpointsTest {
    private static final String API = "/v3/admin/ai/skills";
    private static final String READ = "/v3/client/ai/skills?name=pdf";
    private static final String GROUP = "skill_enc.706466__enc.302e302e31";
    private static final String INDEX = "/registry/public/.well-known/agent-skills/";
    private static final String MAIN = "---\nname: pdf\ndescription: Fills forms\n---\n# PDF\n";

    private final RunningNode node =
            new RunningNode(
                            Settings.standard()
                                    .with(SettingKeys.SKILL_INDEX, true)
                                    .with(SettingKeys.FIRST_ADMIN, false),
                            InMemoryStorage.components())
                    .asOperator();

    SkillEndpointsTest() throws Exception {}

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void storesASkillInTheLayoutOfNacos() throws Exception {
        publish(Map.of("SKILL.md", MAIN, "a/b.md", "text", "logo.png", "\0\1"));

        assertThat(node.read("skill_pdf", "skill_index.json"))
                .isEqualTo(
                        "{\"labels\":{\"latest\":\"0.0.1\"}"
                                + ",\"versions\":{\"0.0.1\":[\"SKILL.md\",\"a/b.md\""
                                + ",\"logo.png\"]}}");
        assertThat(node.read(GROUP, "SKILL.md")).isEqualTo(MAIN);
        assertThat(node.read(GROUP, "enc.612f622e6d64")).isEqualTo("text");
        assertThat(node.read(GROUP, "logo.png")).isEqualTo("AAE=");
        assertThat(node.read("skill_pdf", "pharos_state.json"))
                .startsWith(
                        "{\"details\":{\"description\":\"\",\"bizTags\":\"\""
                                + ",\"enable\":true,\"scope\":\"PRIVATE\"}")
                .contains("{\"version\":\"0.0.1\",\"status\":\"online\",\"author\":");
    }

    @Test
    void recordsTheAuthorOfADraftAlthoughTheApiNeedsNoLogin() throws Exception {
        node.upload(node.admin(), API + "/upload", zip(Map.of("SKILL.md", MAIN)));
        assertThat(node.read("skill_pdf", "pharos_state.json")).contains("\"author\":\"nacos\"");
    }

    @Test
    void keepsPreReleaseVersionsBelowTheirRelease() throws Exception {
        for (String version : List.of("1.0.0", "1.0.0-rc.1", "v1.1.0", "1.2.0-beta")) {
            publish(Map.of("SKILL.md", MAIN.replace("name:", "version: " + version + "\nname:")));
            assertThat(header("X-Nacos-Skill-Resolved-Version")).isEqualTo(version);
        }
        publish(Map.of("SKILL.md", MAIN));

        assertThat(change("GET", "", ""))
                .containsSubsequence(
                        "versions", "1.2.1\"", "1.2.0-beta", "v1.1.0", "1.0.0\"", "1.0.0-rc.1");
    }

    @Test
    void returnsAnyFileByteForByte() throws Exception {
        Random random = new Random(1);
        List<String> contents =
                List.of(
                        "",
                        " \r\n",
                        "=",
                        "test",
                        "pharos-base64:AAAA",
                        "a\0b",
                        "\u00ef\u00bb\u00bfx\r\n",
                        "\u00d6\u00d0");
        Map<String, String> files = new TreeMap<>(Map.of("SKILL.md", MAIN));
        for (String name :
                List.of(
                        "a.txt",
                        "__init__.py",
                        "b.bin",
                        "LICENSE",
                        "中文 名.md",
                        "x".repeat(200) + ".md")) {
            contents.forEach(content -> files.put(files.size() + "/" + name, content));
            byte[] bytes = new byte[random.nextInt(100)];
            random.nextBytes(bytes);
            files.put(name, new String(bytes, ISO_8859_1));
        }
        publish(files);

        assertThat(download(READ, "pdf/")).isEqualTo(files);
    }

    @Test
    void acceptsAnArchiveAsPeopleSaveIt() throws Exception {
        String main =
                "\u00ef\u00bb\u00bf"
                        + MAIN.replace("name:", "version: 1.0\nmetadata:\n  version: 2.1.0\nname:")
                                .replace("\n", "\r\n");
        publish(
                Map.of(
                        "pdf-main\\SKILL.md",
                        main,
                        "__MACOSX/pdf-main/._SKILL.md",
                        "x",
                        ".DS_Store",
                        "x"));

        assertThat(download(READ + "&version=2.1.0", "pdf/")).isEqualTo(Map.of("SKILL.md", main));
    }

    @Test
    void refusesAnArchiveWithItsCauseAndStoresNothing() throws Exception {
        Map<String, String> many = new TreeMap<>();
        IntStream.range(0, 1_001).forEach(i -> many.put("f" + i, ""));
        Map<Map<String, String>, String> causes =
                Map.of(
                        many,
                        "files in the archive: 1001 (expected: at most 1000)",
                        Map.of("SKILL.md", MAIN, "big", "x".repeat(6 << 20)),
                        "(expected: at most 6291456)",
                        Map.of("SKILL.md", MAIN, "a/../../b", "x"),
                        "a path inside the skill",
                        Map.of("SKILL.md", MAIN, "a", "x", "a/b", "x"),
                        "a file and a folder",
                        Map.of("a/SKILL.md", MAIN, "b/SKILL.md", MAIN),
                        "outside the skill's folder",
                        Map.of("skill.txt", MAIN),
                        "SKILL.md: missing",
                        Map.of("SKILL.md", "# PDF"),
                        "YAML front matter",
                        Map.of("SKILL.md", "---\nname: pdf\n---\n"),
                        "the field description",
                        Map.of("SKILL.md", MAIN.replace("name:", "]\nname:")),
                        "in line 2",
                        Map.of("SKILL.md", MAIN.replace("pdf", "../pdf")),
                        "single dots");
        for (var cause : causes.entrySet()) {
            assertThat(upload("", cause.getKey()))
                    .startsWith("400 ")
                    .containsPattern("\"message\":\"[^\"]*" + Pattern.quote(cause.getValue()));
        }
        assertThat(node.answer("GET", "/v3/admin/cs/config/list", "")).contains("\"totalCount\":0");
    }

    @Test
    void leadsAVersionThroughItsLifeCycle() throws Exception {
        publish(Map.of("SKILL.md", MAIN));
        upload("", Map.of("SKILL.md", MAIN, "old.md", "x"));
        assertThat(upload("", Map.of("SKILL.md", MAIN))).startsWith("409 ").contains("0.0.2");
        upload("?overwrite=true", Map.of("SKILL.md", MAIN, "new.md", "x"));

        assertThat(node.status("GET", READ + "&version=0.0.2")).isEqualTo(404);
        assertThat(change("POST", "/publish", "version=0.0.2"))
                .startsWith("400 ")
                .contains("20002");
        assertThat(change("PUT", "/label", "label=stable&version=0.0.2")).startsWith("400 ");
        assertThat(change("POST", "/submit", "")).contains("\"0.0.2\"");
        change("PUT", "/label", "label=stable&version=0.0.1");
        assertThat(download(READ, "pdf/")).containsOnlyKeys("SKILL.md", "new.md");
        assertThat(download(READ + "&label=stable", "pdf/")).containsOnlyKeys("SKILL.md");

        change("POST", "/offline", "version=0.0.2");
        assertThat(header("X-Nacos-Skill-Resolved-Version")).isEqualTo("0.0.1");
        assertThat(node.status("GET", READ + "&md5=" + header("X-Nacos-Skill-Md5"))).isEqualTo(304);
        change("POST", "/offline", "");
        assertThat(node.answer("GET", READ, "")).startsWith("404 ").contains("20004");
        change("POST", "/online", "");
        assertThat(node.status("GET", READ + "&label=stable")).isEqualTo(200);

        assertThat(change("DELETE", "", "version=0.0.1")).startsWith("400 ");
        change("DELETE", "", "");
        assertThat(node.answer("GET", "/v3/admin/cs/config/list", "")).contains("\"totalCount\":0");
    }

    @Test
    void servesTheSkillsOfANacosAndKeepsItsDrafts() throws Exception {
        node.publish(
                "skill_pdf",
                "skill_index.json",
                "{\"labels\":{\"latest\":\"0.0.1\"}"
                        + ",\"versions\":{\"0.0.1\":[\"SKILL.md\",\"a.png\",\"b.svg\""
                        + ",\"c.txt\",\"empty.py\"]}}");
        Map.of("SKILL.md", MAIN, "a.png", "AAE=", "b.svg", "<svg/>", "c.txt", "test")
                .forEach((dataId, content) -> node.publish(GROUP, dataId, content));
        node.publish("skill_enc.706466__enc.302e302e32", "SKILL.md", "a draft");

        assertThat(download(READ, "pdf/"))
                .isEqualTo(
                        Map.of(
                                "SKILL.md",
                                MAIN,
                                "a.png",
                                "\0\1",
                                "b.svg",
                                "<svg/>",
                                "c.txt",
                                "test"));
        assertThat(node.status("GET", READ + "&version=0.0.2")).isEqualTo(404);
        assertThat(node.answer("GET", INDEX + "index.json", "")).contains("\"skills\":[]");

        publish(Map.of("SKILL.md", MAIN));
        assertThat(header("X-Nacos-Skill-Resolved-Version")).isEqualTo("0.0.3");
        assertThat(change("GET", "", ""))
                .contains("Fills forms", "\"version\":\"0.0.2\",\"status\":\"offline\"");
    }

    @Test
    void neverServesADamagedSkillAndNeverCallsItDeleted() throws Exception {
        publish(Map.of("SKILL.md", MAIN, "a.md", "x"));
        node.answer("DELETE", "/v1/cs/configs?dataId=a.md&group=" + GROUP, "");
        assertThat(node.answer("GET", READ, "")).startsWith("503 ").contains(GROUP + "/a.md");
        assertThat(node.answer("GET", API + "/list", ""))
                .contains("\"name\":\"pdf\"", "missing or damaged");

        node.publish(GROUP, "enc.2e2e2f78", "x");
        node.publish(
                "skill_pdf",
                "skill_index.json",
                "{\"labels\":{\"latest\":\"0.0.1\"}"
                        + ",\"versions\":{\"0.0.1\":[\"SKILL.md\",\"../x\"]}}");
        assertThat(node.answer("GET", READ, "")).contains("a path inside the skill");
    }

    @Test
    void removesAlsoTheFilesThatNoVersionLists() throws Exception {
        publish(Map.of("SKILL.md", MAIN));
        node.publish(GROUP, "imported.md", "x");

        assertThat(change("DELETE", "", "")).startsWith("200 ");
        assertThat(node.answer("GET", "/v3/admin/cs/config/list", "")).contains("\"totalCount\":0");
    }

    @Test
    void removesAlsoTheUnlistedFilesOfADraft() throws Exception {
        publish(Map.of("SKILL.md", MAIN));
        assertThat(upload("", Map.of("SKILL.md", MAIN + "more"))).startsWith("200 ");
        node.publish(GROUP, "kept.md", "x");
        node.publish("skill_enc.706466__enc.302e302e32", "imported.md", "x");

        assertThat(change("DELETE", "/draft", "")).startsWith("200 ");
        assertThat(node.answer("GET", "/v3/admin/cs/config/list", ""))
                .contains("kept.md")
                .doesNotContain("imported.md");
    }

    @Test
    void hashesTheGroupsOfALongName() throws Exception {
        String name = "n__" + "x".repeat(61);
        upload("", Map.of("SKILL.md", MAIN.replace("pdf", name)));
        node.answer("POST", API + "/submit", "skillName=" + name);

        assertThat(download("/v3/client/ai/skills?name=" + name, name + "/"))
                .containsOnlyKeys("SKILL.md");
        assertThat(node.answer("GET", API + "/list", "")).contains("\"totalCount\":1", name);
        node.answer("DELETE", API + "?skillName=" + name, "");
        assertThat(node.answer("GET", "/v3/admin/cs/config/list", "")).contains("\"totalCount\":0");
    }

    @Test
    void listsOnlyPublicSkillsInTheIndex() throws Exception {
        publish(Map.of("SKILL.md", MAIN));
        assertThat(node.status("GET", INDEX + "pdf.zip")).isEqualTo(404);
        change("PUT", "/scope", "scope=PUBLIC");

        String digest = Sha256.hex(node.askForBytes("GET", INDEX + "pdf.zip", "").body());
        assertThat(node.answer("GET", INDEX + "index.json", ""))
                .contains("\"description\":\"Fills forms\"", "sha256:" + digest);
        assertThat(download(INDEX + "pdf.zip", "")).containsOnlyKeys("SKILL.md");
    }

    @Test
    void showsInternalConfigurationsOnlyUnderTheNameOfTheSkill() throws Exception {
        node.publish("skill_pdf", "own.yaml", "a: 1");
        publish(Map.of("SKILL.md", MAIN, "a.md", "x"));
        node.answer("POST", "/v3/admin/core/namespace", "namespaceId=test&namespaceName=test");
        String ops = "/v3/console/ops";

        assertThat(node.answer("GET", ops + "/overview", "")).contains("\"configs\":1,");
        assertThat(node.answer("GET", ops + "/config/list?internal=false", ""))
                .contains("\"totalCount\":1");
        assertThat(
                        node.answer(
                                "GET",
                                ops + "/config/compare?namespaceId=public&targetNamespaceId=test",
                                ""))
                .contains("own.yaml")
                .doesNotContain("SKILL.md", "skill_index");
        assertThat(node.answer("GET", ops + "/overview/changes", ""))
                .containsOnlyOnce("\"stores\":{\"kind\":\"skill\",\"name\":\"pdf\"}")
                .contains("own.yaml");
        assertThat(node.answer("GET", ops + "/audit", ""))
                .containsOnlyOnce("skill pdf: create namespace=public written=0.0.1")
                .containsOnlyOnce("skill pdf: change namespace=public")
                .doesNotContain("SKILL.md");
    }

    @Test
    void obeysThePermissionsAndTheProtectionOfConfigurations() throws Exception {
        try (RunningNode guarded =
                new RunningNode(Settings.standard().with(SettingKeys.AUTH_CLIENTS, true))) {
            String admin = guarded.admin();
            String reader = guarded.user(admin, "reader", "public:skill_*:config/*", "r");
            String writer = guarded.user(admin, "writer", "public:skill_*:config/*", "rw");
            byte[] zip = zip(Map.of("SKILL.md", MAIN));

            assertThat(guarded.upload(reader, API + "/upload", zip).statusCode()).isEqualTo(403);
            assertThat(guarded.upload(writer, API + "/upload", zip).statusCode()).isEqualTo(200);
            guarded.answer("POST", API + "/submit", "skillName=pdf&accessToken=" + writer);
            guarded.answer(
                    "PUT", API + "/scope", "skillName=pdf&scope=PUBLIC&accessToken=" + writer);
            assertThat(guarded.status("GET", READ + "&accessToken=" + reader)).isEqualTo(200);
            assertThat(guarded.status("GET", READ)).isEqualTo(403);
            assertThat(guarded.answer("GET", INDEX + "pdf.zip", ""))
                    .startsWith("404 ")
                    .contains("is off");

            guarded.answer(
                    "PUT",
                    "/v3/admin/ops/namespace/protection",
                    "namespaceId=public&accessToken=" + admin);
            assertThat(guarded.upload(writer, API + "/upload", zip).body())
                    .contains("change skill pdf: the namespace is protected", "exempt")
                    .doesNotContain("change request");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SKIP", "ABORT"})
    void importsNoPartOfASkillThatDiffers(String policy) throws Exception {
        Map<String, String> exported = Map.of("SKILL.md", MAIN, "A.txt", "exported");
        publish(exported);
        byte[] export = node.askForBytes("GET", "/v3/admin/cs/config/export", "").body();
        String previewPath = "/v3/admin/ops/config/import/preview?policy=" + policy;
        String importPath = "/v3/admin/cs/config/import?policy=" + policy;
        assertThat(change("DELETE", "", "")).startsWith("200 ");
        assertThat(upload("", Map.of("SKILL.md", MAIN + "A draft"))).startsWith("200 ");

        assertThat(node.upload(previewPath, export).body()).contains("a different skill");
        assertThat(node.upload(importPath, export).body()).contains("\"succCount\":0");
        assertThat(node.status("GET", READ)).isEqualTo(404);

        assertThat(change("DELETE", "", "")).startsWith("200 ");
        node.upload(importPath, export);
        assertThat(download(READ, "pdf/")).isEqualTo(exported);
    }

    @Test
    void importsTheMissingFilesOfAnEqualSkill() throws Exception {
        Map<String, String> files = Map.of("SKILL.md", MAIN, "a.txt", "text", "empty", "");
        publish(files);
        byte[] export = node.askForBytes("GET", "/v3/admin/cs/config/export", "").body();
        node.answer("DELETE", "/v1/cs/configs?dataId=a.txt&group=" + GROUP, "");

        assertThat(node.upload("/v3/admin/cs/config/import?policy=SKIP", export).body())
                .contains("\"succCount\":1");
        assertThat(download(READ, "pdf/")).isEqualTo(files);
    }

    @Test
    void refusesAGrayReleaseOfAFile() throws Exception {
        publish(Map.of("SKILL.md", MAIN));
        String form = "dataId=SKILL.md&content=gray&group=" + GROUP;

        assertThat(node.answer("POST", "/v1/cs/configs", form, "betaIps", "127.0.0.1"))
                .startsWith("409 ")
                .contains("label a version");
        assertThat(node.read(GROUP, "SKILL.md")).isEqualTo(MAIN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Reads PDF. Triggers: form, it's", "[PDF] [forms]", "`pdf` tools", "@team"})
    void readsADescriptionThatIsNotValidYaml(String description) throws Exception {
        publish(
                Map.of(
                        "SKILL.md",
                        MAIN.replace(
                                "Fills forms", description + "\nmetadata:\n  version: 2.0.0")));
        assertThat(change("GET", "", ""))
                .contains("\"description\":\"" + description + '"', "2.0.0");
    }

    @Test
    void shortensALongDescriptionInTheIndex() throws Exception {
        publish(Map.of("SKILL.md", MAIN.replace("Fills forms", "x".repeat(1_068))));
        change("PUT", "/scope", "scope=PUBLIC");
        assertThat(node.answer("GET", INDEX + "index.json", ""))
                .contains('"' + "x".repeat(1_023) + "…\"");
    }

    @Test
    void storesATextThatWouldBeTooLargeAsJson() throws Exception {
        Map<String, String> files = Map.of("SKILL.md", MAIN, "quotes.txt", "\"".repeat(5_500_000));
        publish(files);
        assertThat(download(READ, "pdf/").equals(files)).isTrue();
    }

    @Test
    void deletesOnlyAVersionThatIsOffline() throws Exception {
        publish(Map.of("SKILL.md", MAIN, "old.md", "x"));
        change("PUT", "/label", "label=stable&version=0.0.1");
        publish(Map.of("SKILL.md", MAIN));

        assertThat(change("DELETE", "/version", "version=0.0.1"))
                .startsWith("409 ")
                .contains("take it offline");
        change("POST", "/offline", "version=0.0.1");
        assertThat(change("DELETE", "/version", "version=0.0.1")).startsWith("200 ");

        assertThat(change("GET", "", "")).doesNotContain("0.0.1", "stable");
        assertThat(node.answer("GET", "/v3/admin/cs/config/list", "")).doesNotContain(GROUP);
        assertThat(download(READ, "pdf/")).containsOnlyKeys("SKILL.md");
    }

    @Test
    void countsOneArchiveForAllDownloadsAndFollowsAnEdit() throws Exception {
        publish(Map.of("SKILL.md", MAIN, "a.md", "x".repeat(100_000)));
        download(READ, "pdf/");
        download(READ, "pdf/");
        assertThat(node.answer("GET", "/actuator/prometheus", ""))
                .containsPattern("taken_bytes.*skill-archives.* 10\\d{4}\\.0");

        node.publish(GROUP, "a.md", "edited");
        assertThat(download(READ, "pdf/")).containsEntry("a.md", "edited");
    }

    @Test
    void operatorsCanDownloadADraft() throws Exception {
        upload("", Map.of("SKILL.md", MAIN));

        assertThat(download(API + "/version/download?skillName=pdf&version=0.0.1", "pdf/"))
                .isEqualTo(Map.of("SKILL.md", MAIN));
        assertThat(change("GET", "/version/download", "version=0.0.2")).startsWith("404 ");
    }

    private void publish(Map<String, String> files) throws Exception {
        assertThat(upload("", files)).startsWith("200 ").contains("\"data\":\"pdf\"");
        assertThat(change("POST", "/submit", "")).startsWith("200 ");
    }

    private String change(String method, String end, String query) {
        return node.answer(method, API + end + "?skillName=pdf&" + query, "");
    }

    private String header(String name) throws Exception {
        return node.askForBytes("GET", READ, "").headers().firstValue(name).orElseThrow();
    }

    private String upload(String query, Map<String, String> files) throws Exception {
        var response = node.upload(API + "/upload" + query, zip(files));
        return response.statusCode() + " " + response.body();
    }

    /** Each character of a content stands for one byte. */
    static byte[] zip(Map<String, String> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (var file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(ISO_8859_1));
            }
        }
        return bytes.toByteArray();
    }

    private Map<String, String> download(String path, String folder) throws Exception {
        Map<String, String> files = new TreeMap<>();
        try (var zip =
                new ZipInputStream(
                        new ByteArrayInputStream(node.askForBytes("GET", path, "").body()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                assertThat(entry.getName()).startsWith(folder);
                files.put(
                        entry.getName().substring(folder.length()),
                        new String(zip.readAllBytes(), ISO_8859_1));
            }
        }
        return files;
    }
}
