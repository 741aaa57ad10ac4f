/**
 * TLS for listening ports and for connections between nodes. This package reads certificate files,
 * reloads them while the node runs, and lets TLS and plain text share a port.
 *
 * <p>It uses Netty with the JDK's TLS provider. A node without TLS loads no class of this package.
 */
@NullMarked
package dev.pharos.server.tls;

import org.jspecify.annotations.NullMarked;
