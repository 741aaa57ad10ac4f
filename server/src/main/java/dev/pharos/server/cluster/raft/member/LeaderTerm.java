package dev.pharos.server.cluster.raft.member;

import dev.pharos.core.model.NodeId;

/** Leading node and its term. */
public record LeaderTerm(NodeId id, long term) {}
