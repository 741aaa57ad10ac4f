/** HTTP endpoints for encryption at rest. */
@NullMarked
package dev.pharos.server.api.encryption;

import org.jspecify.annotations.NullMarked;
