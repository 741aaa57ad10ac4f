package dev.pharos.server.api.json.ai;

import dev.pharos.server.service.agent.AgentLayout;
import dev.pharos.server.service.asset.AssetLayout;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.service.mcp.McpLayout;
import java.util.List;

/** The layouts with their JSON formats. The node and the command line share them. */
public final class JsonLayouts {
    public static final Layouts ALL =
            new Layouts(
                    List.of(
                            new AssetLayout(new AssetDocuments()),
                            new McpLayout(new McpDocuments()),
                            new AgentLayout(new AgentDocuments())));

    private JsonLayouts() {}
}
