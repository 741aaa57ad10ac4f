/** Reads the node list, which names the nodes that should form the cluster. */
@NullMarked
package dev.pharos.server.cluster.seed;

import org.jspecify.annotations.NullMarked;
