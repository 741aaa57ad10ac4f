/** Runs the JRaft node, and tracks the leader. */
@NullMarked
package dev.pharos.server.cluster.raft.member;

import org.jspecify.annotations.NullMarked;
