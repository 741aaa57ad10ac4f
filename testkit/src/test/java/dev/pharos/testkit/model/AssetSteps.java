package dev.pharos.testkit.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Copies a skill and a prompt, which may be encrypted. The step removes both again, so the model
 * stays unchanged.
 */
record AssetSteps(Api api, Choices choose, Optional<Database> database) {
    private static final String SKILLS = "/v3/admin/ai/skills";
    private static final String PROMPTS = "/v3/admin/ai/prompt";
    private static final String CONFIGS = "/v3/admin/cs/config";
    private static final String SOURCE = "assets";

    /** Runs the step. {@code restart} restarts the node before the copies are read. */
    String copy(Callable<String> restart) throws Exception {
        String name = choose.of("copied", "cipher-copied");
        String way = choose.of("clone", "import");
        // The tables of some stores have three-byte columns, which cannot store an emoji.
        String text = "text of " + name + " 📦";
        publish(SOURCE, name, text);
        request("PUT", SKILLS + "/scope", SOURCE, name).with("scope", "PUBLIC").send().expect(true);
        if (choose.of(List.of(true, false))) {
            publish(Model.PUBLIC, name, "replaced");
        }
        Api.Request copying =
                api.request("POST", CONFIGS + "/" + way)
                        .with("namespaceId", Model.PUBLIC)
                        .with("policy", "OVERWRITE");
        (way.equals("clone")
                        ? copying.body("application/json", oneFileOfEach())
                        : copying.upload(
                                api.get(CONFIGS + "/export")
                                        .with("namespaceId", SOURCE)
                                        .send()
                                        .bytes()))
                .send()
                .expect(true);
        restart.call();

        assertThat(request("GET", SKILLS, Model.PUBLIC, name).send().data().text("scope"))
                .contains("PRIVATE");
        for (String namespace : List.of(SOURCE, Model.PUBLIC)) {
            assertThat(
                            Zips.files(
                                    api.get("/v3/client/ai/skills")
                                            .with("namespaceId", namespace)
                                            .with("name", name)
                                            .send()
                                            .bytes()))
                    .isEqualTo(files(name, text));
            assertThat(
                            request("GET", "/v3/client/ai/prompt", namespace, name)
                                    .send()
                                    .data()
                                    .text("template"))
                    .contains(text);
            database.ifPresent(AssetSteps::assertNoSecretInClear);
            request("DELETE", SKILLS, namespace, name).send().expect(true);
            request("DELETE", PROMPTS, namespace, name).send().expect(true);
        }
        return way + " the skill and the prompt " + name;
    }

    private static void assertNoSecretInClear(Database database) {
        for (String table : List.of("config_info", "his_config_info")) {
            assertThat(
                            database.rows(
                                    "SELECT data_id FROM " + table + " WHERE content LIKE ?",
                                    "%cipher-copied%"))
                    .as(table)
                    .isEmpty();
        }
    }

    private void publish(String namespace, String name, String text) {
        api.request("POST", SKILLS + "/upload")
                .with("namespaceId", namespace)
                .upload(Zips.of(files(name, text)))
                .send()
                .expect(true);
        request("POST", SKILLS + "/submit", namespace, name).send().expect(true);
        request("POST", PROMPTS, namespace, name).with("template", text).send().expect(true);
    }

    private static Map<String, String> files(String name, String text) {
        Map<String, String> files = new HashMap<>(FeatureSteps.filesOfSkill(name));
        files.put(name + "/notes.md", text);
        return files;
    }

    private byte[] oneFileOfEach() {
        return api
                .get(CONFIGS + "/list")
                .with("namespaceId", SOURCE)
                .wholeList()
                .send()
                .items()
                .stream()
                .filter(
                        one ->
                                List.of("SKILL.md", "content.json")
                                        .contains(one.text("dataId").orElseThrow()))
                .map(one -> "{\"configId\":" + one.text("id").orElseThrow() + "}")
                .toList()
                .toString()
                .getBytes(UTF_8);
    }

    private Api.Request request(String method, String path, String namespace, String name) {
        return api.request(method, path)
                .with("namespaceId", namespace)
                .with(path.startsWith(SKILLS) ? "skillName" : "promptKey", name);
    }
}
