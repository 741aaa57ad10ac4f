package dev.pharos.server.cluster.raft;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.raft.member.LeaderTerm;
import dev.pharos.server.cluster.raft.proposal.ProposalBatch;
import dev.pharos.server.cluster.raft.proposal.ProposalForwarder;
import dev.pharos.server.cluster.raft.proposal.ProposalResult;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Sends log entries to the leader, which may be this node. A standalone node has no forwarder. */
record EntrySender(
        NodeId self, LocalMember local, Optional<ProposalForwarder> forwarder, Duration timeout) {
    void send(ProposalBatch batch, LeaderTerm leader, Consumer<ProposalResult> done) {
        if (leader.id().equals(self)) {
            local.propose(batch.bytes(), leader.term(), done);
        } else {
            forwarder.ifPresent(remote -> remote.send(batch.bytes(), leader, timeout, done));
        }
    }
}
