package dev.pharos.server.cluster.raft;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.raft.member.LeaderTracker;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.cluster.raft.proposal.ProposalResult;
import dev.pharos.server.cluster.raft.rpc.PeerRaftTransport;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.util.List;
import java.util.Optional;

/**
 * Stops a leader from appending entries while fewer than a majority of the members are up to date.
 * A new entry could not be committed in that state, and its outcome would stay unknown.
 * Thread-safe.
 */
record MajorityCheck(
        NodeId self,
        PeerNetwork network,
        PeerRaftTransport transport,
        LeaderTracker leaderTracker) {
    /**
     * Returns empty if an entry may be appended now. Otherwise the result tells the sender to
     * retry, and names the members that are behind.
     */
    Optional<ProposalResult> check(RaftMember member) {
        if (!member.isElected() || (leaderTracker.leads() && hasCurrentMajority())) {
            return Optional.empty();
        }
        String cause = cause(member).map(Phrase::english).orElse("");
        return Optional.of(new ProposalResult(ProposalResult.Kind.NOT_LEADER, cause));
    }

    private boolean hasCurrentMajority() {
        long committed = transport.leaderCommitted();
        List<NodeId> members = leaderTracker.members();
        int current = 0;
        for (NodeId one : members) {
            if (one.equals(self) || (network.reaches(one) && transport.matched(one) >= committed)) {
                current++;
            }
        }
        return current > members.size() / 2;
    }

    /**
     * Returns a message that names the reachable members which are behind the leader. The result is
     * empty if no member is behind, or if this node is not the elected leader.
     */
    Optional<Phrase> cause(RaftMember member) {
        if (!member.isElected()) {
            return Optional.empty();
        }
        long committed = transport.leaderCommitted();
        List<String> behind =
                member.lastProgress().voters().stream()
                        .map(NodeId::new)
                        .filter(one -> network.reaches(one) && transport.matched(one) < committed)
                        .map(network::nameOf)
                        .toList();
        return behind.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Phrase(
                                        "the majority needs node {nodes}, which is catching up with"
                                                + " the leader {leader}")
                                .with("nodes", Phrase.join(behind, new Phrase(" or ")))
                                .with("leader", network.nameOf(self)));
    }
}
