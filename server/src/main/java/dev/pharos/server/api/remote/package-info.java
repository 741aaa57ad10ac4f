/** The client with which a link talks to the other side: Nacos 1.4 to 3.x, r-nacos or Pharos. */
@NullMarked
package dev.pharos.server.api.remote;

import org.jspecify.annotations.NullMarked;
