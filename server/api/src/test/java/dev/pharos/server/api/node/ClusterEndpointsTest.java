package dev.pharos.server.api.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.endpoint.EndpointCalls;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.fixtures.ScriptedView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ClusterEndpointsTest {
    private final List<String> without = new ArrayList<>();
    private ScriptedView view = ScriptedView.three();

    @Test
    void showsEveryNodeWithItsState() {
        List<JsonObject> nodes = Json.parse(get("/nacos/v1/core/cluster/nodes")).objects("data");

        assertThat(nodes)
                .extracting(node -> node.text("address", "") + " " + node.text("state", ""))
                .containsExactly(
                        "127.0.0.1:8850 UP", "127.0.0.1:8851 UP", "127.0.0.1:8852 STARTING");
        JsonObject first = nodes.getFirst().object("extendInfo").orElseThrow();
        assertThat(first.text("role", "")).isEqualTo("FOLLOWER");
        JsonObject group =
                first.object("raftMetaData")
                        .flatMap(raft -> raft.object("metaDataMap"))
                        .flatMap(map -> map.object("naming_persistent_service_v2"))
                        .orElseThrow();
        assertThat(group.text("leader", "")).isEqualTo("127.0.0.1:7851");
        assertThat(group.texts("raftGroupMember"))
                .containsExactly("127.0.0.1:7850", "127.0.0.1:7851");
        assertThat(group.number("term", 0)).isEqualTo(7);
        assertThat(nodes.getLast().object("extendInfo").orElseThrow().text("problem", ""))
                .isEqualTo("connection refused");
    }

    @Test
    void filtersNodesByTheBeginningOfTheirAddress() {
        assertThat(
                        Json.parse(get("/nacos/v1/core/cluster/nodes", "127.0.0.1:8852"))
                                .objects("data"))
                .hasSize(1);
        assertThat(Json.parse(get("/nacos/v1/core/cluster/nodes", "10.")).objects("data"))
                .isEmpty();
    }

    @Test
    void showsItself() {
        JsonObject self =
                Json.parse(get("/nacos/v1/core/cluster/self")).object("data").orElseThrow();

        assertThat(self.text("address", "")).isEqualTo("127.0.0.1:8850");
    }

    @Test
    void listsLivingNodesForClients() {
        assertThat(get("/nacos/serverlist")).isEqualTo("127.0.0.1:8850\r\n127.0.0.1:8851\r\n");
    }

    @Test
    void listsOnlyMembersForClients() {
        view = ScriptedView.outside();

        assertThat(get("/nacos/serverlist")).isEqualTo("[fe80::1]:8852\r\n");
        assertThat(get("/nacos/v1/core/cluster/nodes")).contains("\"leader\":\"[fe80::1]:7852\"");
    }

    @Test
    void excludesNodesFromTheFormation() {
        String path = "/nacos/v1/core/cluster/form";

        assertThat(serve("POST", path + "?without=10.0.0.3:8848,10.0.0.4"))
                .isEqualTo("{\"code\":200,\"message\":null,\"data\":\"ok\"}");
        assertThat(without).containsExactly("10.0.0.3:8848,10.0.0.4");
    }

    private String get(String path) {
        return get(path, "");
    }

    private String get(String path, String keyword) {
        String query = keyword.isEmpty() ? "" : "?keyword=" + keyword;
        return serve("GET", path + query);
    }

    private String serve(String method, String target) {
        HttpCall call = HttpCall.of(method, target, Map.of(), new byte[0]);
        var endpoints = new ClusterEndpoints(new ManualRuntime(), view, without::add);
        return new String(EndpointCalls.serve(endpoints, call).join().body(), UTF_8);
    }
}
