package dev.pharos.server.api.asset;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.settings.Settings;
import java.net.URLEncoder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits, publishes and reads prompts over HTTP. */
final class PromptEndpointsTest {
    private static final String READ = "/v3/client/ai/prompt?promptKey=hi";

    private final RunningNode node =
            new RunningNode(Settings.standard(), InMemoryStorage.components()).asOperator();

    PromptEndpointsTest() throws Exception {}

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void storesAPromptInTheLayoutOfNacos() {
        change(
                "POST",
                "",
                "version=1.0.0&template=Hello&variables="
                        + URLEncoder.encode("[{\"name\":\"who\"}]", UTF_8));

        String stored = node.read("prompt__enc.6869__enc.312e302e30", "content.json");
        assertThat(stored)
                .startsWith(
                        "{\"promptKey\":\"hi\",\"version\":\"1.0.0\""
                                + ",\"template\":\"Hello\",\"variables\":[{\"name\":\"who\"}]"
                                + ",\"gmtModified\":");
        assertThat(node.read("nacos-ai-prompt", "hi.json")).isEqualTo(stored);
        assertThat(node.answer("GET", READ + "&md5=" + Json.parse(stored).text("md5", ""), ""))
                .startsWith("304");
    }

    @ParameterizedTest
    @CsvSource({"nacos-ai-prompt,hi.json", "prompt__enc.6869__enc.312e302e30,content.json"})
    void givesClientsAnEditOfEitherCopy(String group, String dataId) {
        change("POST", "", "version=1.0.0&template=Hello");
        String stored = node.read(group, dataId);
        String poll = READ + "&md5=" + Json.parse(stored).text("md5", "");

        node.publish(group, dataId, stored.replace("Hello", "Welcome"));
        assertThat(node.answer("GET", poll, "")).contains("Welcome");
        change("PUT", "/label", "label=stable&version=1.0.0");
        change("POST", "", "version=2.0.0&template=Other");
        assertThat(node.answer("GET", poll + "&label=stable", "")).contains("Welcome");
    }

    @Test
    void servesNoDraftAndNeverChangesAPublishedVersion() {
        change("POST", "", "version=1.9.0&template=first");
        assertThat(change("POST", "", "version=1.9.0&template=other")).startsWith("409 ");
        assertThat(change("POST", "/draft", "basedOnVersion=1.9.0")).contains("1.9.1");
        assertThat(change("PUT", "/draft", "targetVersion=1.10.0&template=second"))
                .contains("1.10.0");
        assertThat(node.answer("GET", READ + "&version=1.10.0", "")).startsWith("404 ");

        change("POST", "/submit", "");
        change("PUT", "/label", "label=stable&version=1.9.0");
        assertThat(node.answer("GET", READ, "")).contains("second");
        assertThat(node.answer("GET", READ + "&label=stable", "")).contains("first");
        assertThat(change("GET", "/governance", ""))
                .contains("\"versions\":[\"1.10.0\",\"1.9.0\"]");

        change("POST", "/offline", "version=1.10.0");
        assertThat(node.answer("GET", READ, "")).contains("first");
        change("POST", "/offline", "version=1.9.0");
        assertThat(node.answer("GET", READ, "")).startsWith("404 ");
        assertThat(node.answer("GET", READ + "&label=stable", "")).startsWith("404 ");
    }

    @Test
    void servesTheLatestVersionOfANacos() {
        String json =
                "{\"promptKey\":\"hi\",\"version\":\"%s\",\"template\":\"old\""
                        + ",\"variables\":null,\"md5\":\"m\"}";
        node.publish("nacos-ai-prompt", "hi.json", json.formatted("1.0.0"));
        node.publish("prompt__enc.6869__enc.312e302e30", "content.json", json.formatted("1.0.0"));
        node.publish("prompt__enc.6869__enc.312e302e31", "content.json", json.formatted("1.0.1"));

        assertThat(node.answer("GET", READ + "&version=1.0.0", ""))
                .contains("\"template\":\"old\"");
        assertThat(node.answer("GET", READ + "&version=1.0.1", "")).startsWith("404 ");
        change("POST", "/online", "version=1.0.1");
        assertThat(node.answer("GET", READ + "&version=1.0.1", "")).startsWith("200 ");
        assertThat(node.answer("GET", READ, "")).contains("1.0.0");
    }

    @Test
    void losesNoConcurrentPublication() {
        IntStream.range(0, 10)
                .mapToObj(
                        i ->
                                node.askAsync(
                                        "POST",
                                        "/v3/admin/ai/prompt",
                                        "promptKey=hi&template=t" + i))
                .toList()
                .forEach(answer -> assertThat(answer.join().statusCode()).isEqualTo(200));

        assertThat(change("GET", "/versions", "")).contains("\"totalCount\":10");
        assertThat(node.answer("GET", READ, "")).contains("0.0.10");
    }

    private String change(String method, String end, String query) {
        return node.answer(method, "/v3/admin/ai/prompt" + end + "?promptKey=hi&" + query, "");
    }
}
