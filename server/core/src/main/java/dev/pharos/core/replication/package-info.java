/**
 * Replicates ephemeral instances between all nodes, using a conflict-free replicated map (CRDT).
 */
@NullMarked
package dev.pharos.core.replication;

import org.jspecify.annotations.NullMarked;
