package dev.pharos.server.service.mcp;

import dev.pharos.core.model.Namespace;
import java.util.Optional;

/**
 * Converts MCP servers to and from the JSON of the configurations that they are stored in. Thread:
 * any; never blocks.
 */
public interface McpFormat {
    /** Reads a server; empty if the text describes none. */
    Optional<McpServer> server(String text);

    String text(McpServer server);

    /** Reads a version; empty if the text describes none. */
    Optional<McpSpecification> specification(Namespace namespace, String text);

    /** {@code id} is that of the server. */
    String text(String id, McpSpecification specification);
}
