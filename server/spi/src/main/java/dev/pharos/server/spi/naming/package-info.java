/** Interfaces for the replication, the health checks and the events of instances. */
@NullMarked
package dev.pharos.server.spi.naming;

import org.jspecify.annotations.NullMarked;
