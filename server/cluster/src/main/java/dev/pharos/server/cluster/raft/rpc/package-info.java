/** Carries JRaft's messages over the connections between nodes. */
@NullMarked
package dev.pharos.server.cluster.raft.rpc;

import org.jspecify.annotations.NullMarked;
