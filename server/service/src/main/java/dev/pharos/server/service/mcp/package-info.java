/** The use cases of MCP servers, which are stored as configurations and services. */
@NullMarked
package dev.pharos.server.service.mcp;

import org.jspecify.annotations.NullMarked;
