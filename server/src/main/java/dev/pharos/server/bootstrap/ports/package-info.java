/** The addresses and ports on which a node listens, and which it announces. */
@NullMarked
package dev.pharos.server.bootstrap.ports;

import org.jspecify.annotations.NullMarked;
