package dev.pharos.server.api.asset;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.Messages;
import dev.pharos.server.api.review.Edit;
import dev.pharos.server.api.review.RollbackPlan;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the tools for configurations treat a skill as one thing. */
final class WholeSkillTest {
    private static final String SKILLS = "/v3/admin/ai/skills";
    private static final String CONFIGS = "/v3/admin/cs/config";
    private static final String GROUP = "skill_enc.706466__enc.302e302e31";

    private final RunningNode node =
            new RunningNode(
                            Settings.standard()
                                    .with(SettingKeys.SKILL_INDEX, true)
                                    .with(SettingKeys.CONFIG_MEMORY, 1_000_000L),
                            InMemoryStorage.components())
                    .asOperator();

    WholeSkillTest() throws Exception {}

    @BeforeEach
    void publishAPublicSkill() throws Exception {
        node.answer("POST", "/v3/admin/core/namespace", "namespaceId=test&namespaceName=test");
        publish("public", "pdf", "of the source");
        node.answer("PUT", SKILLS + "/scope", "skillName=pdf&scope=PUBLIC");
    }

    @AfterEach
    void close() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void importMakesNothingPublic(boolean exists) throws Exception {
        if (exists) {
            publish("test", "pdf", "of the target");
        }
        assertThat(exportAndImport("")).contains("\"succCount\":4");
        assertThat(download("test")).contains("of the source");
        assertThat(index("test")).doesNotContain("pdf");
    }

    @Test
    void cloneOfOneFileCopiesTheWholeSkill() throws Exception {
        publish("test", "pdf", "of the target");
        assertThat(cloneToTest("{'configId':%s}".formatted(id("SKILL.md"))))
                .contains("\"succCount\":4");
        assertThat(download("test")).contains("of the source").doesNotContain("of the target");
        assertThat(index("test")).doesNotContain("pdf");
    }

    @Test
    void exportOfOneFileContainsTheWholeSkill() throws Exception {
        assertThat(exportAndImport("ids=" + id("a.md"))).contains("\"succCount\":4");
        assertThat(exportAndImport("dataId=a.md")).contains("\"succCount\":4");
    }

    @Test
    void refusesACloneThatRenamesAFile() {
        assertThat(cloneToTest("{'configId':%s,'targetDataId':'b.md'}".formatted(id("a.md"))))
                .startsWith("400 ")
                .contains("skill pdf");
    }

    @Test
    void importsNoIndexWithoutItsFiles() throws Exception {
        assertThat(importOnly("skill_pdf", "skill_index.json"))
                .contains("\"succCount\":0", "skill pdf needs");
        assertThat(download("test")).startsWith("404 ");
    }

    @Test
    void importsNoFileIntoAPublishedVersion() throws Exception {
        publish("test", "pdf", "of the target");
        assertThat(importOnly(GROUP, "a.md"))
                .contains("\"succCount\":0", "a published version of skill pdf");
        assertThat(download("test")).contains("of the target");
    }

    @ParameterizedTest
    @CsvSource({GROUP + ",a.md", "skill_pdf,skill_index.json", "skill_pdf,pharos_state.json"})
    void consoleRefusesToRemoveAPart(String group, String dataId) {
        assertThat(
                        node.answer(
                                "DELETE",
                                "/v3/console/cs/config?groupName=" + group + "&dataId=" + dataId,
                                ""))
                .startsWith("400 ")
                .contains("skill pdf", SKILLS);
        assertThat(download("public")).contains("of the source");
    }

    @ParameterizedTest
    @CsvSource({
        "skill_pdf,skill_index.json,x",
        "skill_pdf,skill_index.json,{}",
        GROUP + ",SKILL.md,x"
    })
    void consoleRefusesAnEditThatBreaksAPart(String group, String dataId, String content) {
        String edit = "groupName=" + group + "&dataId=" + dataId + "&content=" + content;

        assertThat(node.answer("PATCH", "/v3/console/ops/config", edit))
                .startsWith("4")
                .contains("skill pdf needs");
    }

    @Test
    void rollbackMakesNothingPublic() {
        node.answer("PUT", SKILLS + "/scope", "skillName=pdf&scope=PRIVATE");
        String history =
                node.answer(
                        "GET",
                        "/v1/cs/history?search=accurate&group=skill_pdf&dataId=pharos_state.json",
                        "");
        String row =
                Json.parse(history.substring(4)).objects("pageItems").getFirst().text("id", "");

        assertThat(
                        node.answer(
                                "PATCH",
                                "/v3/console/ops/config",
                                "groupName=skill_pdf&dataId=pharos_state.json&row=" + row))
                .startsWith("200 ");
        assertThat(index("public")).doesNotContain("pdf");
    }

    @Test
    void editOfTheStateMakesNothingPublic() {
        String state = URLEncoder.encode(node.read("skill_pdf", "pharos_state.json"), UTF_8);
        node.answer("PUT", SKILLS + "/scope", "skillName=pdf&scope=PRIVATE");
        String put = "group=skill_pdf&dataId=pharos_state.json&keep=desc&content=" + state;

        assertThat(node.answer("POST", "/v1/cs/configs", put))
                .contains("would make skill pdf public");
        assertThat(index("public")).doesNotContain("pdf");
    }

    @Test
    void auditTrailNamesEachChangedSetting() {
        node.answer("POST", SKILLS + "/offline", "skillName=pdf&version=0.0.1");

        assertThat(node.answer("GET", "/v3/console/ops/audit", ""))
                .containsOnlyOnce("skill pdf: change namespace=public scope=PUBLIC\"")
                .containsOnlyOnce("change namespace=public label:latest=0.0.1 version:0.0.1=online")
                .containsOnlyOnce("change namespace=public label:latest=- version:0.0.1=offline");
    }

    @Test
    void rollbackOfARequestMakesNothingPublic() throws Exception {
        publish("test", "pdf", "private");
        String requests = "/v3/admin/ops/request";
        String copy =
                "{'changes':[{'from':'test','groupName':'skill_pdf',"
                        + "'dataId':'pharos_state.json'}]}";
        assertThat(node.answer("POST", requests + "?publish=true", copy.replace('\'', '"')))
                .startsWith("200 ");

        assertThat(node.answer("POST", requests + "/rollback", "id=1")).contains("PUBLISHED");
        assertThat(index("public")).doesNotContain("pdf");
    }

    @Test
    void reportsDamageAndExposedSecretsAndServesTheOtherSkills() throws Exception {
        publish("public", "intact", "x");
        node.answer("PUT", SKILLS + "/scope", "skillName=intact&scope=PUBLIC");
        node.answer("DELETE", CONFIGS + "?dataId=a.md&groupName=" + GROUP, "");
        String secret = "{\"name\":\"cipher-a\",\"protocol\":\"stdio\",\"version\":\"1\"}";
        assertThat(node.answer("POST", "/v3/admin/ai/mcp", "serverSpecification=" + secret))
                .startsWith("200 ");

        assertThat(index("public")).contains("intact").doesNotContain("pdf");
        await().untilAsserted(
                        () ->
                                assertThat(node.answer("GET", "/actuator/health", ""))
                                        .contains("ai-entry-damaged", "ai-entry-in-clear"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "{\"versions\":{\"1\":[null]}}"})
    void removesASkillWhoseIndexDoesNotParse(String index) {
        node.publish("skill_pdf", "skill_index.json", index);
        assertThat(node.answer("DELETE", SKILLS + "?skillName=pdf", "")).startsWith("200 ");
        assertThat(node.answer("GET", CONFIGS + "/list", "")).contains("\"totalCount\":0");
    }

    @Test
    void leavesMemoryForOrdinaryConfigurations() throws Exception {
        List<String> answers = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            answers.add(publish("public", "s" + i, "x".repeat(40_000)));
        }
        assertThat(answers.getLast()).contains("reserved for other configurations");

        node.publish("g", "app", "x".repeat(60_000));
        assertThat(node.read("g", "app")).hasSize(60_000);
        assertThat(node.answer("POST", SKILLS + "/offline", "skillName=s0&version=0.0.1"))
                .startsWith("200 ");
    }

    @Test
    void ignoresTheIdsOfAnotherNamespace() throws Exception {
        String query = "namespaceId=test&ids=" + id("a.md");
        assertThat(node.answer("GET", CONFIGS + "/export?" + query, "")).doesNotContain("a.md");
        node.answer("DELETE", CONFIGS + "/batch?" + query, "");
        assertThat(download("public")).contains("of the source");
    }

    @Test
    void aRollbackOfOnePartTakesTheWholeSkillBack() throws Exception {
        String before = download("public");
        Instant time = mark();
        publish("public", "pdf", "of the second version");
        assertThat(download("public")).isNotEqualTo(before);

        rollBack(time, "&dataIds=skill_index.json");

        assertThat(download("public")).contains("of the source");
        assertThat(node.answer("GET", CONFIGS + "/list", "")).contains("\"totalCount\":4");
    }

    @Test
    void aRollbackBringsADeletedSkillBackAsPrivate() throws Exception {
        Instant time = mark();
        node.answer("DELETE", SKILLS + "?skillName=pdf", "");

        assertThat(rollBack(time, "&dataIds=a.md")).contains("skill pdf was public");

        assertThat(download("public")).contains("of the source");
        assertThat(index("public")).doesNotContain("pdf");
    }

    @Test
    void aRollbackLeavesASkillThatWouldBeDamaged() throws Exception {
        String file = node.read(GROUP, "a.md");
        String config = CONFIGS + "?groupName=" + GROUP + "&dataId=a.md";
        node.answer("DELETE", "/v1/cs/configs?group=" + GROUP + "&dataId=a.md", "");
        Instant time = mark();
        node.publish(GROUP, "a.md", file);
        node.publish("g", "newer", "1");

        assertThat(rollBack(time, "")).contains("\"cause\":\"refused\"");

        assertThat(node.answer("GET", config, "")).startsWith("200 ");
        assertThat(node.answer("GET", CONFIGS + "?groupName=g&dataId=newer", ""))
                .startsWith("404 ");
    }

    private static Instant mark() {
        long millis = System.currentTimeMillis() + 1;
        await().until(() -> System.currentTimeMillis() >= millis);
        return Instant.ofEpochMilli(millis);
    }

    /** Publishes the edits of a rollback, and returns its plan. */
    private String rollBack(Instant time, String filter) throws Exception {
        String answer = node.answer("GET", "/v3/admin/ops/config/rollback?to=" + time + filter, "");
        assertThat(answer).startsWith("200 ");
        RollbackPlan plan =
                Json.parse(answer.substring(4)).object("data").orElseThrow().as(RollbackPlan.class);
        var edits =
                new Edit.Edits(
                        Optional.empty(),
                        plan.changes().stream().map(RollbackPlan.Step::edit).toList());
        var published =
                node.ask(
                        "POST",
                        "/v3/admin/ops/request?publish=true",
                        Messages.mapper().writeValueAsString(edits),
                        "Content-Type",
                        "application/json");
        assertThat(published.statusCode()).as(published.body()).isEqualTo(200);
        return answer;
    }

    /** Returns the answer to the upload. */
    private String publish(String namespace, String name, String text) throws Exception {
        String main = "---\nname: " + name + "\ndescription: any\n---\n";
        String answer =
                node.upload(
                                SKILLS + "/upload?namespaceId=" + namespace,
                                SkillEndpointsTest.zip(Map.of("SKILL.md", main, "a.md", text)))
                        .body();
        node.answer("POST", SKILLS + "/submit", "skillName=" + name + "&namespaceId=" + namespace);
        return answer;
    }

    /** Returns the zip file as text. Its files are not compressed. */
    private String download(String namespace) {
        return node.answer("GET", "/v3/client/ai/skills?name=pdf&namespaceId=" + namespace, "");
    }

    private String index(String namespace) {
        return node.answer(
                "GET", "/registry/" + namespace + "/.well-known/agent-skills/index.json", "");
    }

    private String id(String dataId) {
        return Json.parse(
                        node.answer(
                                        "GET",
                                        CONFIGS + "?groupName=" + GROUP + "&dataId=" + dataId,
                                        "")
                                .substring(4))
                .object("data")
                .orElseThrow()
                .text("id", "");
    }

    private String cloneToTest(String selected) {
        return node.answer(
                "POST",
                CONFIGS + "/clone?namespaceId=test&policy=OVERWRITE",
                "[" + selected.replace('\'', '"') + "]");
    }

    private String importOnly(String group, String dataId) throws Exception {
        byte[] zip = SkillEndpointsTest.zip(Map.of(group + "/" + dataId, node.read(group, dataId)));
        return node.upload(CONFIGS + "/import?namespaceId=test&policy=OVERWRITE", zip).body();
    }

    private String exportAndImport(String query) throws Exception {
        byte[] zip = node.askForBytes("GET", CONFIGS + "/export?" + query, "").body();
        return node.upload(CONFIGS + "/import?namespaceId=test&policy=OVERWRITE", zip).body();
    }
}
