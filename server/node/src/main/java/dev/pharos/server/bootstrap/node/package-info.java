/** Assembles a node from its storage, services and APIs. */
@NullMarked
package dev.pharos.server.bootstrap.node;

import org.jspecify.annotations.NullMarked;
