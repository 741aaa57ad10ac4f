/** The use cases of the registry: services, instances and subscriptions. */
@NullMarked
package dev.pharos.server.service.naming;

import org.jspecify.annotations.NullMarked;
