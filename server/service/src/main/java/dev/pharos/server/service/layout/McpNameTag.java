package dev.pharos.server.service.layout;

import dev.pharos.core.config.ConfigMetadata;
import java.util.function.UnaryOperator;

/**
 * The tag that holds the name of an MCP server. It is set on the configuration that lists the
 * server's versions.
 */
public final class McpNameTag {
    public static final String PREFIX = "mcpServerName=";

    /** The length of the database column for tags. */
    private static final int COLUMN_MAX = 128;

    private McpNameTag() {}

    /**
     * Returns a copy of the metadata in which a tag such as {@code mcpServerName=weather} is
     * shortened to {@code mcpServerName=}. Validation uses this copy, because this tag may be
     * longer than ordinary tags.
     */
    static ConfigMetadata withoutServerName(ConfigMetadata metadata) {
        UnaryOperator<String> withoutName = tag -> matches(tag) ? PREFIX : tag;
        return metadata.withAppAndTags(
                metadata.app(),
                metadata.tags().map(tags -> tags.stream().map(withoutName).toList()));
    }

    public static boolean matches(String tag) {
        return tag.startsWith(PREFIX) && tag.length() <= COLUMN_MAX && !tag.contains(",");
    }
}
