/** The names and tags of the configurations that store MCP servers, agents, skills and prompts. */
@NullMarked
package dev.pharos.server.service.layout;

import org.jspecify.annotations.NullMarked;
