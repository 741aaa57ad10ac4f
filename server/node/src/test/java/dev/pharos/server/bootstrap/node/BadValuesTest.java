package dev.pharos.server.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.Settings;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Handling of invalid and extreme request values by a complete node. */
final class BadValuesTest {
    private static final String CONFIGS = "/nacos/v1/cs/configs";

    private final AtomicReference<Throwable> broken = new AtomicReference<>();
    private final SystemRuntime runtime = new SystemRuntime((_, failure) -> broken.set(failure));
    private final NodeHttp http = new NodeHttp();
    private NodeAssembly node;

    @BeforeEach
    void start() throws Exception {
        node = LocalNode.start(runtime, Settings.standard(), InMemoryStorage.components());
    }

    @AfterEach
    void stop() {
        node.close();
        runtime.close();
        http.close();
        assertThat(broken).hasValue(null);
    }

    @Test
    void refusesInvalidUtf8InWrites() {
        String key = "dataId=d&group=g";
        assertThat(post(CONFIGS, key + "&content=%FF%FE%80abc")).startsWith("400 content: ");
        assertThat(get(CONFIGS + "?" + key)).startsWith("404");
        assertThat(post(CONFIGS + "?" + key + "&content=a%C3", "")).startsWith("400 content: ");
        assertThat(post(CONFIGS, "dataId=%FF&group=g&content=a")).startsWith("400 dataId: ");
        assertThat(post("/nacos/v1/ns/service?serviceName=%80", "")).startsWith("400 ");
        assertThat(get("/nacos/v1/ns/service/list?pageNo=1&pageSize=9")).contains("\"count\":0");
        assertThat(get("/nacos/v1/%ff")).startsWith("400 ");
        // Reads with invalid UTF-8 find nothing, as in Nacos.
        assertThat(get("/nacos/v1/ns/instance/list?serviceName=%B7%FE")).startsWith("200 ");
        // A replacement character that the client sent itself is valid text.
        assertThat(post(CONFIGS, key + "&content=%EF%BF%BD")).startsWith("200");
        assertThat(get(CONFIGS + "?" + key)).isEqualTo("200 \uFFFD");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "99999999999999",
                "9223372036854775807",
                "-9223372036854775808",
                "-1",
            })
    void acceptsAnyLongPollTimeoutAndAnswersOnAChange(String timeout) {
        String lines = "Listening-Configs=d%02g%02%01";
        var poll =
                NodeHttp.request(node.httpPort(), "POST", CONFIGS + "/listener", lines)
                        .header("Long-Pulling-Timeout", timeout);
        CompletableFuture<String> answer =
                http.sendAsync(poll).thenApply(got -> got.statusCode() + " " + got.body());
        assertThat(post(CONFIGS, "dataId=d&group=g&content=a")).startsWith("200");
        assertThat(answer.orTimeout(1, TimeUnit.MINUTES).join()).startsWith("200 d%02g");
    }

    @Test
    void refusesHistoryRowsOfAnotherConfiguration() {
        assertThat(post(CONFIGS, "dataId=d&group=g&content=a")).startsWith("200");
        String row = "/nacos/v1/cs/history?nid=1&group=g&dataId=";
        assertThat(get(row + "d")).startsWith("200");
        assertThat(get(row + "other"))
                .isEqualTo(
                        "403 no permission to read history row 1: it does not belong to"
                                + " public/g/other");
    }

    private String get(String path) {
        var request = NodeHttp.request(node.httpPort(), "GET", path);
        return http.answer(NodeHttp.loggedIn(request, node, "GET", path));
    }

    private String post(String path, String form) {
        return http.answer(NodeHttp.request(node.httpPort(), "POST", path, form));
    }
}
