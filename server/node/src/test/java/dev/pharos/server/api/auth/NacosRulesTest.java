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
            assertThat(node.answer("PATCH", path, "weight=60000", "accessToken", admin))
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
        ok("PUT", "/v3/admin/ai/prompt/description?promptKey=p&description=greets");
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
        byte[] body = json.replace('\'', '"').getBytes(UTF_8);
        Payload request = new Payload(type, Map.of("accessToken", admin), "", body);
        JsonObject answer = Json.parse(client.askLater(RpcProbe.bytes(request)).join().json());
        assertThat(answer.integer("resultCode", 0)).as(answer.text("message", "")).isEqualTo(200);
    }
}
