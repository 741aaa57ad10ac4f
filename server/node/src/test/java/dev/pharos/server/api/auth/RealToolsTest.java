package dev.pharos.server.api.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.settings.Settings;
import java.net.http.HttpResponse;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests as nacos-mcp-router, the Terraform providers and scripts send them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RealToolsTest {
    private final RunningNode node = new RunningNode(Settings.standard());
    private final String admin = node.admin();

    RealToolsTest() throws Exception {}

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void userNameAndPasswordInHeadersLogInWithTheRightsOfThatUser() throws Exception {
        node.user(admin, "router", "tools:*:*", "r");
        String list = "/v3/admin/ai/mcp/list?namespaceId=";
        assertThat(node.status("GET", list + "tools", "userName", "router", "password", "pw"))
                .isEqualTo(200);
        assertThat(node.status("GET", list + "tools", "userName", "router", "password", "no"))
                .isEqualTo(403);
        assertThat(node.status("GET", list + "tools", "userName", "router")).isEqualTo(403);
        assertThat(
                        node.status(
                                "DELETE",
                                "/v3/admin/cs/config?dataId=a&groupName=G&namespaceId=tools",
                                "userName",
                                "router",
                                "password",
                                "pw"))
                .isEqualTo(403);
    }

    @Test
    void mcpServerStaysUnchangedIfTheUserMayNotSetItsAddress() throws Exception {
        String token = node.user(admin, "author", "forecast:*:config/*", "rw");
        String api = "/v3/admin/ai/mcp?namespaceId=forecast&mcpName=weather";
        String server =
                ("serverSpecification={'name':'weather','protocol':'mcp-sse','version':'1',"
                                + "'description':'%s'}&endpointSpecification={'type':'DIRECT',"
                                + "'data':{'address':'127.0.0.1','port':80}}")
                        .replace('\'', '"');
        assertThat(ask("POST", api, server.formatted("before")).statusCode()).isEqualTo(200);

        HttpResponse<String> answer =
                node.ask("PUT", api, server.formatted("after"), "accessToken", token);

        assertThat(answer.statusCode()).isEqualTo(403);
        assertThat(answer.body()).contains("mcp-endpoints");
        assertThat(ask("GET", api, "").body()).contains("before").doesNotContain("after");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "public", "dev"})
    void configurationReadsBackAsItWasWritten(String namespace) throws Exception {
        String key =
                "?dataId=tf.yaml&group=G&groupName=G&tenant=%s&namespaceId=%s"
                        .formatted(namespace, namespace);
        String fields = "content=a&type=text&desc=why%0A&appName=shop&configTags=b,a";
        assertThat(ask("POST", "/v3/console/cs/config" + key, fields).statusCode()).isEqualTo(200);

        Map<String, String> written =
                Map.of("type", "text", "desc", "why\n", "appName", "shop", "configTags", "b,a");
        JsonObject v1 = Json.parse(ask("GET", "/v1/cs/configs" + key + "&show=all", "").body());
        assertThat(v1.textMap()).containsAllEntriesOf(written).containsEntry("tenant", namespace);
        JsonObject v3 = Json.parse(ask("GET", "/v3/console/cs/config" + key, "").body());
        assertThat(v3.object("data").orElseThrow().textMap())
                .containsAllEntriesOf(written)
                .containsEntry("namespaceId", namespace);

        ask("POST", "/v3/console/cs/config" + key, "content=a&desc=&appName=&configTags=");
        assertThat(ask("GET", "/v3/console/cs/config" + key, "").body())
                .doesNotContain("why", "shop", "b,a");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "/v1/cs/configs?content=one dataId=twice&group=G&content=two content",
                "/v2/cs/config?group=G dataId=twice&group=H&content=one group",
                "/v2/cs/config?namespaceId=a dataId=twice&group=G&content=one&tenant=b tenant",
                "/v3/admin/cs/config?groupName=G&groupName=H dataId=twice&content=one groupName",
                "/v1/ns/instance?port=80 serviceName=twice&ip=127.0.0.1&port=81 port",
                "/v1/ns/instance?enabled=y serviceName=s&ip=127.0.0.1&port=80&enable=n enabled",
                "/v3/auth/user?password=one username=twice&password=two password"
            })
    void differentValuesOfOneParameterAreRefused(String path, String form, String name)
            throws Exception {
        HttpResponse<String> answer = ask("POST", path, form);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(400);
        assertThat(answer.body()).contains(name, "with different values").doesNotContain("two");
        assertThat(node.status("GET", "/v1/cs/configs?dataId=twice&group=G")).isEqualTo(404);
    }

    @Test
    void equalValuesCountOnceAndRepeatedListsAreJoined() throws Exception {
        String key = "dataId=same&group=G&groupName=G";
        ask("POST", "/v2/cs/config?" + key, key + "&content=a&configTags=x&configTags=y");
        JsonObject stored = Json.parse(ask("GET", "/v1/cs/configs?show=all&" + key, "").body());
        assertThat(stored.text("configTags")).contains("x,y");
    }

    private HttpResponse<String> ask(String method, String path, String form) throws Exception {
        return node.ask(method, path, form, "accessToken", admin);
    }
}
