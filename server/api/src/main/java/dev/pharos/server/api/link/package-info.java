/** The HTTP endpoints for the links to other servers. */
@NullMarked
package dev.pharos.server.api.link;

import org.jspecify.annotations.NullMarked;
