package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends valid gRPC requests with each member replaced in turn: none may fail inside the node. */
@Tag("all")
final class RpcRequestLaws {
    private static final String SERVICE = "'namespace':'public','groupName':'g','serviceName':'s'";
    private static final String CONFIG = "'tenant':'','group':'g','dataId':'d'";
    private static final String INSTANCE =
            "{'ip':'127.0.0.1','port':80,'weight':1,'healthy':true,'enabled':true,"
                    + "'clusterName':'c','metadata':{'a':'b'}}";
    private static final String WATCH =
            "'groupKeyPattern':'public>>g>>*','watchType':'WATCH',"
                    + "'initializing':true,'receivedGroupKeys':[]";
    private static final String AGENT = "'namespaceId':'public','agentName':'a'";
    private static final String OFFER =
            "{'address':'127.0.0.1','port':80,'version':'1','path':'/'}";
    private static final String MCP = "'namespaceId':'public','mcpName':'m','version':'1'";

    /** Type and members, in an order in which all succeed. */
    private static final List<String> REQUESTS =
            List.of(
                    "InstanceRequest "
                            + SERVICE
                            + ",'type':'registerInstance','instance':"
                            + INSTANCE,
                    "InstanceRequest "
                            + SERVICE
                            + ",'type':'deregisterInstance','instance':"
                            + INSTANCE,
                    "BatchInstanceRequest "
                            + SERVICE
                            + ",'type':'batchRegisterInstance','instances':["
                            + INSTANCE
                            + "]",
                    "PersistentInstanceRequest"
                            + " 'serviceName':'p','type':'registerInstance','instance':"
                            + INSTANCE,
                    "ServiceQueryRequest " + SERVICE + ",'cluster':'c','healthyOnly':false",
                    "ServiceListRequest " + SERVICE + ",'pageNo':1,'pageSize':10",
                    "SubscribeServiceRequest " + SERVICE + ",'clusters':'c','subscribe':true",
                    "NamingFuzzyWatchRequest 'namespace':'public'," + WATCH,
                    "ConfigPublishRequest "
                            + CONFIG
                            + ",'content':'a','additionMap':{'type':'yaml',"
                            + "'desc':'e','config_tags':'t'}",
                    "ConfigPublishRequest "
                            + CONFIG
                            + ",'content':'b','additionMap':{'betaIps':'127.0.0.2'}",
                    "ConfigQueryRequest " + CONFIG + ",'tag':''",
                    "ConfigBatchListenRequest 'listen':true,'configListenContexts':[{"
                            + CONFIG
                            + ",'md5':''}]",
                    "ConfigFuzzyWatchRequest " + WATCH,
                    "LockOperationRequest 'lockOperationEnum':'ACQUIRE','lockInstance':{"
                            + "'key':'k','lockType':'REENTRANT','owner':'o',"
                            + "'expiredTime':1000,'waitTime':1}",
                    "ConfigRemoveRequest " + CONFIG + ",'tag':''",
                    "ReleaseMcpServerRequest "
                            + MCP
                            + ",'toolSpecification':{'tools':[]},"
                            + "'serverSpecification':{'name':'m','protocol':'mcp-sse',"
                            + "'versionDetail':{'version':'1'}}",
                    "ReleaseAgentCardRequest "
                            + AGENT
                            + ",'setAsLatest':true,'agentCard':{'name':'a','version':'1',"
                            + "'url':'u','preferredTransport':'GRPC','protocolVersion':'1'}",
                    "QueryAgentCardRequest "
                            + AGENT
                            + ",'version':'1','registrationType':'SERVICE'",
                    "AgentEndpointRequest "
                            + AGENT
                            + ",'type':'registerEndpoint','endpoint':"
                            + OFFER,
                    "BatchAgentEndpointRequest " + AGENT + ",'endpoints':[" + OFFER + "]",
                    "QueryMcpServerRequest " + MCP,
                    "McpServerEndpointRequest "
                            + MCP
                            + ",'type':'registerEndpoint','address':'127.0.0.1','port':80");

    private static final List<String> ODD =
            List.of(
                    "null",
                    "''",
                    "' '",
                    "'x'",
                    "'\\u0000'",
                    "'@@'",
                    "'>>'",
                    "'*'",
                    "'" + "x".repeat(5_000) + "'",
                    "0",
                    "-1",
                    "0.5",
                    "2147483647",
                    "9223372036854775808",
                    "1e400",
                    "false",
                    "[]",
                    "[null]",
                    "['x']",
                    "[{}]",
                    "{}");

    /** Addresses stay, because health checks connect to them. */
    private static final Pattern MEMBER = Pattern.compile("'(?!ip'|address')\\w+':");

    private static JsonObject ask(RpcNode node, RpcProbe client, String type, String json) {
        return type.equals("ConfigFuzzyWatchRequest")
                ? node.askAsAdmin(client, type, json)
                : RpcNode.ask(client, type, json);
    }

    @Test
    void failsOnNoMember() {
        Settings settings = Settings.standard().with(SettingKeys.FIRST_ADMIN, false);
        try (RpcNode node = new RpcNode(settings, InMemoryStorage.components())) {
            RpcProbe client = node.client();
            for (String request : REQUESTS) {
                String type = request.substring(0, request.indexOf(' '));
                String json = "{" + request.substring(type.length()) + "}";
                JsonObject valid = ask(node, client, type, json);
                assertThat(valid.flag("success", false))
                        .as("%s: %s", request, valid.json())
                        .isTrue();
                for (MatchResult member : MEMBER.matcher(json).results().toList()) {
                    for (String odd : ODD) {
                        String changed =
                                json.substring(0, member.end())
                                        + odd
                                        + ",'was':"
                                        + json.substring(member.end());
                        assertThat(ask(node, client, type, changed).text("message", ""))
                                .as("%s %s", type, changed)
                                .doesNotContain("its log says why");
                    }
                }
            }
        }
    }
}
