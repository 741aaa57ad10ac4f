package dev.pharos.server.api.review;

import static dev.pharos.server.api.review.ReviewNode.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Rolling a configuration back to a row of its history. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RollbackTest {
    private static final String CONFIG = "/v3/console/ops/config";
    private static final String FIRST = "content=1&type=yaml&desc=old&appName=shop&config_tags=x";
    private static final String SECOND = "content=2&type=json&desc=new&appName=pay&config_tags=y";

    private final ReviewNode at = new ReviewNode();

    @AfterAll
    void stop() {
        at.close();
    }

    @Test
    void restoresAllFieldsFromTheRow() {
        publish("all", FIRST, SECOND);

        assertThat(rollBack("all", "")).startsWith("200");

        assertThat(fields("all")).containsExactly("1", "yaml", "old", "shop", "x");
    }

    @Test
    void prefersTheGivenFields() {
        publish("given", FIRST, SECOND);

        rollBack("given", "&content=3&desc=mine&configTags=");

        assertThat(fields("given")).containsExactly("3", "yaml", "mine", "shop", "");
    }

    @Test
    void emptiesAFieldThatWasEmpty() {
        publish("bare", "content=1&desc=", SECOND);

        rollBack("bare", "");

        assertThat(fields("bare")).containsExactly("1", "text", "", "", "");
    }

    @Test
    void restoresADeletedConfiguration() {
        publish("gone.json", "content=1&desc=old");
        at.ask("", "DELETE", "/v1/cs/configs" + key("back", "gone.json"), "");
        assertThat(at.read("back", "gone.json")).startsWith("404");

        rollBack("gone.json", "");

        assertThat(fields("gone.json")).containsExactly("1", "text", "old", "", "");
    }

    @Test
    void restoresTheDataKeyWithItsContent() {
        publish("cipher-a", "content=1&encryptedDataKey=one", "content=2&encryptedDataKey=two");

        rollBack("cipher-a", "");

        assertThat(details("cipher-a").text("encryptedDataKey", "")).isEqualTo("one");
        assertThat(at.read("back", "cipher-a")).isEqualTo("200 1");
    }

    @Test
    void keepsTheDataKeyIfTheContentStays() {
        publish("cipher-b", "content=1&desc=old", "content=1&desc=new&encryptedDataKey=two");

        rollBack("cipher-b", "");

        assertThat(details("cipher-b").text("desc", "")).isEqualTo("old");
        assertThat(details("cipher-b").text("encryptedDataKey", "")).isEqualTo("two");
    }

    @Test
    void refusesAnEmptyRow() {
        publish("unset", FIRST);

        assertThat(at.ask(at.ann, "PATCH", CONFIG + key("back", "unset") + "&row=", ""))
                .startsWith("400")
                .contains("row");
    }

    @Test
    void isRefusedInAProtectedNamespace() {
        at.publish("", "locked", "a", FIRST);
        at.publish("", "locked", "a", SECOND);
        at.protect("locked", "");

        assertThat(rollBack("locked", "a", "")).startsWith("403");

        assertThat(at.read("locked", "a")).isEqualTo("200 2");
    }

    private void publish(String dataId, String... forms) {
        for (String form : forms) {
            assertThat(at.publish("", "back", dataId, form)).isEqualTo("200 true");
        }
    }

    private String rollBack(String dataId, String fields) {
        return rollBack("back", dataId, fields);
    }

    /** Rolls back to the oldest version. */
    private String rollBack(String namespace, String dataId, String fields) {
        String key = key(namespace, dataId);
        String row = get(CONFIG + "/versions" + key).objects("pageItems").getLast().text("row", "");
        return at.ask(at.ann, "PATCH", CONFIG + key + "&row=" + row + fields, "");
    }

    private List<String> fields(String dataId) {
        JsonObject details = details(dataId);
        return Stream.of("content", "type", "desc", "appName", "configTags")
                .map(field -> details.text(field, ""))
                .toList();
    }

    private JsonObject details(String dataId) {
        return get("/v3/admin/cs/config" + key("back", dataId));
    }

    private JsonObject get(String path) {
        String answer = at.ask(at.admin, "GET", path, "");
        assertThat(answer).startsWith("200 ");
        return Json.parse(answer.substring(4)).object("data").orElseThrow();
    }
}
