/**
 * Code that MCP servers and agents share. It stores their versions as configurations, and their
 * endpoints as instances.
 */
@NullMarked
package dev.pharos.server.service.versioned;

import org.jspecify.annotations.NullMarked;
