/** Writes and reads snapshots, and the backups that are made from them. */
@NullMarked
package dev.pharos.server.cluster.raft.snapshot;

import org.jspecify.annotations.NullMarked;
