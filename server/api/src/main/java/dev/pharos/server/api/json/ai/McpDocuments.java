package dev.pharos.server.api.json.ai;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.mcp.McpFormat;
import dev.pharos.server.service.mcp.McpServer;
import dev.pharos.server.service.mcp.McpSpecification;
import dev.pharos.server.service.mcp.McpSpecification.Endpoints;
import dev.pharos.server.service.versioned.Versions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads and writes the JSON of MCP servers in the form in which they are stored as configurations.
 * The format is the same as in Nacos 3, because gateways read these configurations directly.
 * Unknown fields are preserved.
 */
public final class McpDocuments implements McpFormat {
    static final String ID = "id";
    static final String NAME = "name";
    static final String VERSION = "version";
    static final String VERSION_DETAIL = "versionDetail";
    static final String VERSION_DETAILS = "versionDetails";
    static final String LATEST_VERSION = "latestPublishedVersion";
    static final String REMOTE = "remoteServerConfig";
    static final String LOCAL = "localServerConfig";

    private static final String FRONTENDS = "frontEndpointConfigList";
    private static final String RELEASE_DATE = "release_date";
    private static final String SERVICE = "serviceRef";
    private static final String TOOLS_ID = "toolsDescriptionRef";
    private static final String RESOURCES_ID = "resourceDescriptionRef";

    /**
     * The JSON fields that are left out of the stored description of an MCP server. They are
     * rebuilt from other data when they are needed.
     */
    private static final Set<String> DERIVED =
            Set.of(
                    ID,
                    NAME,
                    "namespaceId",
                    VERSION,
                    VERSION_DETAIL,
                    VERSION_DETAILS,
                    LATEST_VERSION,
                    "allVersions",
                    TOOLS_ID,
                    "toolSpec",
                    RESOURCES_ID,
                    "resourceSpec",
                    "backendEndpoints",
                    "frontendEndpoints");

    @Override
    public Optional<McpServer> server(String text) {
        return Json.read(text, McpDocuments::server)
                .filter(server -> !server.id().isBlank() && !server.versions().all().isEmpty());
    }

    private static McpServer server(JsonObject json) {
        List<McpServer.Version> versions =
                json.objects(VERSION_DETAILS).stream().map(McpDocuments::version).toList();
        String newest = versions.isEmpty() ? "" : versions.getLast().number();
        return new McpServer(
                json.text(ID, ""),
                json.text(NAME, ""),
                new Versions<>(json.text(LATEST_VERSION, newest), versions),
                description(json).json());
    }

    @Override
    public String text(McpServer server) {
        return named(server.id(), server.name())
                .withAll(Json.parse(server.description()))
                .only(name -> !name.equals(REMOTE) && !name.equals(LOCAL))
                .with(LATEST_VERSION, server.latest())
                .with(VERSION_DETAILS, versions(server))
                .json();
    }

    /** Returns the fields with which every document about an MCP server begins. */
    static JsonObject named(String id, String name) {
        return JsonObject.EMPTY.with(ID, id).with(NAME, name);
    }

    @Override
    public Optional<McpSpecification> specification(Namespace namespace, String text) {
        return Json.read(text, json -> specification(namespace, relocated(namespace, json)));
    }

    private static McpSpecification specification(Namespace namespace, JsonObject json) {
        return new McpSpecification(
                json.text(NAME, ""),
                version(json.object(VERSION_DETAIL).orElse(json)),
                isRemote(json),
                endpoints(namespace, json),
                json.text(TOOLS_ID),
                json.text(RESOURCES_ID).filter(id -> !id.isBlank()),
                description(json).json());
    }

    @Override
    public Optional<ServiceName> gateways(Namespace namespace, McpSpecification specification) {
        JsonObject json = Json.parse(specification.description());
        if (json.text("protocol", "").equals("http")) {
            for (JsonObject one : json.object(REMOTE).orElse(JsonObject.EMPTY).objects(FRONTENDS)) {
                if (one.text("endpointType", "").equalsIgnoreCase("REF")
                        && one.members().get("endpointData") instanceof JsonObject reference) {
                    return Optional.of(service(namespace, reference).service());
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public String movedTo(Namespace namespace, String text) {
        return Json.read(
                        text,
                        json -> {
                            String moved = relocated(namespace, json).json();
                            return moved.equals(json.json()) ? text : moved;
                        })
                .orElse(text);
    }

    @Override
    public boolean isObject(String text) {
        return Json.read(text).isPresent();
    }

    /**
     * Points the services of a copied server at the namespace of the copy. Reads do this too,
     * because a copy by SQL or from a file has the text of its source.
     */
    private static JsonObject relocated(Namespace namespace, JsonObject json) {
        if (!(json.members().get(REMOTE) instanceof JsonObject sent)) {
            return json;
        }
        JsonObject remote = relocated(namespace, json, sent, SERVICE);
        if (remote.members().get(FRONTENDS) instanceof List<?> frontends) {
            Function<Object, Object> relocate =
                    one ->
                            one instanceof JsonObject frontend
                                    ? relocated(namespace, json, frontend, "endpointData")
                                    : one;
            remote = remote.with(FRONTENDS, frontends.stream().map(relocate).toList());
        }
        return json.with(REMOTE, remote);
    }

    /**
     * Relocates the reference in {@code field} of {@code holder} if it names the server's default
     * service, or the namespace in which the server was created. A reference to any other namespace
     * is deliberate, and stays.
     */
    private static JsonObject relocated(
            Namespace namespace, JsonObject server, JsonObject holder, String field) {
        if (!(holder.members().get(field) instanceof JsonObject reference)) {
            return holder;
        }
        ServiceName service = service(namespace, reference).service();
        Namespace named = service.namespace();
        String name = server.text(NAME, "");
        String number = version(server.object(VERSION_DETAIL).orElse(server)).number();
        boolean isOfSource =
                service.equals(Endpoints.own(named, name, number, "").service())
                        || McpServer.newId(named, name).equals(server.text(ID, ""));
        return isOfSource && !named.equals(namespace)
                ? holder.with(field, reference.with("namespaceId", namespace.id()))
                : holder;
    }

    @Override
    public String text(String id, McpSpecification specification) {
        JsonObject json =
                named(id, specification.name())
                        .withAll(Json.parse(specification.description()))
                        .with(VERSION_DETAIL, version(specification.version()));
        if (specification.endpoints().isPresent()) {
            JsonObject remote =
                    json.members().get(REMOTE) instanceof JsonObject sent ? sent : JsonObject.EMPTY;
            json =
                    json.with(
                            REMOTE, remote.with(SERVICE, service(specification.endpoints().get())));
        }
        return json.withIfPresent(TOOLS_ID, specification.toolsId())
                .withIfPresent(RESOURCES_ID, specification.resourcesId())
                .json();
    }

    /** Returns the versions of an MCP server, and marks the latest version. */
    static List<JsonObject> versions(McpServer server) {
        return server.versions().all().stream().map(version -> version(server, version)).toList();
    }

    static JsonObject version(McpServer server, McpServer.Version version) {
        return version(version).with("is_latest", version.number().equals(server.latest()));
    }

    private static JsonObject version(McpServer.Version version) {
        return JsonObject.EMPTY
                .with(VERSION, version.number())
                .with(RELEASE_DATE, version.released());
    }

    private static McpServer.Version version(JsonObject json) {
        return new McpServer.Version(json.text(VERSION, ""), json.text(RELEASE_DATE, ""));
    }

    /**
     * Returns the description of an MCP server. The description is the server's JSON without null
     * fields and without the fields in {@link #DERIVED}.
     */
    static JsonObject description(JsonObject json) {
        return json.only(name -> json.has(name) && !DERIVED.contains(name));
    }

    /** Returns whether clients reach the MCP server over the network rather than through stdio. */
    static boolean isRemote(JsonObject json) {
        return !json.text("protocol", "stdio").equalsIgnoreCase("stdio");
    }

    /**
     * Returns the naming service under which the addresses of the MCP server are registered as
     * instances. The result is empty if the JSON names no service.
     */
    static Optional<Endpoints> endpoints(Namespace namespace, JsonObject json) {
        return json.object(REMOTE)
                .flatMap(remote -> remote.object(SERVICE))
                .filter(service -> !service.text("serviceName", "").isBlank())
                .map(service -> service(namespace, service));
    }

    /**
     * Parses a reference to a service. Uses {@code namespace} if the reference names no namespace.
     */
    static Endpoints service(Namespace namespace, JsonObject json) {
        String own = json.text("namespaceId", "");
        String group = json.text("groupName", "");
        return new Endpoints(
                new ServiceName(
                        own.isBlank() ? namespace : Namespace.ofServices(own),
                        group.isBlank() ? ServiceName.DEFAULT_GROUP : group,
                        json.text("serviceName", "")),
                json.text("transportProtocol", ""));
    }

    private static JsonObject service(Endpoints endpoints) {
        return JsonObject.EMPTY
                .with("namespaceId", endpoints.service().namespace().id())
                .with("groupName", endpoints.service().group())
                .with("serviceName", endpoints.service().name())
                .with("transportProtocol", endpoints.transport());
    }
}
