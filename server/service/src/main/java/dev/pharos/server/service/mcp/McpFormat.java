package dev.pharos.server.service.mcp;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import java.util.Optional;

/**
 * Converts MCP servers to and from the JSON that is stored in their configurations. Implementations
 * are thread-safe and never block.
 */
public interface McpFormat {
    /**
     * Parses the JSON of an MCP server with its list of versions. Returns empty if the text is not
     * valid.
     */
    Optional<McpServer> server(String text);

    String text(McpServer server);

    /**
     * Parses the JSON that describes one version of an MCP server. Returns empty if the text is not
     * valid.
     */
    Optional<McpSpecification> specification(Namespace namespace, String text);

    /** Returns the JSON for a version of the server with this id. */
    String text(String id, McpSpecification specification);

    /**
     * Returns the service of the gateways that offer a plain HTTP API as an MCP server. Returns
     * empty if the version has another protocol, or names no such service.
     */
    Optional<ServiceName> gateways(Namespace namespace, McpSpecification specification);

    /**
     * Returns the JSON of a version for a copy in this namespace. Any other text stays unchanged.
     */
    String movedTo(Namespace namespace, String text);

    /** Returns whether a text is a JSON object, as tools and resources must be. */
    boolean isObject(String text);
}
