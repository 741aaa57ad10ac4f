package dev.pharos.server.api.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Sends requests that work with some version of Nacos, and that no recording contains. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class NacosRulesTest {
    private final RunningNode node;
    private final String admin;
    private final String reader;

    NacosRulesTest() throws Exception {
        node = new RunningNode(Settings.standard().with(SettingKeys.AUTH_CLIENTS, true));
        admin = node.admin();
        reader = node.user(admin, "ann", "dev:G:*", "r");
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void accountListsNeedNoSearchMode() {
        for (String kind : List.of("users", "roles", "permissions")) {
            assertThat(ok("GET", "/v1/auth/" + kind + "?pageNo=1&pageSize=9"))
                    .contains("pageItems", "ann");
        }
    }

    @Test
    void readersSeeOnlyTheListenersOfTheirConfigurations() {
        try (RpcProbe client = clientAt("127.0.0.7")) {
            listen(client, "dev", "G", "own");
            listen(client, "dev", "H", "secret");
            listen(client, "prod", "G", "secret");
            for (String path :
                    List.of(
                            "/v1/cs/configs/listener",
                            "/v1/cs/communication/configWatchers",
                            "/v3/admin/cs/config/listener",
                            "/v3/console/cs/config/listener")) {
                String query = path + "?dataId=own&group=G&groupName=G&tenant=";
                assertThat(asReader(query + "dev")).startsWith("200").contains("127.0.0.7");
                assertThat(asReader(query + "prod")).startsWith("403");
            }
            for (String path : List.of("/v1/cs/listener", "/v3/admin/cs/listener")) {
                for (String scope : List.of("all=true", "tenant=dev")) {
                    assertThat(asReader(path + "?ip=127.0.0.7&" + scope))
                            .contains("own+G")
                            .doesNotContain("secret");
                }
            }
        }
    }

    @Test
    void readersSeeTheClientsOfTheirServices() {
        for (String kind : List.of("publisher", "subscriber")) {
            String path =
                    "/v3/admin/ns/client/service/" + kind + "/list?serviceName=s&namespaceId=dev";
            assertThat(asReader(path + "&groupName=G")).startsWith("200");
            assertThat(asReader(path + "&groupName=H")).startsWith("403");
        }
    }

    @Test
    void clientQueriesCompareAddresses() {
        try (RpcProbe client = clientAt("0:0:0:0:0:0:0:1")) {
            listen(client, "", "G", "six");
            ask(client, "SubscribeServiceRequest", "{'serviceName':'six','subscribe':true}");
            assertThat(ok("GET", "/v1/cs/listener?ip=::1")).contains("six+G");
            assertThat(ok("GET", "/v3/console/ops/clients?search=::1")).contains("\"six\"");
            String subscribers = "/v2/ns/client/service/subscriber/list?serviceName=six&ip=";
            assertThat(ok("GET", subscribers + "::1")).contains("clientId");
            assertThat(ok("GET", subscribers + "127.0.0.1")).doesNotContain("clientId");
        }
    }

    @Test
    void operatorsMaySpellTheAddressOfAnInstanceDifferently() {
        ok("POST", "/v1/ns/instance?serviceName=spelled&port=80&ip=0:0:0:0:0:0:0:1");
        String query = "?serviceName=spelled&port=80&ip=::1";
        ok("PATCH", "/v1/ns/instance" + query + "&weight=3");
        assertThat(ok("GET", "/v1/ns/instance" + query)).contains("\"weight\":3");
        assertThat(ok("GET", "/v2/ns/client/service/publisher/list" + query)).contains("clientId");
        assertThat(ok("GET", "/v3/admin/ns/instance/search?address=%5B::1%5D:80"))
                .contains("spelled");
        ok("PUT", "/v1/ns/instance" + query + "&weight=4");
        ok("DELETE", "/v1/ns/instance" + query);
        assertThat(ok("GET", "/v1/ns/instance/list" + query)).contains("\"hosts\":[]");
    }

    @Test
    void grayReleasesCompareAddresses() {
        String path = "/v1/cs/configs?dataId=gray&group=G";
        node.answer("POST", path, "content=new", "accessToken", admin, "betaIps", "::1");
        assertThat(
                        node.answer(
                                "GET",
                                path,
                                "",
                                "accessToken",
                                admin,
                                "X-Real-IP",
                                "0:0:0:0:0:0:0:1"))
                .isEqualTo("200 new");
    }

    @Test
    void tagsMayHaveLettersOfAnyLanguage() {
        String path = "/v1/cs/configs?dataId=tagged&group=G&tag=%E4%B8%9C";
        ok("POST", path + "&content=east");
        assertThat(ok("GET", path)).isEqualTo("200 east");
    }

    @Test
    void clustersMayHaveUnderscores() {
        String instance = "{'ip':'127.0.0.1','port':80,'clusterName':'zone_a'}";
        try (RpcProbe client = clientAt("127.0.0.1")) {
            ask(
                    client,
                    "BatchInstanceRequest",
                    "{'type':'batchRegisterInstance','serviceName':'batch','instances':["
                            + instance
                            + "]}");
            ask(
                    client,
                    "PersistentInstanceRequest",
                    "{'type':'registerInstance','serviceName':'kept','instance':" + instance + "}");
            ok(
                    "PATCH",
                    "/v1/ns/instance?serviceName=kept&ip=127.0.0.1&port=80"
                            + "&clusterName=zone_a&weight=2");
        }
    }

    @Test
    void grpcClientsMayUseLargeWeights() {
        try (RpcProbe client = clientAt("127.0.0.1")) {
            ask(
                    client,
                    "InstanceRequest",
                    "{'type':'registerInstance','serviceName':'heavy',"
                            + "'instance':{'ip':'127.0.0.1','port':80,'weight':50000}}");
            String path = "/v1/ns/instance?serviceName=heavy&ip=127.0.0.1&port=80";
            ok("PATCH", path + "&enabled=false");
            assertThat(ok("GET", path)).contains("50000");
            // A link sends the weight with each edit that it forwards.
            ok("PATCH", path + "&enabled=true&weight=60000");
            assertThat(ok("GET", path)).contains("60000");
            assertThat(node.answer("PATCH", path, "weight=-1", "accessToken", admin))
                    .startsWith("400");
            assertThat(node.answer("PUT", path, "weight=60000", "accessToken", admin))
                    .startsWith("400");
        }
    }

    @Test
    void metadataReachesPersistentInstancesWithoutAConsistencyType() {
        ok("POST", "/v1/ns/instance?serviceName=store&ip=127.0.0.1&port=80&ephemeral=false");
        assertThat(ok("PUT", "/v2/ns/instance/metadata/batch?serviceName=store&metadata=a%3Db"))
                .contains("127.0.0.1:80");
    }

    @Test
    void anAsteriskListsTheReadableServicesOfAllGroups() {
        ok("POST", "/v1/ns/service?namespaceId=dev&serviceName=G@@own");
        ok("POST", "/v1/ns/service?namespaceId=dev&serviceName=H@@secret");
        String list = "/v1/ns/service/list?namespaceId=dev&groupName=*&pageNo=1&pageSize=9";
        assertThat(ok("GET", list)).contains("G@@own", "H@@secret");
        assertThat(asReader(list)).contains("G@@own").doesNotContain("secret");
    }

    @Test
    void aRequiredNamespaceMayBeEmpty() {
        ok("GET", "/v2/cs/history/configs?namespaceId=");
        assertThat(ok("GET", "/v3/console/core/namespace/exist?customNamespaceId="))
                .contains("false");
        assertThat(
                        node.answer(
                                "POST",
                                "/v3/admin/cs/config/clone?namespaceId=",
                                "[]",
                                "accessToken",
                                admin))
                .startsWith("200");
    }

    @Test
    void aCloneTakesOnlyIdsOfItsSourceNamespace() {
        String source = "/v1/cs/configs?tenant=prod&group=G&dataId=pay";
        ok("POST", source + "&content=a");
        String id = Json.parse(ok("GET", source + "&show=all").substring(4)).text("id", "");
        String clone = "/v3/admin/cs/config/clone?namespaceId=public&sourceNamespaceId=";
        String selection = "[{\"configId\":" + id + "}]";
        assertThat(node.answer("POST", clone + "dev", selection, "accessToken", admin))
                .contains("\"succCount\":0");
        assertThat(node.answer("POST", clone + "prod", selection, "accessToken", admin))
                .contains("\"succCount\":1");
    }

    @Test
    void aNodeShowsItsStateAtThePathOfNacos14() {
        assertThat(ok("GET", "/v1/ns/operator/cluster/state")).contains("\"term\"");
    }

    @Test
    void theDescriptionOfAPromptHasItsOwnPath() {
        ok("POST", "/v3/admin/ai/prompt?promptKey=p&template=t&version=1.0.0");
        assertThat(ok("PUT", "/v3/admin/ai/prompt/description?promptKey=p&description=greets"))
                .contains("\"data\":\"ok\"");
        assertThat(ok("GET", "/v3/admin/ai/prompt/governance?promptKey=p")).contains("greets");
    }

    @Test
    void namesThatNacosRefusesAreReportedWhileClientsUseThem() {
        String health = "/actuator/health";
        String instance = "/v1/ns/instance?namespaceId=a.b&serviceName=s&ip=127.0.0.1&port=80";
        try (RpcProbe client = clientAt("127.0.0.1")) {
            listen(client, "${STAGE}", "G", "app");
            ok("POST", instance);
            await().untilAsserted(() -> assertThat(ok("GET", health)).contains("${STAGE}", "a.b"));
            assertThat(asReader(health))
                    .contains("nacos-would-refuse")
                    .doesNotContain("STAGE", "a.b");
        }
        ok("DELETE", instance);
        await().untilAsserted(
                        () -> assertThat(ok("GET", health)).doesNotContain("nacos-would-refuse"));
    }

    @Test
    void storedNamesAndLargeMetadataAreReported() {
        String config = "/v1/cs/configs?tenant=stored&group=G&dataId=%E4%B8%9C";
        String instance = "/v1/ns/instance?serviceName=s&ip=127.0.0.1&port=80&namespaceId=";
        ok("POST", instance + "fitting&metadata=k%3D" + "v".repeat(1023));
        ok("POST", instance + "large&metadata=k%3D" + "v".repeat(1024));
        ok("POST", config + "&content=a");
        try {
            await().untilAsserted(
                            () ->
                                    assertThat(ok("GET", "/actuator/health"))
                                            .contains("dataId=东", "metadata.length=1025")
                                            .doesNotContain("fitting"));
        } finally {
            ok("DELETE", config);
            ok("DELETE", instance + "large");
            ok("DELETE", instance + "fitting");
        }
    }

    @Test
    void promptKeysFollowTheRulesOfDataIds() {
        for (String key : List.of("team:greeting", "_base", "k".repeat(128))) {
            ok("POST", "/v3/admin/ai/prompt?template=hello&version=1.0.0&promptKey=" + key);
            assertThat(ok("GET", "/v3/client/ai/prompt?version=1.0.0&promptKey=" + key))
                    .contains("hello");
            assertThat(ok("GET", "/v3/admin/ai/prompt/list")).contains(key);
        }
    }

    @Test
    void promptListsCorrectAPageBelowOne() {
        ok("POST", "/v3/admin/ai/prompt?template=t&promptKey=paged");
        for (String list : List.of("list", "versions")) {
            String query = "?promptKey=paged&pageNo=0&pageSize=0";
            assertThat(ok("GET", "/v3/admin/ai/prompt/" + list + query)).contains("paged");
        }
    }

    @Test
    void aForcedPublicationCanKeepTheLatestVersion() {
        String api = "/v3/admin/ai/prompt";
        ok("POST", api + "?promptKey=forced&template=stable&version=1.0.0");
        String next = "?promptKey=forced&version=2.0.0";
        ok("POST", api + "/draft" + next + "&template=trial");
        assertThat(ok("POST", api + "/force-publish" + next + "&updateLatestLabel=false"))
                .contains("2.0.0");

        assertThat(ok("GET", "/v3/client/ai/prompt?promptKey=forced")).contains("stable");
        assertThat(ok("GET", "/v3/client/ai/prompt" + next)).contains("trial");
    }

    @Test
    void anAgentCardNeedsOnlyOneCompleteInterface() {
        String old = "'url':'good','preferredTransport':'GRPC','protocolVersion':'1',";
        for (String addresses :
                List.of(
                        old + "'additionalInterfaces':[{'transport':'GRPC'}]",
                        old + "'supportedInterfaces':[{}]",
                        "'supportedInterfaces':[{'url':'bad'},{'url':'good',"
                                + "'protocolBinding':'','transport':'GRPC',"
                                + "'protocolVersion':'1'}]")) {
            String agent = "/v3/admin/ai/a2a?agentName=a";
            ok(
                    "POST",
                    agent
                            + "&agentCard="
                            + encoded("{'name':'a','version':'1'," + addresses + "}"));
            assertThat(data(agent).objects("supportedInterfaces"))
                    .extracting(one -> one.text("url", ""))
                    .containsExactly("good");
            ok("DELETE", agent);
        }
    }

    @Test
    void theNameOfAnMcpServerMayBeAParameter() {
        String server = "/v3/admin/ai/mcp?mcpName=io.example/" + "n".repeat(100);
        ok("POST", server + "&serverSpecification=" + encoded("{'version':'1'}"));
        ok("PUT", server + "&serverSpecification=" + encoded("{'version':'2'}"));

        assertThat(data(server).text("version")).contains("2");
    }

    @Test
    void theGatewayOfAnHttpApiRegistersAsItsFrontend() {
        String server = "/v3/admin/ai/mcp?mcpName=rest";
        String specification =
                "{'name':'rest','version':'1','protocol':'http','remoteServerConfig':"
                        + "{'frontEndpointConfigList':[{'endpointType':'REF',"
                        + "'endpointData':{'serviceName':'gateway'}}]}}";
        ok("POST", server + "&serverSpecification=" + encoded(specification));
        String endpoint = "{'mcpName':'rest','address':'127.0.0.1','port':80,'type':";
        try (RpcProbe client = clientAt("127.0.0.1")) {
            ask(client, "McpServerEndpointRequest", endpoint + "'registerEndpoint'}");
            assertThat(data(server).objects("frontendEndpoints")).hasSize(1);
            assertThat(data(server).objects("backendEndpoints")).isEmpty();

            ask(client, "McpServerEndpointRequest", endpoint + "'deregisterEndpoint'}");
            assertThat(data(server).objects("frontendEndpoints")).isEmpty();
        }
    }

    @Test
    void aReleaseOfAnMcpServerCanKeepTheLatestVersion() {
        String server = "/v3/admin/ai/mcp?mcpName=trial";
        String release = "{'serverSpecification':{'name':'trial','versionDetail':{'version':";
        try (RpcProbe client = clientAt("127.0.0.1")) {
            ask(client, "ReleaseMcpServerRequest", release + "'1','is_latest':false}}}");
            ask(client, "ReleaseMcpServerRequest", release + "'2','is_latest':false}}}");
            assertThat(data(server).text("version")).contains("1");
            ok("GET", server + "&version=2");

            ask(client, "ReleaseMcpServerRequest", release + "'3','is_latest':null}}}");
            assertThat(data(server).text("version")).contains("3");
        }
    }

    @Test
    void aPermissionForAiOpensOnlyTheAiApiOfItsNamespace() throws Exception {
        String writer = node.user(admin, "writer", "lab:*:ai/*", "rw");
        String viewer = node.user(admin, "viewer", "lab:DEFAULT_GROUP:ai/*", "r");

        String card =
                "{'name':'a','version':'1','url':'u','preferredTransport':'GRPC',"
                        + "'protocolVersion':'1'}";
        String server = "{'name':'m','version':'1','protocol':'mcp-sse'}";
        for (String object :
                List.of(
                        "prompt?promptKey=p&template=t",
                        "a2a?agentName=a&agentCard=" + encoded(card),
                        "mcp?mcpName=m&serverSpecification=" + encoded(server))) {
            String path = "/v3/admin/ai/" + object + "&namespaceId=lab";
            String list = path.replace("?", "/list?search=blur&");
            assertThat(as(viewer, "POST", path)).startsWith("403");

            assertThat(as(writer, "POST", path + "2")).startsWith("403");
            assertThat(as(writer, "POST", path)).startsWith("200");
            assertThat(as(viewer, "GET", list)).contains("\"totalCount\":1");
        }
        assertThat(as(viewer, "GET", "/v3/admin/ai/skills/list?namespaceId=lab")).startsWith("200");
        try (RpcProbe client = clientAt("127.0.0.1")) {
            String all =
                    "{'namespaceId':'lab','mcpName':'m','agentName':'a','promptKey':'p',"
                            + "'type':'registerEndpoint','address':'127.0.0.1','port':80}";
            askAs(writer, client, "McpServerEndpointRequest", all);
            for (String kind : List.of("McpServer", "AgentCard", "Prompt")) {
                askAs(viewer, client, "Query" + kind + "Request", all);
            }
        }
        assertThat(as(writer, "GET", "/v1/cs/configs?tenant=lab&group=agent&dataId=a"))
                .startsWith("403");
        String ofOrders =
                "/v3/admin/ai/mcp?namespaceId=lab&serverSpecification="
                        + encoded(server)
                        + "&endpointSpecification="
                        + encoded("{'type':'REF','data':{'serviceName':'orders','groupName':'G'}}");
        ok("PUT", ofOrders);
        assertThat(as(writer, "GET", "/v3/admin/ai/mcp?namespaceId=lab&mcpName=m"))
                .startsWith("403");
    }

    private String as(String token, String method, String path) {
        return node.answer(method, path, "", "accessToken", token);
    }

    private JsonObject data(String path) {
        return Json.parse(ok("GET", path).substring(4)).object("data").orElseThrow();
    }

    private static String encoded(String json) {
        return URLEncoder.encode(json.replace('\'', '"'), UTF_8);
    }

    private String ok(String method, String path) {
        String answer = node.answer(method, path, "", "accessToken", admin);
        assertThat(answer).as(path).startsWith("200");
        return answer;
    }

    private String asReader(String path) {
        return node.answer("GET", path, "", "accessToken", reader);
    }

    private RpcProbe clientAt(String ip) {
        return RpcProbe.to(node.assembly().grpcPort()).setUp("{}", ip);
    }

    private void listen(RpcProbe client, String namespace, String group, String dataId) {
        ask(
                client,
                "ConfigBatchListenRequest",
                "{'configListenContexts':[{'tenant':'%s','group':'%s','dataId':'%s'}]}"
                        .formatted(namespace, group, dataId));
    }

    private void ask(RpcProbe client, String type, String json) {
        askAs(admin, client, type, json);
    }

    private static void askAs(String token, RpcProbe client, String type, String json) {
        byte[] body = json.replace('\'', '"').getBytes(UTF_8);
        Payload request = new Payload(type, Map.of("accessToken", token), "", body);
        JsonObject answer = Json.parse(client.askLater(RpcProbe.bytes(request)).join().json());
        assertThat(answer.integer("resultCode", 0)).as(answer.text("message", "")).isEqualTo(200);
    }
}
