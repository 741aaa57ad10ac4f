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
     * retry, and gives the {@link #cause}.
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
     * Returns why the elected leader cannot append an entry. The result is empty in three cases:
     * this node is not the leader, it can append, or it has no majority and no reachable member is
     * behind.
     */
    Optional<Phrase> cause(RaftMember member) {
        if (!member.isElected()) {
            return Optional.empty();
        }
        if (!hasCurrentMajority()) {
            return membersBehind(member);
        }
        return leaderTracker.leads()
                ? Optional.empty()
                : Optional.of(
                        new Phrase(
                                        "the new leader {leader} has not yet committed and applied"
                                                + " the first log entry of its term")
                                .with("leader", network.nameOf(self)));
    }

    /** Returns a message that names the reachable members which are behind the leader. */
    private Optional<Phrase> membersBehind(RaftMember member) {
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
