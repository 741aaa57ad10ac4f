/** The real clocks and threads of a node. */
@NullMarked
package dev.pharos.server.runtime;

import org.jspecify.annotations.NullMarked;
