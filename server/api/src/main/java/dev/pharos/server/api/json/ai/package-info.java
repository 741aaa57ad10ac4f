/** Reads and writes the JSON of MCP servers and agents. */
@NullMarked
package dev.pharos.server.api.json.ai;

import org.jspecify.annotations.NullMarked;
