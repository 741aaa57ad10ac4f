package dev.pharos.server.service.mcp;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * MCP server with the list of its versions.
 *
 * @param latest number of the version for clients that name none
 * @param versions oldest first
 * @param description JSON object with the members of the latest version
 */
public record McpServer(
        String id, String name, String latest, List<Version> versions, String description) {
    /**
     * Version in the list of its server.
     *
     * @param released when it was last published, as in {@code 2026-01-31T12:00:00Z}
     */
    public record Version(String number, String released) {}

    public McpServer {
        versions = List.copyOf(versions);
    }

    /** Creates a server with its first version. */
    static McpServer of(String id, McpSpecification first) {
        return new McpServer(
                id,
                first.name(),
                first.version().number(),
                List.of(first.version()),
                first.description());
    }

    /** Finds a version by its number. */
    public Optional<Version> version(String number) {
        return versions.stream().filter(one -> one.number().equals(number)).findFirst();
    }

    /** Returns the server with a version added, or replaced if it has one with this number. */
    McpServer with(McpSpecification published, boolean isLatest) {
        McpServer.Version version = published.version();
        List<Version> all = new ArrayList<>(versions);
        all.replaceAll(one -> one.number().equals(version.number()) ? version : one);
        if (version(version.number()).isEmpty()) {
            all.add(version);
        }
        return isLatest || latest.equals(version.number())
                ? new McpServer(id, name, version.number(), all, published.description())
                : new McpServer(id, name, latest, all, description);
    }

    /**
     * Returns the server without a version; empty if that was the last one. The newest of the
     * others becomes the latest if the latest is removed.
     */
    Optional<McpServer> without(String number) {
        List<Version> others =
                versions.stream().filter(one -> !one.number().equals(number)).toList();
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new McpServer(
                                id,
                                name,
                                latest.equals(number) ? others.getLast().number() : latest,
                                others,
                                description));
    }
}
