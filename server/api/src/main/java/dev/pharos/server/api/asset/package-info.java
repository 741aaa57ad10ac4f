/** The HTTP endpoints for skills and prompts. */
@NullMarked
package dev.pharos.server.api.asset;

import org.jspecify.annotations.NullMarked;
