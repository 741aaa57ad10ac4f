/** The client with which a link talks to the other side: Nacos 1.4 to 3.x, r-nacos or Pharos. */
@NullMarked
package dev.pharos.server.remote.link;

import org.jspecify.annotations.NullMarked;
