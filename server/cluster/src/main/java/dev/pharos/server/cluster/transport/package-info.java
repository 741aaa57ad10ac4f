/** Authenticated connections and messages between nodes. */
@NullMarked
package dev.pharos.server.cluster.transport;

import org.jspecify.annotations.NullMarked;
