/** Sends commands to the leader, and answers their callers. */
@NullMarked
package dev.pharos.server.cluster.raft.proposal;

import org.jspecify.annotations.NullMarked;
