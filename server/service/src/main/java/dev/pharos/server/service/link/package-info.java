/** Manages the links to other servers, and runs them on this node. */
@NullMarked
package dev.pharos.server.service.link;

import org.jspecify.annotations.NullMarked;
