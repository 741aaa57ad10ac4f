package dev.pharos.server.api.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.settings.Settings;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Publishes, finds and removes MCP servers over HTTP. */
final class McpEndpointsTest {
    private static final String API = "/v3/admin/ai/mcp";
    private static final String TOOLS = "{'tools':[{'name':'%s','inputSchema':{'type':'object'}}]}";

    private final RunningNode node;

    McpEndpointsTest() throws Exception {
        node = new RunningNode(Settings.standard(), InMemoryStorage.components()).asOperator();
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void storesServersAsNacosDoes() {
        String id = created(node.answer("POST", API, server("stdio", "1.0") + tools("forecast")));

        assertThat(node.read("mcp-server-versions", id + "-mcp-versions.json"))
                .contains("\"latestPublishedVersion\":\"1.0\"")
                .contains("\"versionDetails\":[{\"version\":\"1.0\",\"release_date\":\"20")
                .contains("\"capabilities\":[\"TOOL\"]");
        assertThat(node.read("mcp-server", id + "-1.0-mcp-server.json"))
                .startsWith("{\"id\":\"" + id + "\",\"name\":\"weather\",\"protocol\":\"stdio\"")
                .contains("\"toolsDescriptionRef\":\"" + id + "-1.0-mcp-tools.json\"");
        assertThat(node.read("mcp-tools", id + "-1.0-mcp-tools.json"))
                .isEqualTo(json(TOOLS.formatted("forecast")));
    }

    @Test
    void savesOnlyOneOfSeveralEditsOfTheSameState() throws Exception {
        String server = server("stdio", "1");
        created(node.answer("POST", API, server + tools("first")));
        savesOneEdit("/v3/console/ai/mcp", "?mcpName=weather", text -> server + tools(text));
    }

    @Test
    void savesOnlyOneOfSeveralEditsOfAnAgent() throws Exception {
        String api = "/v3/console/ai/a2a";
        UnaryOperator<String> card =
                text ->
                        parameter(
                                "agentCard",
                                "{'name':'a','version':'1','url':'http://card',"
                                        + "'preferredTransport':'JSONRPC',"
                                        + "'protocolVersion':'0.3.0','description':'"
                                        + text
                                        + "'}");
        created(node.answer("POST", api, card.apply("first")));
        savesOneEdit(api, "?agentName=a", card);
    }

    private void savesOneEdit(String api, String query, UnaryOperator<String> form)
            throws Exception {
        String digest =
                node.ask("GET", api + query, "").headers().firstValue("Pharos-Digest").orElse("");
        var edits =
                Stream.of("edit0", "edit1", "edit2", "edit3")
                        .map(
                                text ->
                                        node.askAsync(
                                                "PUT",
                                                api,
                                                form.apply(text) + "&expectedDigest=" + digest))
                        .toList();
        var statuses = edits.stream().map(edit -> edit.join().statusCode()).toList();
        assertThat(statuses).containsOnlyOnce(200);
        String asNew = form.apply("new") + "&expectedDigest=none";
        assertThat(node.answer("PUT", api, asNew)).contains("somebody has made a change");
        assertThat(node.answer("GET", api + query, "")).contains("edit" + statuses.indexOf(200));
        assertThat(node.answer("PUT", api, asNew.replace("%221%22", "%222%22"))).startsWith("200 ");
    }

    @Test
    void keepsTheEndpointsOfAnHttpClientByItsId() {
        String api = "/v3/client/ai/mcp";
        String endpoint = api + "/endpoints?mcpName=weather&address=127.0.0.1&port=7001";
        String beat = api + "/endpoints/heartbeat";
        String id = "X-Nacos-Client-Id";
        assertThat(node.answer("GET", api + "?mcpName=weather", ""))
                .startsWith("404 ")
                .contains("20004");
        created(node.answer("POST", api, server("mcp-sse", "1")));

        assertThat(node.answer("POST", endpoint, "", id, "a"))
                .contains("\"heartbeatIntervalMillis\":5000");
        assertThat(node.answer("PUT", beat, "", id, "a")).startsWith("200 ");
        assertThat(node.answer("PUT", beat, "", id, "b")).startsWith("404 ").contains("50404");
        node.answer("DELETE", endpoint, "", id, "b");
        assertThat(node.answer("GET", api + "?mcpName=weather", "")).contains("7001");
        node.answer("DELETE", endpoint, "", id, "a");
        assertThat(node.answer("GET", api + "?mcpName=weather", "")).doesNotContain("7001");
    }

    @Test
    void refusesANameThatItsEndpointServiceCannotHave() {
        String fixed =
                URLEncoder.encode(
                        json("{'type':'DIRECT','data':{'address':'127.0.0.1','port':'1'}}"), UTF_8);
        String form =
                server("mcp-sse", "1").replace("weather", "my+weather")
                        + "&endpointSpecification="
                        + fixed;

        assertThat(node.answer("POST", API, form))
                .startsWith("400 ")
                .contains("without white space");
        assertThat(node.answer("GET", "/v3/auth/audit", "")).doesNotContain("weather");
    }

    @Test
    void showsServersOfAFormerNacos() {
        node.publish(
                "mcp-server-versions",
                "7-mcp-versions.json",
                json(
                        "{'id':'7','name':'weather','protocol':'stdio',"
                                + "'latestPublishedVersion':'2',"
                                + "'versionDetails':[{'version':'1'},{'version':'2'}]}"));
        node.publish(
                "mcp-server",
                "7-2-mcp-server.json",
                json(
                        "{'id':'7','name':'weather','versionDetail':{'version':'2'},"
                                + "'toolsDescriptionRef':'weather-mcp-tools.json'}"));
        node.publish("mcp-tools", "weather-mcp-tools.json", json(TOOLS.formatted("forecast")));
        node.publish("mcp-server-versions", "broken", "no JSON");

        assertThat(node.answer("GET", API + "/list", ""))
                .contains("\"totalCount\":1", "\"name\":\"weather\"");
        assertThat(node.answer("GET", API + "?mcpName=weather", ""))
                .contains("\"version\":\"2\"", "\"toolSpec\":{\"tools\":[{\"name\":\"forecast\"");
    }

    @Test
    void addsChangesAndRemovesVersions() {
        created(node.answer("POST", API, server("stdio", "1") + tools("forecast")));
        assertThat(node.answer("PUT", API, server("stdio", "2"))).contains("\"data\":\"ok\"");
        assertThat(node.answer("PUT", API, "latest=false&" + server("stdio", "3")))
                .contains("\"ok\"");
        assertThat(latest()).isEqualTo("2");
        assertThat(node.answer("GET", API + "?mcpName=weather", "")).contains("\"toolSpec\":null");

        node.answer("PUT", API, "latest=false&" + server("stdio", "1"));
        assertThat(node.answer("GET", API + "?mcpName=weather&version=1", ""))
                .as("an update without tools keeps them")
                .contains("\"name\":\"forecast\"");

        assertThat(node.answer("DELETE", API + "?mcpName=weather&version=2", ""))
                .contains("\"ok\"");
        assertThat(latest()).isEqualTo("3");
        assertThat(node.answer("DELETE", API + "?mcpName=weather", "")).contains("\"ok\"");
        assertThat(node.answer("GET", "/v3/admin/cs/config/list", "")).contains("\"totalCount\":0");
    }

    @Test
    void refusesWithTheCodesOfNacos() {
        created(node.answer("POST", API, server("stdio", "1")));

        assertThat(node.answer("POST", API, server("stdio", "1")))
                .startsWith("409 {\"code\":50002,");
        assertThat(node.answer("POST", API, server("stdio", "2")))
                .startsWith("409 {\"code\":20005,");
        assertThat(node.answer("GET", API + "?mcpName=weather&version=2", ""))
                .startsWith("404 {\"code\":50001,");
        assertThat(node.answer("PUT", API, server("stdio", "2").replace("weather", "x")))
                .startsWith("404 {\"code\":50000,");
        assertThat(node.answer("POST", API, parameter("serverSpecification", "{'name':'x'}")))
                .startsWith("400 {\"code\":10000,")
                .contains("serverSpecification.versionDetail.version");
        assertThat(node.answer("PUT", API, server("stdio", "a/b")))
                .startsWith("400 {\"code\":20002,")
                .contains("dataId");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = '|',
            textBlock =
                    """
                    {'type':'DIRECT'}                                | data: missing
                    {'type':'DIRECT','data':{'port':1}}              | data.address: missing
                    {'type':'DIRECT','data':{'address':'a','port':0}}| data.port: 0
                    {'type':'REF','data':{}}                         | data.serviceName: missing
                    {'data':{}}                                      | type: missing
                    """)
    void saysWhatAnEndpointLacks(String endpoint, String message) {
        String sent = server("mcp-sse", "1") + parameter("endpointSpecification", endpoint);
        assertThat(node.answer("POST", API, sent))
                .startsWith("400 ")
                .contains("endpointSpecification." + message);
        assertThat(node.answer("POST", API, sent.replace("mcp-sse", "stdio"))).startsWith("200 ");
    }

    @Test
    void registersAnAddressInPlaceOfTheFormerOne() {
        created(node.answer("POST", API, server("mcp-sse", "1") + address(7001)));
        assertThat(node.answer("GET", API + "?mcpName=weather", ""))
                .contains(
                        "\"serviceName\":\"weather::1\"",
                        "\"protocol\":\"https\",\"address\":\"127.0.0.1\",\"port\":7001");

        node.answer("PUT", API, server("mcp-sse", "1") + address(7002));
        assertThat(node.answer("GET", API + "?mcpName=weather", ""))
                .contains("\"port\":7002")
                .doesNotContain("\"port\":7001");

        node.answer("DELETE", API + "?mcpName=weather", "");
        assertThat(node.answer("GET", "/v3/admin/ns/service/list", ""))
                .contains("\"totalCount\":0");
    }

    @Test
    void findsTheInstancesOfAService() {
        node.answer("POST", "/v1/ns/instance?serviceName=weather&ip=127.0.0.1&port=7003", "");
        String service = "{'type':'REF','data':{'serviceName':'weather'}}";
        created(
                node.answer(
                        "POST",
                        API,
                        server("mcp-sse", "1") + parameter("endpointSpecification", service)));

        assertThat(node.answer("GET", API + "?mcpName=weather", ""))
                .contains("\"groupName\":\"DEFAULT_GROUP\"", "\"port\":7003");
        node.answer("DELETE", API + "?mcpName=weather", "");
        assertThat(node.answer("GET", "/v3/admin/ns/service/list", ""))
                .contains("\"totalCount\":1");
    }

    @ParameterizedTest
    @CsvSource({
        "request, DIRECT, mcp-endpoints, weather::1",
        "clone, DIRECT, mcp-endpoints, weather::1",
        "import, DIRECT, mcp-endpoints, weather::1",
        "request, REF, DEFAULT_GROUP, backend"
    })
    void copyUsesTheEndpointsOfItsNamespace(String way, String type, String group, String service)
            throws Exception {
        String instance =
                "/v1/ns/instance?ip=127.0.0.1&groupName=%s&serviceName=%s"
                        .formatted(group, service);
        String endpoint =
                "{'type':'%s','data':{'address':'127.0.0.1','port':7001,'serviceName':'backend'}}";
        String id =
                created(
                        node.answer(
                                "POST",
                                API,
                                server("mcp-sse", "1")
                                        + parameter(
                                                "endpointSpecification",
                                                endpoint.formatted(type))));
        if (type.equals("REF")) {
            node.answer("POST", instance + "&port=7001", "");
        }
        assertThat(copyToTest(way, id)).startsWith("200 {\"code\":0,");
        node.answer("POST", instance + "&port=7002&namespaceId=test", "");

        assertThat(node.answer("GET", API + "?mcpName=weather&namespaceId=test", ""))
                .contains("\"port\":7002")
                .doesNotContain("7001", "public");
        assertThat(
                        node.answer(
                                "GET",
                                "/v1/cs/configs?tenant=test&group=mcp-server&dataId="
                                        + id
                                        + "-1-mcp-server.json",
                                ""))
                .contains("\"namespaceId\":\"test\"");
        assertThat(node.answer("GET", API + "?mcpName=weather", ""))
                .contains("7001")
                .doesNotContain("7002");
    }

    @Test
    void removesAServerWhoseListOfVersionsDoesNotParse() {
        String id = created(node.answer("POST", API, server("stdio", "1")));
        node.publish("mcp-server-versions", id + "-mcp-versions.json", "junk");

        assertThat(node.answer("DELETE", API + "?mcpName=weather", "")).startsWith("200 ");
        assertThat(node.answer("GET", "/v3/admin/cs/config/list", "")).contains("\"totalCount\":0");
    }

    @Test
    void eachActionOnAServerWithAFixedAddressGivesOneAuditEntry() {
        String endpoint = "{'type':'DIRECT','data':{'address':'127.0.0.1','port':%d}}";
        String first = parameter("endpointSpecification", endpoint.formatted(7001));
        String second = parameter("endpointSpecification", endpoint.formatted(7002));

        node.answer("POST", API, server("mcp-sse", "1") + first);
        node.answer("PUT", API, server("mcp-sse", "1") + second);
        node.answer("DELETE", API + "?mcpName=weather", "");

        assertThat(node.answer("GET", "/v3/console/ops/audit", ""))
                .containsOnlyOnce("MCP server weather: create")
                .containsOnlyOnce("MCP server weather: change")
                .containsOnlyOnce("MCP server weather: remove")
                .doesNotContain("mcp-endpoints");
    }

    private String copyToTest(String way, String id) throws Exception {
        String configs = "/v3/admin/cs/config";
        node.answer("POST", "/v3/admin/core/namespace", "namespaceId=test&namespaceName=test");
        if (way.equals("request")) {
            String changes =
                    """
                    {'changes':[
                     {'from':'public','groupName':'mcp-server-versions',
                      'dataId':'@-mcp-versions.json'},
                     {'from':'public','groupName':'mcp-server','dataId':'@-1-mcp-server.json'}]}
                    """;
            return node.answer(
                    "POST",
                    "/v3/admin/ops/request?namespaceId=test&publish=true",
                    json(changes.replace("@", id)));
        }
        if (way.equals("clone")) {
            String list =
                    node.answer("GET", configs + "/list?dataId=*&groupName=*&search=blur", "");
            return node.answer(
                    "POST",
                    configs + "/clone?namespaceId=test",
                    Json.parse(list.substring(4))
                            .object("data")
                            .orElseThrow()
                            .objects("pageItems")
                            .stream()
                            .map(one -> json("{'configId':" + one.text("id", "") + "}"))
                            .toList()
                            .toString());
        }
        byte[] zip = node.askForBytes("GET", configs + "/export", "").body();
        HttpResponse<String> answer = node.upload(configs + "/import?namespaceId=test", zip);
        return answer.statusCode() + " " + answer.body();
    }

    @Test
    void keepsADeliberateReferenceToAnotherNamespace() {
        node.answer(
                "POST",
                "/v1/ns/instance?namespaceId=shared&serviceName=s&ip=127.0.0.1&port=7003",
                "");
        String service = "{'type':'REF','data':{'namespaceId':'shared','serviceName':'s'}}";
        created(
                node.answer(
                        "POST",
                        API,
                        server("mcp-sse", "1") + parameter("endpointSpecification", service)));

        assertThat(node.answer("GET", API + "?mcpName=weather", "")).contains("\"port\":7003");
    }

    @Test
    void importsNoSecondServerWithTheSameName() throws Exception {
        String id = created(node.answer("POST", API, server("stdio", "1")));
        created(node.answer("POST", API + "?namespaceId=test", server("stdio", "2")));

        assertThat(copyToTest("import", id)).contains("\"succCount\":0");
        byte[] zip = node.askForBytes("GET", "/v3/admin/cs/config/export", "").body();
        assertThat(
                        node.upload(
                                        "/v3/admin/cs/config/import?namespaceId=test"
                                                + "&policy=OVERWRITE",
                                        zip)
                                .body())
                .contains("\"succCount\":0", "with another id");
    }

    /** Of several requests that create one version, one succeeds; versions of others are kept. */
    @Test
    void losesNoVersionOfConcurrentRequests() {
        created(node.answer("POST", API, server("stdio", "0")));
        List<CompletableFuture<HttpResponse<String>>> answers =
                IntStream.range(0, 32)
                        .mapToObj(i -> node.askAsync("PUT", API, server("stdio", "v" + i % 16)))
                        .toList();
        List<Integer> statuses =
                answers.stream().map(answer -> answer.join().statusCode()).toList();

        assertThat(statuses).containsOnly(200, 409);
        assertThat(Collections.frequency(statuses, 200)).isGreaterThanOrEqualTo(16);
        assertThat(node.answer("GET", API + "/list", ""))
                .contains(
                        IntStream.range(0, 16)
                                .mapToObj(i -> "\"version\":\"v" + i + "\"")
                                .toList());
    }

    @Test
    void createsAServerOnce() {
        List<Integer> statuses =
                Stream.generate(
                                () ->
                                        node.askAsync(
                                                "POST",
                                                API,
                                                server("stdio", "1") + tools("forecast")))
                        .limit(16)
                        .toList()
                        .stream()
                        .map(answer -> answer.join().statusCode())
                        .toList();
        assertThat(statuses).containsOnly(200, 409).containsOnlyOnce(200);
        assertThat(node.answer("GET", API + "/list", "")).contains("\"totalCount\":1");
    }

    /** Remains of a refused version do not stand in the way of the next request. */
    @Test
    void canRepeatARefusedRequest() {
        String tooLong = "x".repeat(11 << 20);
        assertThat(node.answer("POST", API, server("stdio", "1") + tools(tooLong)))
                .startsWith("400 ");
        created(node.answer("POST", API, server("stdio", "1") + tools("forecast")));
    }

    /** The name is longer than the tags of users may be. */
    @Test
    void writesTheTagsByWhichNacosFindsAServer() {
        String name = "weather".repeat(10);
        String id =
                created(node.answer("POST", API, server("stdio", "1").replace("weather", name)));
        assertThat(node.readDetails("mcp-server-versions", id + "-mcp-versions.json"))
                .contains(
                        "\"appName\":\"" + name + '"',
                        "nacos.internal.config=mcp,mcpServerName=" + name + '"');
        assertThat(node.readDetails("mcp-server", id + "-1-mcp-server.json"))
                .contains("\"configTags\":\"nacos.internal.config=mcp\"");
    }

    @Test
    void keepsResourcesUntilTheVersionIsRemoved() {
        String resources = "{'resources':[{'uri':'file:///a'}],'extensions':{'x':1}}";
        String id =
                created(
                        node.answer(
                                "POST",
                                API,
                                server("stdio", "1")
                                        + parameter("resourceSpecification", resources)));
        assertThat(node.answer("GET", API + "?mcpName=weather", ""))
                .contains("\"capabilities\":[\"RESOURCE\"]");
        assertThat(node.answer("PUT", API, server("stdio", "1") + tools("forecast")))
                .startsWith("200 ");
        assertThat(node.answer("GET", API + "?mcpName=weather", ""))
                .contains(json("'resourceSpec':" + resources));
        assertThat(node.read("mcp-resources", id + "-1-mcp-resources.json"))
                .isEqualTo(json(resources));

        node.answer("DELETE", API + "?mcpName=weather", "");
        assertThat(node.read("mcp-resources", id + "-1-mcp-resources.json")).contains("not exist");
    }

    @Test
    void takesTheIdOfANewServerUnlessAnotherHasIt() {
        String id = "0b1c2d3e-0000-4000-8000-123456789abc";
        String server =
                parameter(
                        "serverSpecification",
                        "{'id':'" + id + "','name':'weather','version':'1'}");
        assertThat(created(node.answer("POST", API, server))).isEqualTo(id);
        assertThat(node.answer("POST", API, server.replace("weather", "other")))
                .startsWith("409 ")
                .contains("another server has the id");
        assertThat(node.answer("GET", API + "?mcpId=" + id, "")).contains("\"name\":\"weather\"");
        assertThat(node.answer("GET", API + "?mcpName=weather", "")).contains(id);
    }

    @Test
    void resolvesFrontEndpointsAsNacosDoes() {
        node.answer(
                "POST",
                "/v1/ns/instance",
                "serviceName=gateway&ip=127.0.0.2&port=81&ephemeral=true");
        String server =
"""
{'name':'weather','protocol':'mcp-sse','version':'1','remoteServerConfig':{
'exportPath':'/back','frontEndpointConfigList':[
{'endpointType':'DIRECT','protocol':'https','endpointData':'a.example','path':'/1',
 'headers':[{'name':'h'}]},
{'endpointType':'DIRECT','protocol':'http','endpointData':'b.example','path':'/2'},
{'endpointType':'REF','endpointData':{'serviceName':'gateway'},'path':'/3'},
{'endpointType':'BACKEND','protocol':'http','path':'/4'}]}}
""";
        created(node.answer("POST", API, parameter("serverSpecification", server) + address(90)));
        String expected =
"""
'frontendEndpoints':[
{'protocol':'https','address':'a.example','port':443,'path':'/1',
'headers':[{'name':'h'}]},
{'protocol':'http','address':'b.example','port':80,'path':'/2'},
{'protocol':'http','address':'127.0.0.2','port':81,'path':'/3'},
{'protocol':'https','address':'127.0.0.1','port':90,'path':'/back'}]
""";
        assertThat(node.answer("GET", API + "?mcpName=weather", ""))
                .contains(json(expected).replace("\n", ""));
    }

    private String latest() {
        String all = node.answer("GET", API + "/list?mcpName=weat&search=blur", "");
        return all.replaceAll("(?s).*\"latestPublishedVersion\":\"([^\"]*)\".*", "$1");
    }

    private static String created(String answer) {
        assertThat(answer).startsWith("200 {\"code\":0,");
        return answer.replaceAll(".*\"data\":\"([^\"]*)\".*", "$1");
    }

    private static String server(String protocol, String version) {
        return parameter(
                "serverSpecification",
                "{'name':'weather','protocol':'" + protocol + "','version':'" + version + "'}");
    }

    private static String tools(String name) {
        return parameter("toolSpecification", TOOLS.formatted(name));
    }

    private static String address(int port) {
        return parameter(
                "endpointSpecification",
                "{'type':'DIRECT','data':{'address':'127.0.0.1','transportProtocol':'https','port':"
                        + port
                        + "}}");
    }

    private static String parameter(String name, String json) {
        return "&" + name + "=" + URLEncoder.encode(json(json), UTF_8);
    }

    /** Returns JSON that was written with single quotes. */
    private static String json(String json) {
        return json.replace('\'', '"');
    }
}
