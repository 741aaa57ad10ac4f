/** Connects a node to its cluster. This covers the node list, peers, membership and catching up. */
@NullMarked
package dev.pharos.server.bootstrap.cluster;

import org.jspecify.annotations.NullMarked;
