/**
 * The listening sockets, the event loops and the UDP sender that the protocols share.
 *
 * <p>HTTP and gRPC share a few event loop threads, so code that runs on them must not block. The
 * UDP sender behaves like the push of Nacos 1.x.
 */
@NullMarked
package dev.pharos.server.api.net;

import org.jspecify.annotations.NullMarked;
