package dev.pharos.server.api.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.settings.Settings;
import java.net.URLEncoder;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Agents over gRPC and the admin API. The tests share a node, and each has its own names. */
final class AgentApiTest {
    private static final String API = "/v3/admin/ai/a2a";
    private static final String MODULE =
            "{\"clientVersion\":\"Nacos-Java-Client:v3.1.1\",\"labels\":{\"module\":\"ai\"}}";
    private static final String ADDRESS =
            "'url':'http://card','preferredTransport':'JSONRPC','protocolVersion':'0.3.0'";
    private static final String OK = "200 {'code':0,'message':'success','data':'ok'}";

    private static final RpcNode NODE =
            new RpcNode(Settings.standard(), InMemoryStorage.components());

    private final RpcProbe client = connect();

    @AfterAll
    static void close() {
        NODE.close();
    }

    @Test
    void releasesEachVersionOnce() {
        assertThat(query("once", "").number("errorCode", 0)).isEqualTo(404);
        release("once", "1", "");
        release("once", "2", "");
        assertThat(found("once", "")).contains("'version':'1'", "'latestVersion':true");
        assertThat(found("once", "2"))
                .contains("'latestVersion':false", "'registrationType':'SERVICE'");

        release("once", "3", "'setAsLatest':true,");
        assertThat(
                        release("once", "1", "'setAsLatest':true,'registrationType':'URL',")
                                .flag("success", false))
                .isTrue();
        assertThat(found("once", "")).contains("'version':'3'");
        assertThat(found("once", "1")).contains("'registrationType':'SERVICE'");
        assertThat(query("once", "4").number("errorCode", 0)).isEqualTo(404);
    }

    @Test
    void removesAnAgentWhoseIndexIsDamaged() {
        release("damaged", "1", "");
        http("POST", "/v1/cs/configs?group=agent&dataId=damaged&content=oops");

        assertThat(http("DELETE", API + "?agentName=damaged")).isEqualTo(OK);
        assertThat(http("GET", "/v3/admin/cs/config/list?pageSize=500"))
                .startsWith("200 ")
                .doesNotContain("damaged");
    }

    /** The A2A starter of Spring AI Alibaba fails on a card that lacks one of these flags. */
    @Test
    void returnsEveryFlagOfACard() {
        release("flags", "1", "");
        assertThat(List.of(found("flags", ""), http("GET", API + "?agentName=flags")))
                .allSatisfy(
                        card ->
                                assertThat(card)
                                        .contains(
                                                "'streaming':false",
                                                "'pushNotifications':false",
                                                "'stateTransitionHistory':false",
                                                "'supportsAuthenticatedExtendedCard':false"));
    }

    @Test
    void listsEndpointsUntilTheirClientEnds() {
        RpcProbe provider = connect();
        offer(provider, "live", "registerEndpoint", 7001);
        release("live", "1", "");
        assertThat(urls("live")).containsExactly("http://127.0.0.1:7001");
        assertThat(http("GET", API + "?agentName=live&registrationType=url"))
                .contains("'url':'http://card'");

        offer(provider, "live", "registerEndpoint", 7002);
        offer(provider, "live", "deregisterEndpoint", 7001);
        assertThat(urls("live")).containsExactly("http://127.0.0.1:7002");
        offer(provider, "live", "deregisterEndpoint", 7002);
        assertThat(urls("live")).containsExactly("http://card");

        Payload answer =
                provider.ask(
                        "BatchAgentEndpointRequest",
                        json(
                                """
                                {'agentName':'live','endpoints':[
                                {'address':'::1','port':1,'version':'1',
                                'transport':'GRPC','protocol':'grpc'},
                                {'address':'::1','port':1,'version':'1','transport':'JSONRPC',
                                'supportTls':true,'path':'a2a','query':'k=v','tenant':'t'}]}
                                """));
        assertThat(answer.type()).isEqualTo("AgentEndpointResponse");
        assertThat(urls("live")).containsExactly("https://[::1]:1/a2a?k=v", "grpc://[::1]:1");
        assertThat(found("live", ""))
                .contains(
                        "'url':'https://[::1]:1/a2a?k=v','preferredTransport':'JSONRPC'",
                        "'tenant':'t'");
        provider.close();
        await().untilAsserted(() -> assertThat(urls("live")).containsExactly("http://card"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    QueryAgentCard | {} | agentName: missing
                    QueryAgentCard | {'agentName':'____:a_049'} | does not begin with
                    QueryAgentCard | {'agentName':'a','registrationType':'x'} | URL or SERVICE
                    ReleaseAgentCard | {} | agentCard: missing
                    ReleaseAgentCard | {'agentCard':{'name':'a'}} | agentCard.version: missing
                    ReleaseAgentCard | {'agentCard':{'name':'a','version':1}} | supportedInterfaces
                    AgentEndpoint | {'endpoint':{'address':'a','port':0}} | 1..65535
                    BatchAgentEndpoint | {'endpoints':[{'version':1},{'version':2}]} | same version
                    """)
    void saysWhatIsUnfit(String type, String body, String message) {
        assertThat(RpcNode.ask(client, type + "Request", body).text("message", ""))
                .contains(message);
    }

    @Test
    void givesCardsOfEitherGenerationBothForms() {
        String card =
                "{'name':'new','version':'1','own':[1],'capabilities':{'extendedAgentCard':true},"
                        + "'supportedInterfaces':[{'url':'u','protocolBinding':'GRPC',"
                        + "'protocolVersion':'1.0'}]}";
        assertThat(http("POST", API + "?agentCard=" + encoded(card))).isEqualTo(OK);
        assertThat(found("new", ""))
                .contains("'url':'u','preferredTransport':'GRPC','protocolVersion':'1.0'")
                .contains("'own':[1]", "'supportsAuthenticatedExtendedCard':true", "'skills':[]");
    }

    @Test
    void addsChangesAndRemovesVersions() {
        assertThat(write("PUT", "admin", "1", "")).startsWith("404 {'code':50100");
        assertThat(write("POST", "admin", "1", "")).isEqualTo(OK);
        assertThat(write("POST", "admin", "2", "")).startsWith("409 {'code':20005");
        write("PUT", "admin", "2", "&registrationType=SERVICE");
        write("PUT", "admin", "2", "&setAsLatest=true");
        assertThat(found("admin", "1")).contains("'registrationType':'URL'");
        assertThat(found("admin", "")).contains("'version':'2'", "'registrationType':'SERVICE'");
        assertThat(http("GET", API + "/version/list?agentName=admin"))
                .containsPattern("'version':'1','createdAt':'20.*'latest':false.*'latest':true");
        assertThat(http("GET", API + "/list?agentName=DMI&search=blur"))
                .contains("'totalCount':1", "'latestPublishedVersion':'2'");
        assertThat(http("GET", API + "/list?agentName=dmi&search=accurate"))
                .contains("'totalCount':0");

        assertThat(http("DELETE", API + "?agentName=admin&version=2")).isEqualTo(OK);
        assertThat(http("GET", API + "?agentName=admin&version=2")).startsWith("404 {'code':50101");
        assertThat(found("admin", "")).contains("'version':'1'");
        assertThat(http("DELETE", API + "?agentName=admin")).isEqualTo(OK);
        assertThat(http("DELETE", API + "?agentName=admin")).isEqualTo(OK);
        assertThat(config("agent", "admin")).startsWith("404");
        assertThat(config("agent-version", "admin-1")).startsWith("404");
    }

    @ParameterizedTest
    @CsvSource({
        "plain.A:b, plain.A:b",
        "gpt 4_o, ____:gpt_032_052_095o",
        "天气, 天气",
        "天气（2, ____:天气_65288_050",
        "x€, ____:x_8364",
        "x\u03444, ____:x_836_052"
    })
    void storesAgentsAsNacosDoes(String name, String id) {
        release(name, "1", "");
        offer(client, name, "registerEndpoint", 7003);
        assertThat(urls(name)).containsExactly("http://127.0.0.1:7003");
        assertThat(config("agent", id))
                .contains("'name':'" + name + "'", "'latestPublishedVersion':'1'")
                .contains("'versionDetails':[{'version':'1','createdAt':'20")
                .doesNotContain("http://card");
        assertThat(config("agent-version", id + "-1"))
                .contains(ADDRESS, "'registrationType':'SERVICE'");
        assertThat(http("GET", "/v1/cs/configs?show=all&group=agent&dataId=" + encoded(id)))
                .contains("nacos.internal.config=agent");
    }

    @Test
    void showsAgentsOfAFormerNacos() {
        store(
                "agent",
                "____:old_049",
                "{'protocolVersion':'0.3.0','name':'old1',"
                        + "'skills':[],'versionDetails':[{'version':'1:a',"
                        + "'createdAt':'2025-10-01T08:00:00Z','updatedAt':'2025-10-01T08:00:00Z',"
                        + "'latest':false}],'registrationType':'SERVICE'}");
        store(
                "agent-version",
                "____:old_049-1:a",
                "{'name':'old1','version':'1:a',"
                        + ADDRESS
                        + ",'additionalInterfaces':[{'url':'http://more',"
                        + "'transport':'GRPC'}],'registrationType':'SERVICE'}");
        assertThat(query("old1", "").text("message", "")).contains("marked as latest");
        assertThat(found("old1", "1:a"))
                .contains(
                        "{'url':'http://more','transport':'GRPC',"
                                + "'protocolBinding':'GRPC','protocolVersion':'0.3.0'}");

        release("old1", "2", "'setAsLatest':true,");
        assertThat(config("agent", "____:old_049"))
                .contains("2025-10-01T08:00:00Z", "'latestPublishedVersion':'2'");
        http("DELETE", API + "?agentName=old1");
        assertThat(config("agent-version", "____:old_049-1:a")).startsWith("404");
    }

    @Test
    void neverTakesTheConfigurationOfAnother() {
        release("a-b", "1", "");
        assertThat(release("a", "b-1", "").text("message", ""))
                .contains("is not a card of this agent");
        // Nacos lets the later agent overwrite the card.
        store("agent", "a", "{'name':'a','versionDetails':[{'version':'b-1'}]}");
        assertThat(query("a", "b-1").number("errorCode", 0)).isEqualTo(404);
        http("DELETE", API + "?agentName=a");
        assertThat(found("a-b", "1")).contains("'name':'a-b'");

        store("agent", "sidecar", "port=1");
        assertThat(write("POST", "sidecar", "1", ""))
                .startsWith("409")
                .contains("not the index of this agent");
        http("DELETE", API + "?agentName=sidecar");
        assertThat(config("agent", "sidecar")).isEqualTo("200 port=1");
        assertThat(write("POST", "a", "b::1", "")).startsWith("400").contains("version");
        assertThat(write("POST", "1".repeat(70), "1", "")).contains("encoded name and version");
    }

    private static synchronized RpcProbe connect() {
        return NODE.client(MODULE);
    }

    private static String card(String name, String version) {
        return "{'name':'" + name + "','version':'" + version + "'," + ADDRESS + "}";
    }

    private JsonObject release(String name, String version, String more) {
        return RpcNode.ask(
                client,
                "ReleaseAgentCardRequest",
                "{" + more + "'agentCard':" + card(name, version) + "}");
    }

    private static void offer(RpcProbe provider, String name, String type, int port) {
        String endpoint = "{'address':'127.0.0.1','version':'1','port':" + port + "}";
        String body =
                "{'agentName':'%s','type':'%s','endpoint':%s}".formatted(name, type, endpoint);
        assertThat(RpcNode.ask(provider, "AgentEndpointRequest", body).text("type")).contains(type);
    }

    private JsonObject query(String name, String version) {
        return RpcNode.ask(
                client,
                "QueryAgentCardRequest",
                "{'agentName':'" + name + "','version':'" + version + "'}");
    }

    /** Returns a card, with single quotes. */
    private String found(String name, String version) {
        return query(name, version)
                .object("agentCardDetailInfo")
                .orElseThrow()
                .json()
                .replace('"', '\'');
    }

    private List<String> urls(String name) {
        return Json.parse(json(found(name, ""))).objects("supportedInterfaces").stream()
                .map(one -> one.text("url", ""))
                .toList();
    }

    private static String write(String method, String name, String version, String more) {
        return http(method, API + "?agentCard=" + encoded(card(name, version)) + more);
    }

    private static String config(String group, String dataId) {
        return http("GET", "/v1/cs/configs?group=" + group + "&dataId=" + encoded(dataId));
    }

    private static void store(String group, String dataId, String content) {
        String key = "group=" + group + "&dataId=" + dataId;
        assertThat(http("POST", "/v1/cs/configs?" + key + "&content=" + encoded(content)))
                .isEqualTo("200 true");
    }

    /** Returns the status and the body of a response, with single quotes. */
    private static String http(String method, String path) {
        return NODE.status(method, "/nacos" + path).replace('"', '\'');
    }

    private static String encoded(String text) {
        return URLEncoder.encode(json(text), UTF_8);
    }

    private static String json(String quoted) {
        return quoted.replace('\'', '"');
    }
}
