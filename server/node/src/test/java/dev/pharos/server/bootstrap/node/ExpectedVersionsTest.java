package dev.pharos.server.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.settings.Settings;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Of several simultaneous writes that are based on one version, exactly one succeeds. */
final class ExpectedVersionsTest {
    private static final String OPS = "/v3/console/ops";
    private static final int WRITERS = 8;

    @Test
    void oneWriterChangesTheDescriptionOfAConfiguration() throws Exception {
        try (RunningNode node = new RunningNode(Settings.standard())) {
            String admin = node.admin();
            node.publish("G", "a", "1");
            String path = OPS + "/config?groupName=G&dataId=a&accessToken=" + admin;
            String digest = read(node, path).text("digest", "");

            int winner = race(node, path + "&expectedDigest=" + digest, "desc=");

            assertThat(read(node, path).object("main").orElseThrow().text("desc", ""))
                    .isEqualTo(String.valueOf(winner));
        }
    }

    @Test
    void oneWriterChangesTheWeightOfAnInstance() throws Exception {
        try (RunningNode node = new RunningNode(Settings.standard())) {
            String service = "?serviceName=s&accessToken=" + node.admin();
            String path = OPS + "/instance" + service + "&ip=127.0.0.1&port=1";
            String list = OPS + "/instance/list" + service;
            assertThat(node.ask("POST", path, "expectedDigest=none").statusCode()).isEqualTo(200);
            String digest = read(node, list).objects("pageItems").getFirst().text("digest", "");

            int winner = race(node, path + "&expectedDigest=" + digest, "weight=");

            assertThat(read(node, list).json()).contains("\"weight\":" + winner);
        }
    }

    /**
     * Otherwise the promotion of the gray release would undo a change that its author never saw.
     */
    @Test
    void noGrayReleaseBeginsAfterASimultaneousPublication() throws Exception {
        try (RunningNode node = new RunningNode(Settings.standard())) {
            String admin = node.admin();
            for (int round = 0; round < 20; round++) {
                node.publish("G", "a" + round, "1");
                String query = "?groupName=G&dataId=a" + round + "&accessToken=" + admin;
                String seen =
                        query
                                + "&expectedDigest="
                                + read(node, OPS + "/config" + query).text("digest", "");
                var main = node.askAsync("PATCH", OPS + "/config" + seen, "content=fix");
                var gray = node.askAsync("PUT", OPS + "/config/gray" + seen, "content=2&percent=5");
                if (main.join().statusCode() == 200 && gray.join().statusCode() == 200) {
                    assertThat(
                                    read(node, OPS + "/config/versions" + query)
                                            .objects("pageItems")
                                            .getFirst()
                                            .json())
                            .as("the newest version")
                            .doesNotContain("beta");
                }
                assertThat(List.of(main.join().statusCode(), gray.join().statusCode()))
                        .contains(200);
            }
        }
    }

    /** Returns the value of the only write that succeeds. */
    private static int race(RunningNode node, String path, String field) {
        List<CompletableFuture<HttpResponse<String>>> writes =
                IntStream.range(0, WRITERS)
                        .mapToObj(writer -> node.askAsync("PATCH", path, field + (writer + 10)))
                        .toList();
        List<Integer> statuses = writes.stream().map(one -> one.join().statusCode()).toList();
        assertThat(statuses).containsOnly(200, 409).containsOnlyOnce(200);
        return statuses.indexOf(200) + 10;
    }

    private static JsonObject read(RunningNode node, String path) throws Exception {
        return Json.parse(node.ask("GET", path, "").body()).object("data").orElseThrow();
    }
}
