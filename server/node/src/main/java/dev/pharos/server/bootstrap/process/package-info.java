/** The threads, memory and limits of the node's process. */
@NullMarked
package dev.pharos.server.bootstrap.process;

import org.jspecify.annotations.NullMarked;
