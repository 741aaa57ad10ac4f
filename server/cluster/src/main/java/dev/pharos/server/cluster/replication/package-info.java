/**
 * Replicates ephemeral instances between nodes without a leader, and saves snapshots of them to
 * disk.
 *
 * <p>{@code DESIGN.md} in this folder describes the design and its trade-offs.
 */
@NullMarked
package dev.pharos.server.cluster.replication;

import org.jspecify.annotations.NullMarked;
