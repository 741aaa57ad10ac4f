/** HTTP endpoints for the registry of MCP servers. */
@NullMarked
package dev.pharos.server.api.mcp;

import org.jspecify.annotations.NullMarked;
