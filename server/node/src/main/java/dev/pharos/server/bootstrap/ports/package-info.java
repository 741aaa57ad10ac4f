/** The addresses and ports that a node listens on and announces. */
@NullMarked
package dev.pharos.server.bootstrap.ports;

import org.jspecify.annotations.NullMarked;
