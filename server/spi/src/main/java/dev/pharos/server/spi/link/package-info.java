/** The status of links, and the requests that reach the node which runs the links. */
@NullMarked
package dev.pharos.server.spi.link;

import org.jspecify.annotations.NullMarked;
