package dev.pharos.server.service.config;

import dev.pharos.core.config.ConfigMetadata;

/** The tag that names an MCP server on the configuration with its versions. */
public final class McpNameTag {
    public static final String PREFIX = "mcpServerName=";

    /** Length of the column for a tag. */
    private static final int COLUMN_MAX = 128;

    private McpNameTag() {}

    /** Returns the metadata as the limits apply to it: a server's name may exceed a user's tag. */
    static ConfigMetadata withoutServerName(ConfigMetadata metadata) {
        return new ConfigMetadata(
                metadata.app(),
                metadata.tags()
                        .map(
                                tags ->
                                        tags.stream()
                                                .map(tag -> matches(tag) ? PREFIX : tag)
                                                .toList()),
                metadata.desc(),
                metadata.use(),
                metadata.effect(),
                metadata.schema());
    }

    public static boolean matches(String tag) {
        return tag.startsWith(PREFIX) && tag.length() <= COLUMN_MAX && !tag.contains(",");
    }
}
