/**
 * Listening sockets, event loops and the UDP sender that all protocol engines share.
 *
 * <p>HTTP and gRPC share a few event-loop threads, so nothing that runs on them may block. Source
 * of the UDP push: Nacos 1.x.
 */
@NullMarked
package dev.pharos.server.api.net;

import org.jspecify.annotations.NullMarked;
