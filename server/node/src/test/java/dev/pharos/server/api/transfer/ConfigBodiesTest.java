package dev.pharos.server.api.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.service.config.transfer.ConfigImportService.Entry;
import dev.pharos.server.settings.Settings;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests long responses with the contents of several configurations, on a node in memory. */
final class ConfigBodiesTest {
    private static final int COUNT = 4;
    private static final String LENGTH = "Content-Length";

    private final RunningNode node;

    ConfigBodiesTest() throws Exception {
        node = new RunningNode(Settings.standard(), InMemoryStorage.components());
        for (int i = 0; i < COUNT; i++) {
            node.publish("g", String.valueOf(i), content(i));
        }
    }

    @AfterEach
    void close() {
        node.close();
    }

    private static String content(int i) {
        return ("ü" + i).repeat(200_000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1/cs/configs?search=blur&dataId=&group=&pageNo=1&pageSize=",
                "/v2/cs/config/searchDetail?dataId=*&group=*&config_detail=*&pageNo=1&pageSize="
            })
    void writesALongPageWhileItIsRead(String search) throws Exception {
        HttpResponse<byte[]> page = node.askForBytes("GET", search + COUNT, "");
        assertThat(page.headers().firstValue(LENGTH)).as("not built beforehand").isEmpty();
        List<JsonObject> found = Json.parse(new String(page.body(), UTF_8)).objects("pageItems");
        assertThat(found)
                .extracting(one -> one.text("content", ""))
                .containsExactlyElementsOf(
                        IntStream.range(0, COUNT).mapToObj(ConfigBodiesTest::content).toList());

        HttpResponse<byte[]> one = node.askForBytes("GET", search + 1, "");
        assertThat(one.headers().firstValue(LENGTH)).isPresent();
    }

    @Test
    void answersHeadWithoutTheBody() throws Exception {
        String search = "/v1/cs/configs?search=blur&dataId=&group=&pageNo=1&pageSize=9";
        HttpResponse<byte[]> head = node.askForBytes("HEAD", search, "");
        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(head.body()).isEmpty();
    }

    @Test
    void writesALongArchiveWhileItIsRead() throws Exception {
        HttpResponse<byte[]> archive =
                node.askForBytes("GET", "/v1/cs/configs?export=true&group=g", "");
        assertThat(archive.headers().firstValue(LENGTH)).isEmpty();
        assertThat(ArchiveReader.read(archive.body(), Integer.MAX_VALUE).entries())
                .extracting(Entry::text)
                .containsExactly(content(0), content(1), content(2), content(3));
    }
}
