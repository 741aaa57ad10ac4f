package dev.pharos.server.service.layout;

import dev.pharos.core.config.ConfigMetadata;

/** The tags by which Nacos 3 finds MCP servers and agents (see McpConfigUtils in Nacos 3.0.3). */
public enum InternalTag {
    MCP("mcp"),
    AGENT("agent"),
    AGENT_CARD("agent-version");

    private final String text;

    InternalTag(String value) {
        this.text = "nacos.internal.config=" + value;
    }

    public String text() {
        return text;
    }

    boolean isIn(ConfigMetadata metadata) {
        return metadata.tags().filter(tags -> tags.contains(text)).isPresent();
    }
}
