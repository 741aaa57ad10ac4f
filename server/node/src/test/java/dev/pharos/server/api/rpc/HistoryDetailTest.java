package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the detail of each kind of history row has the contents before and after it. */
final class HistoryDetailTest {
    private static final String KEY = "?dataId=a&group=G";

    @Test
    void showsBothSidesOfEveryChange() {
        try (RpcNode node = new RpcNode()) {
            for (String change :
                    List.of(
                            "1",
                            "2",
                            "g1&tag=t",
                            "3",
                            "g2&tag=t",
                            "",
                            "4",
                            "g3&tag=t",
                            "5",
                            "g4&tag=t")) {
                node.http(
                        change.isEmpty() ? "DELETE" : "POST",
                        "/nacos/v1/cs/configs" + KEY + "&content=" + change);
            }
            List<JsonObject> rows =
                    Json.parse(node.http("GET", "/nacos/v1/cs/history" + KEY + "&search=accurate"))
                            .objects("pageItems");

            assertThat(rows.reversed().stream().map(row -> change(node, row)))
                    .containsSubsequence("->1", "1>2", "2>3", "3>-", "->4", "4>5")
                    .containsSubsequence("->g1", "g1>g2", "g3>g4");
        }
    }

    private static String change(RpcNode node, JsonObject row) {
        String path =
                "/nacos/v2/cs/history/detail" + KEY + "&nid=" + row.scalar("id").orElseThrow();
        JsonObject detail = Json.parse(node.http("GET", path)).object("data").orElseThrow();
        return detail.text("originalContent", "-") + ">" + detail.text("updatedContent", "-");
    }
}
