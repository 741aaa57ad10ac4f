/** Active health checks of persistent instances over TCP, HTTP and MySQL. */
@NullMarked
package dev.pharos.server.healthcheck;

import org.jspecify.annotations.NullMarked;
