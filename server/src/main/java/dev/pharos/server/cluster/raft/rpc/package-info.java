/** Carries the messages of the Raft library over the link between nodes. */
@NullMarked
package dev.pharos.server.cluster.raft.rpc;

import org.jspecify.annotations.NullMarked;
