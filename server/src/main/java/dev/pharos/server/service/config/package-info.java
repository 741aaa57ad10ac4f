/** The use cases of configurations, and of the namespaces and capacities that hold them. */
@NullMarked
package dev.pharos.server.service.config;

import org.jspecify.annotations.NullMarked;
