/** Manages namespaces and capacities. */
@NullMarked
package dev.pharos.server.service.config.namespace;

import org.jspecify.annotations.NullMarked;
