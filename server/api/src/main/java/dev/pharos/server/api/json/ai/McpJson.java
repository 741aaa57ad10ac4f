package dev.pharos.server.api.json.ai;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.mcp.McpServer;
import dev.pharos.server.service.mcp.McpService;
import dev.pharos.server.service.mcp.McpSpecification;
import dev.pharos.server.service.mcp.McpSpecification.Endpoints;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes the JSON of MCP servers in requests and responses, as Nacos 3.0.3 and 3.1 do.
 */
public final class McpJson {
    private static final String CAPABILITIES = "capabilities";
    private static final String ENABLED = "enabled";
    private static final int PORT_MAX = 65_535;
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final Pattern UUID =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]+):([0-9]{1,5})");

    /**
     * The JSON fields that every response about an MCP server contains, even if their value is
     * null.
     */
    private static final List<String> SHOWN =
            List.of(
                    "protocol",
                    "frontProtocol",
                    "description",
                    "repository",
                    "packages",
                    McpDocuments.REMOTE,
                    McpDocuments.LOCAL);

    /** The parts of a request that publishes a version of an MCP server. */
    public record Sent(
            JsonObject server,
            Optional<JsonObject> tools,
            Optional<JsonObject> resources,
            Optional<JsonObject> endpoint) {}

    private McpJson() {}

    /**
     * Parses a request that publishes a version of an MCP server. Fails with {@code Invalid} if a
     * field is missing or invalid.
     */
    public static McpService.Publication publication(Namespace namespace, Sent sent) {
        JsonObject server = sent.server();
        String name = required(server, McpDocuments.NAME, "serverSpecification.name");
        String number =
                required(
                        server.object(McpDocuments.VERSION_DETAIL).orElse(server),
                        McpDocuments.VERSION,
                        "serverSpecification.versionDetail.version");
        // Ignores the endpoint of a local (stdio) server. Web consoles send an empty endpoint for
        // such servers.
        Optional<JsonObject> endpoint = sent.endpoint().filter(_ -> McpDocuments.isRemote(server));
        Optional<Instance.Address> address =
                endpoint.filter(McpJson::isAddress).map(McpJson::address);
        Function<JsonObject, Endpoints> service =
                address.isPresent()
                        ? data ->
                                Endpoints.own(
                                        namespace, name, number, data.text("transportProtocol", ""))
                        : data -> service(namespace, data);
        Optional<Endpoints> endpoints = endpoint.map(McpJson::data).map(service);
        return new McpService.Publication(
                server.scalar(McpDocuments.ID).filter(UUID.asMatchPredicate()),
                new McpSpecification(
                        name,
                        new McpServer.Version(number, ""),
                        McpDocuments.isRemote(server),
                        endpoints.or(() -> McpDocuments.endpoints(namespace, server)),
                        Optional.empty(),
                        Optional.empty(),
                        description(sent)),
                sent.tools().map(JsonObject::json),
                sent.resources().map(JsonObject::json),
                address,
                server.object(McpDocuments.VERSION_DETAIL)
                        .map(detail -> detail.flag("is_latest", true))
                        .orElse(true));
    }

    /** Returns true if the endpoint is an address, and false if it refers to a service. */
    private static boolean isAddress(JsonObject endpoint) {
        String type = endpoint.text("type", "");
        if (type.equalsIgnoreCase("DIRECT") || type.equalsIgnoreCase("REF")) {
            return type.equalsIgnoreCase("DIRECT");
        }
        throw FaultException.invalid(
                "endpointSpecification.type", type, new Phrase("DIRECT or REF"));
    }

    private static JsonObject data(JsonObject endpoint) {
        if (!endpoint.has("data")) {
            throw FaultException.invalid("endpointSpecification.data", "", new Phrase("an object"));
        }
        return endpoint.object("data").orElseThrow();
    }

    private static Endpoints service(Namespace namespace, JsonObject data) {
        required(data, "serviceName", "endpointSpecification.data.serviceName");
        return McpDocuments.service(namespace, data);
    }

    private static Instance.Address address(JsonObject endpoint) {
        JsonObject data = data(endpoint);
        String port = required(data, "port", "endpointSpecification.data.port");
        if (data.integer("port", 0) < 1 || data.integer("port", 0) > PORT_MAX) {
            throw FaultException.invalid(
                    "endpointSpecification.data.port", port, Phrase.of("1.." + PORT_MAX));
        }
        return new Instance.Address(
                required(data, "address", "endpointSpecification.data.address"),
                data.integer("port", 0),
                Instance.DEFAULT_CLUSTER);
    }

    private static boolean hasAny(Optional<JsonObject> json, String array) {
        return json.isPresent() && !json.get().objects(array).isEmpty();
    }

    private static String required(JsonObject json, String name, String shown) {
        String value = json.text(name, "").strip();
        if (value.isEmpty()) {
            throw FaultException.invalid(shown, "", new Phrase("a value"));
        }
        return value;
    }

    /**
     * Returns the JSON description of the MCP server, as it will be stored. Adds the capability
     * {@code TOOL} or {@code RESOURCE} if the server has tools or resources, even if the publisher
     * did not declare that capability.
     */
    private static String description(Sent sent) {
        List<String> capabilities = new ArrayList<>(sent.server().texts(CAPABILITIES));
        if (hasAny(sent.tools(), "tools") && !capabilities.contains("TOOL")) {
            capabilities.add("TOOL");
        }
        boolean hasResources =
                hasAny(sent.resources(), "resources")
                        || hasAny(sent.resources(), "resourceTemplates");
        if (hasResources && !capabilities.contains("RESOURCE")) {
            capabilities.add("RESOURCE");
        }
        return McpDocuments.description(sent.server())
                .with(CAPABILITIES, capabilities)
                .with(ENABLED, sent.server().flag(ENABLED, true))
                .json();
    }

    /** Returns the summary of an MCP server that appears in lists. */
    public static JsonObject summary(McpServer server) {
        return shown(server, server.latest(), Json.parse(server.description()))
                .with(McpDocuments.LATEST_VERSION, server.latest())
                .with(McpDocuments.VERSION_DETAILS, McpDocuments.versions(server));
    }

    /** Returns one version of an MCP server, with its tools and addresses. */
    public static JsonObject detail(McpService.Detail detail) {
        McpSpecification specification = detail.specification();
        JsonObject description = Json.parse(specification.description());
        Optional<JsonObject> remote =
                Optional.of(description)
                        .filter(_ -> specification.isRemote())
                        .map(json -> json.object(McpDocuments.REMOTE).orElse(json));
        return shown(detail.server(), specification.version().number(), description)
                .with("backendEndpoints", remote.map(one -> backends(detail, one)).orElse(null))
                .with("frontendEndpoints", remote.map(one -> frontends(detail, one)).orElse(null))
                .with("toolSpec", detail.tools().flatMap(Json::read).orElse(null))
                .withIfPresent("resourceSpec", detail.resources().flatMap(Json::read))
                .with("allVersions", McpDocuments.versions(detail.server()))
                .with("namespaceId", detail.namespace().id());
    }

    private static JsonObject shown(McpServer server, String version, JsonObject description) {
        JsonObject json = McpDocuments.named(server.id(), server.name());
        for (String name : SHOWN) {
            json = json.with(name, null);
        }
        var detail = server.version(version).map(one -> McpDocuments.version(server, one));
        return json.with(ENABLED, true)
                .with(CAPABILITIES, List.of())
                .withAll(description)
                .with(McpDocuments.VERSION_DETAIL, detail.orElse(null))
                .with(McpDocuments.VERSION, version);
    }

    /**
     * Returns the addresses of the MCP server's own instances. For the addresses of gateways, see
     * {@link #frontends}.
     */
    private static List<JsonObject> backends(McpService.Detail detail, JsonObject remote) {
        String transport =
                detail.specification()
                        .endpoints()
                        .map(Endpoints::transport)
                        .filter(one -> !one.isBlank())
                        .orElse("http");
        return detail.specification().endpoints().map(detail.instances()).orElse(List.of()).stream()
                .map(at -> endpoint(transport, at.ip(), at.port(), remote.text("exportPath", "")))
                .toList();
    }

    /**
     * Returns the addresses that the publisher has configured for clients, such as the addresses of
     * a gateway. It follows {@code McpServerOperationService} in Nacos 3.0.3.
     */
    private static List<JsonObject> frontends(McpService.Detail detail, JsonObject remote) {
        List<JsonObject> endpoints = new ArrayList<>();
        for (JsonObject config : remote.objects("frontEndpointConfigList")) {
            switch (config.text("endpointType", "").toUpperCase(Locale.ROOT)) {
                case "DIRECT" -> endpoints.add(directFrontend(config));
                case "REF" -> {
                    if (config.members().get("endpointData") instanceof JsonObject service) {
                        var name = McpDocuments.service(detail.namespace(), service);
                        for (var one : detail.instances().apply(name)) {
                            endpoints.add(frontend(config, one.ip(), one.port()));
                        }
                    }
                }
                default -> endpoints.addAll(backends(detail, remote));
            }
        }
        return endpoints;
    }

    private static JsonObject directFrontend(JsonObject config) {
        String address = config.scalar("endpointData").orElse("");
        Matcher parts = WITH_PORT.matcher(address);
        if (parts.matches()) {
            return frontend(config, parts.group(1), Integer.parseInt(parts.group(2)));
        }
        boolean isPlain = config.text("protocol", "http").equalsIgnoreCase("http");
        return frontend(config, address, isPlain ? HTTP_PORT : HTTPS_PORT);
    }

    private static JsonObject frontend(JsonObject config, String address, int port) {
        return endpoint(config.text("protocol", "http"), address, port, config.text("path", ""))
                .withIfPresent("headers", Optional.ofNullable(config.members().get("headers")));
    }

    private static JsonObject endpoint(String protocol, String address, int port, String path) {
        return JsonObject.EMPTY
                .with("protocol", protocol)
                .with("address", address)
                .with("port", port)
                .with("path", path);
    }
}
