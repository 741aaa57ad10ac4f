/**
 * The replicated log of durable commands, built on the JRaft library.
 *
 * <p>{@code DESIGN.md} in this folder describes the design and its trade-offs.
 */
@NullMarked
package dev.pharos.server.cluster.raft;

import org.jspecify.annotations.NullMarked;
