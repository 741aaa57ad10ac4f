/** Interfaces between the state machines and the log of durable commands. */
@NullMarked
package dev.pharos.server.spi.log;

import org.jspecify.annotations.NullMarked;
