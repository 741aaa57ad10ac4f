/** Interfaces between the services and the store of configurations. */
@NullMarked
package dev.pharos.server.spi.store;

import org.jspecify.annotations.NullMarked;
