/**
 * The interfaces that connect a node's state machines and services to its adapters, such as the
 * APIs and the storage.
 */
@NullMarked
package dev.pharos.server.spi;

import org.jspecify.annotations.NullMarked;
