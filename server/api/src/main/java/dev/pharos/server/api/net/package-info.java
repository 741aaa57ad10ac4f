/**
 * The listening sockets, the event loops and the UDP sender that the protocols share.
 *
 * <p>HTTP and gRPC share a few event loop threads, so code that runs on these threads must not
 * block. The UDP sender sends and retries packets as Nacos 1.x does for its pushes.
 */
@NullMarked
package dev.pharos.server.api.net;

import org.jspecify.annotations.NullMarked;
