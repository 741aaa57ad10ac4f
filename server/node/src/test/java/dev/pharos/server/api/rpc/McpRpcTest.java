package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.JsonObject;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Releases, registers and finds MCP servers over gRPC. */
final class McpRpcTest {
    private static final String MODULE =
            "{\"clientVersion\":\"Nacos-Java-Client:v3.1.1\",\"labels\":{\"module\":\"ai\"}}";

    private final RpcNode node = new RpcNode();
    private final RpcProbe client = node.client(MODULE);

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void releasesNewVersionsOnly() {
        JsonObject first = release("1");
        assertThat(first.text("mcpId")).isPresent();
        assertThat(release("2").text("mcpId")).isEqualTo(first.text("mcpId"));

        JsonObject again = release("2");
        assertThat(again.number("errorCode", 0)).isEqualTo(409);
        assertThat(again.text("message")).contains("MCP version 2 of weather: it exists already");
        JsonObject found = query(client, "").object("mcpServerDetailInfo").orElseThrow();
        assertThat(found.text("version")).contains("2");
        assertThat(found.objects("allVersions")).hasSize(2);
    }

    @Test
    void listsAnAddressUntilItsClientEnds() {
        release("1");
        release("2");
        RpcProbe provider = node.client(MODULE);
        assertThat(endpoint(provider, "registerEndpoint", 7001, "'version':'1',").text("type"))
                .contains("registerEndpoint");
        assertThat(ports(client, "1")).containsExactly("7001");
        assertThat(ports(client, "")).isEmpty();

        endpoint(provider, "registerEndpoint", 7002, "");
        endpoint(provider, "deregisterEndpoint", 7001, "");
        assertThat(ports(client, "1")).isEmpty();
        assertThat(ports(client, "2")).containsExactly("7002");
        provider.close();
        Awaitility.await().untilAsserted(() -> assertThat(ports(client, "2")).isEmpty());
    }

    @Test
    void keepsResources() {
        RpcNode.ask(
                client,
                "ReleaseMcpServerRequest",
                "{'serverSpecification':{'name':'weather','version':'1'},"
                        + "'resourceSpecification':{'resources':[{'uri':'file:///a'}]}}");
        assertThat(query(client, "").json())
                .contains("\"resourceSpec\":{\"resources\":[{\"uri\":\"file:///a\"}]}");
    }

    @Test
    void saysWhatIsMissing() {
        assertThat(query(client, "").number("errorCode", 0)).isEqualTo(404);
        assertThat(RpcNode.ask(client, "QueryMcpServerRequest", "{}").text("message"))
                .contains("mcpName: missing (expected: a value)");
        assertThat(RpcNode.ask(client, "ReleaseMcpServerRequest", "{}").text("message"))
                .contains("serverSpecification: missing (expected: a value)");
    }

    private JsonObject release(String version) {
        return RpcNode.ask(
                client,
                "ReleaseMcpServerRequest",
                "{'mcpName':'weather','serverSpecification':{'name':'weather','protocol':'mcp-sse',"
                        + "'versionDetail':{'version':'"
                        + version
                        + "'}}}");
    }

    private static JsonObject endpoint(RpcProbe provider, String type, int port, String version) {
        return RpcNode.ask(
                provider,
                "McpServerEndpointRequest",
                "{'mcpName':'weather','address':'127.0.0.1','port':"
                        + port
                        + ","
                        + version
                        + "'type':'"
                        + type
                        + "'}");
    }

    private static JsonObject query(RpcProbe client, String version) {
        return RpcNode.ask(
                client,
                "QueryMcpServerRequest",
                "{'mcpName':'weather','version':'" + version + "'}");
    }

    private static List<String> ports(RpcProbe client, String version) {
        return query(client, version)
                .object("mcpServerDetailInfo")
                .orElseThrow()
                .objects("backendEndpoints")
                .stream()
                .map(endpoint -> endpoint.text("port", ""))
                .toList();
    }
}
