/** Interfaces that list connected clients and push changes to them. */
@NullMarked
package dev.pharos.server.spi.client;

import org.jspecify.annotations.NullMarked;
