/** Files that store the contents of earlier versions of configurations. */
@NullMarked
package dev.pharos.server.cluster.raft.history;

import org.jspecify.annotations.NullMarked;
