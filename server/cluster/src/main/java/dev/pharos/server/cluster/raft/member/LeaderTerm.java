package dev.pharos.server.cluster.raft.member;

import dev.pharos.core.model.NodeId;

/** A leader and the term in which it leads. */
public record LeaderTerm(NodeId id, long term) {}
