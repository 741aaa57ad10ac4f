package dev.pharos.server.service.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.versioned.Versions;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * An MCP server with the list of its versions.
 *
 * @param description a JSON object with the fields of the latest version
 */
public record McpServer(String id, String name, Versions<Version> versions, String description) {
    /**
     * An entry in a server's list of versions.
     *
     * @param released the time of its last publication, in the form {@code 2026-01-31T12:00:00Z}
     */
    public record Version(String number, String released) implements Versions.Entry {}

    /**
     * Returns the id of a new server, which is derived from the name. Concurrent requests to create
     * the same name therefore write the same configuration, and cannot create two servers.
     */
    public static String newId(Namespace namespace, String name) {
        return UUID.nameUUIDFromBytes((namespace.id() + '/' + name).getBytes(UTF_8)).toString();
    }

    /** Creates a server with its first version. */
    static McpServer of(String id, McpSpecification first) {
        return new McpServer(id, first.name(), Versions.of(first.version()), first.description());
    }

    /**
     * Returns the number of the latest version, which clients get if they request no specific
     * version.
     */
    public String latest() {
        return versions.latest();
    }

    public Optional<Version> version(String number) {
        return versions.find(number);
    }

    /**
     * Returns a copy of this server with a version added. An existing version with the same number
     * is replaced.
     */
    McpServer with(McpSpecification published, boolean isLatest) {
        Versions<Version> now = versions.with(published.version(), isLatest);
        boolean describes = now.latest().equals(published.number());
        return new McpServer(id, name, now, describes ? published.description() : description);
    }

    /** Returns a copy of this server without these versions, or empty if no version is left. */
    Optional<McpServer> without(List<String> numbers) {
        return versions.without(numbers).map(left -> new McpServer(id, name, left, description));
    }
}
