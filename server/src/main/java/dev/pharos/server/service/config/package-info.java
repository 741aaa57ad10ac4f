/** The use cases of configurations, namespaces and capacities. */
@NullMarked
package dev.pharos.server.service.config;

import org.jspecify.annotations.NullMarked;
