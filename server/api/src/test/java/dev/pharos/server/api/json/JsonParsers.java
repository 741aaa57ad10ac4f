package dev.pharos.server.api.json;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.json.ai.AgentDocuments;
import dev.pharos.server.api.json.ai.McpDocuments;
import dev.pharos.server.api.json.naming.NameExpression;
import dev.pharos.server.fixtures.Parser;
import java.util.List;
import java.util.function.BiConsumer;

/** Parsers of JSON, and of other texts in parameters and headers. */
public final class JsonParsers {
    private static final String REQUEST =
            """
            {"serviceName":"\\u4e2d🚀","port":"80","weight":1.5e0,"healthy":true,"tags":["a",1,null],
             "instances":[{"ip":"127.0.0.1","metadata":{"a":{"b":[]}}}],"metadata":{"k":"v"}}""";

    private static final String AGENT =
            """
            {"name":"a","version":"1","url":"u","preferredTransport":"GRPC","protocolVersion":"1",
            "additionalInterfaces":[{"url":"v"}],"versionDetails":[{"version":"1"}]}
            """;
    private static final String MCP_SERVER =
            """
            {"id":"1","name":"m","protocol":"mcp-sse","versionDetail":{"version":"1"},
             "versionDetails":[{"version":"1","release_date":"2025"}],"toolsDescriptionRef":"t",
             "remoteServerConfig":{"serviceRef":{"namespaceId":"n","serviceName":"s"}}}""";

    private static final List<BiConsumer<JsonObject, String>> ACCESSORS =
            List.of(
                    JsonObject::text,
                    (json, name) -> json.integer(name, 0),
                    (json, name) -> json.decimal(name, 0),
                    (json, name) -> json.flag(name, false),
                    JsonObject::object,
                    JsonObject::objects,
                    JsonObject::texts,
                    JsonObject::textMap);

    private JsonParsers() {}

    public static List<Parser> all() {
        return List.of(
                Parser.of("json", input -> read(Json.parseWhole(input)), Parser.utf8(REQUEST))
                        .refusingWith(InvalidJsonException.class),
                Parser.ofText(
                                "json-parameter",
                                text -> Json.listParameter("instances", text),
                                "[" + REQUEST + "]")
                        .refusingWith(FaultException.class),
                Parser.ofText(
                                "metadata",
                                MetadataParser::parse,
                                "a=1,b==,,",
                                "{'a':1,\"b\":{}}",
                                "{a=1, b=2}",
                                "null")
                        .refusingWith(FaultException.class),
                Parser.ofText("mcp-document", JsonParsers::mcp, MCP_SERVER),
                Parser.ofText("agent-document", JsonParsers::agent, AGENT),
                Parser.ofText(
                        "ip-address",
                        IpAddressParser::parse,
                        "127.0.0.1:80",
                        "[::1]:80",
                        "::ffff:127.0.0.1"),
                Parser.ofText(
                                "name-expression",
                                text ->
                                        new NameExpression("name", text)
                                                .test("DEFAULT_GROUP@@orders"),
                                "orders",
                                "^(?i)(a|b+)*[c-e]{1,2}\\d?.$")
                        .refusingWith(FaultException.class)
                        // Under Jazzer, each of up to 50,000 reads of a character allocates memory.
                        .allocatingUpTo(_ -> 32 << 20));
    }

    /** Reads the first members as every type; all but one type refuse most values. */
    private static void read(JsonObject json) {
        var _ = json.json();
        for (String name : json.names().stream().limit(8).toList()) {
            for (BiConsumer<JsonObject, String> accessor : ACCESSORS) {
                try {
                    accessor.accept(json, name);
                } catch (InvalidJsonException _) {
                    // the next type may fit
                }
            }
        }
    }

    private static void agent(String text) {
        AgentDocuments format = new AgentDocuments();
        format.agent(text).ifPresent(format::text);
        format.card(text).ifPresent(format::text);
    }

    private static void mcp(String text) {
        McpDocuments format = new McpDocuments();
        format.server(text).ifPresent(format::text);
        format.specification(Namespace.PUBLIC, text).ifPresent(read -> format.text("1", read));
    }
}
