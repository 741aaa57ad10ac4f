package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;

/**
 * The next change that the leader makes to the Raft group, so that its members match the node
 * lists.
 */
public sealed interface MembershipChange {

    /** Returns the node that is added or removed. */
    NodeId node();

    /** Adds a node, which catches up before it gets a vote. */
    record Add(NodeId node) implements MembershipChange {}

    /** Removes a member that is missing from the node lists of all reachable members. */
    record Remove(NodeId node) implements MembershipChange {}

    /**
     * Puts a new node in the place of a member that has lost its data. The new node catches up
     * before it becomes a voter.
     */
    record Replace(NodeId old, NodeId node) implements MembershipChange {}
}
