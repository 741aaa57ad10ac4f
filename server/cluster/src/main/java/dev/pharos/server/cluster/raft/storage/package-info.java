/** Files that store the Raft log and the votes. */
@NullMarked
package dev.pharos.server.cluster.raft.storage;

import org.jspecify.annotations.NullMarked;
