package dev.pharos.server.cluster.raft;

import com.alipay.sofa.jraft.Closure;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.membership.ConsensusGroup;
import dev.pharos.server.cluster.membership.MembershipChange;
import dev.pharos.server.cluster.membership.MembershipChange.Add;
import dev.pharos.server.cluster.membership.MembershipChange.Remove;
import dev.pharos.server.cluster.membership.MembershipChange.Replace;
import dev.pharos.server.cluster.raft.member.LeaderTerm;
import dev.pharos.server.cluster.raft.member.LeaderTracker;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.rpc.PeerRaftTransport;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.RaftRole;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the status of the Raft group and changes its members, using the JRaft library. A new node
 * first receives the log, and becomes a voter when it has caught up. JRaft does both steps as one
 * membership change, which fails if the leader changes.
 */
record RaftGroup(
        NodeRuntime runtime,
        RaftMemberSettings settings,
        LeaderTracker leaderTracker,
        PeerRaftTransport transport,
        RaftLog log)
        implements ConsensusGroup {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");

    /** The longest pause between the empty entries that {@link #appendUntilDone} appends. */
    private static final Duration PAUSE_MAX = Duration.ofSeconds(10);

    @Override
    public void bootstrap() throws IOException {
        if (log.member().isPresent()) {
            force(List.of(new NodeId(settings.self())));
        } else {
            begin(settings.founders());
        }
    }

    @Override
    public void join() throws IOException {
        if (log.member().isEmpty()) {
            begin(List.of());
        }
    }

    private void begin(List<String> founders) throws IOException {
        log.beginInGroup(founders);
        leaderTracker.changed();
    }

    @Override
    public LogEnd logEnd() {
        return log.member().map(RaftMember::logEnd).orElse(new LogEnd(0, 0));
    }

    @Override
    public void force(List<NodeId> voters) {
        log.member().orElseThrow().force(voters.stream().map(NodeId::value).toList());
        campaignUntilLed(log.member().orElseThrow());
        leaderTracker.changed();
    }

    /**
     * Repeats the election until a leader exists, and skips the pre-vote. In a pre-vote, this node
     * could yield to another voter, which still counts the former voters and so cannot win.
     */
    private void campaignUntilLed(RaftMember member) {
        if (leaderTracker.leader().isEmpty() && member.isActive()) {
            member.startElection();
            runtime.after(
                    settings.electionTimeout(), runtime.tasks(), () -> campaignUntilLed(member));
        }
    }

    @Override
    public List<NodeId> members() {
        return log.member().stream()
                .flatMap(member -> member.lastProgress().voters().stream())
                .map(NodeId::new)
                .toList();
    }

    @Override
    public CompletionStage<Void> change(MembershipChange change) {
        switch (change) {
            case Add(NodeId node) when !members().contains(node) ->
                    LOG.info("adding node={}; it will become a voter when it has caught up", node);
            case Replace(NodeId old, NodeId node) ->
                    LOG.info(
                            "replacing node={} by={} as soon as the new node has caught up",
                            old,
                            node);
            case Remove(NodeId node) when members().contains(node) -> {
                LOG.info("removing node={}", node);
                return begin(change, Phrase.inContext("member", "removed"));
            }
            case Add _, Remove _ -> {
                return CompletableFuture.completedStage(null);
            }
        }
        return begin(change, new Phrase("added")).whenComplete((_, _) -> leaderTracker.changed());
    }

    private CompletionStage<Void> begin(MembershipChange change, Phrase outcome) {
        NodeId node = change.node();
        Optional<RaftMember> member = log.member();
        if (member.isEmpty() || !leaderTracker.leads()) {
            return CompletableFuture.failedStage(
                    refused(node, outcome, new Phrase("this node is not the leader")));
        }
        CompletableFuture<Void> reply = new CompletableFuture<>();
        Closure done =
                status -> {
                    if (status.isOk()) {
                        reply.complete(null);
                    } else {
                        Phrase reason = ForeignText.of(String.valueOf(status.getErrorMsg()));
                        reply.completeExceptionally(refused(node, outcome, reason));
                    }
                };
        runtime.tasks().execute(() -> member.get().change(change, done));
        appendUntilDone(reply, settings.electionTimeout());
        return reply;
    }

    /**
     * Appends empty log entries, with growing pauses, until a membership change is done.
     *
     * <p>JRaft notices that a new node has caught up only when the node acknowledges an entry.
     * Without new entries, the change could hang forever in an idle cluster.
     */
    private void appendUntilDone(CompletableFuture<Void> change, Duration pause) {
        runtime.after(
                pause,
                runtime.tasks(),
                () -> {
                    if (!change.isDone() && leaderTracker.leads()) {
                        leaderTracker.leader().ifPresent(own -> log.appendEmpty(own.term()));
                        appendUntilDone(
                                change, Collections.min(List.of(pause.multipliedBy(2), PAUSE_MAX)));
                    }
                });
    }

    private static FaultException refused(NodeId node, Phrase outcome, Phrase reason) {
        LOG.info("node={} was not {} reason=\"{}\"", node, outcome, reason);
        Phrase cause =
                new Phrase("node {node} was not {outcome}: {reason}")
                        .with("node", node)
                        .with("outcome", outcome)
                        .with("reason", reason);
        return FaultException.unavailable(cause, new Phrase("Pharos will retry automatically"));
    }

    /**
     * Sends the commit index to the followers immediately, instead of with the next heartbeat. Call
     * this on JRaft's apply thread, so that the term and the index are consistent.
     */
    void announceCommit() {
        if (leaderTracker.leadsOthers()) {
            long term = leaderTracker.leader().orElseThrow().term();
            log.member().ifPresent(now -> transport.committed(term, now.committed()));
        }
    }

    /**
     * Works around a gap in JRaft when a cluster grows from one member to two. If the new member
     * stops responding during that change, this node loses its majority and steps down. JRaft then
     * never starts an election, so this method schedules one.
     */
    void onLeadershipEnd() {
        if (isAddingSecondMember()) {
            runtime.after(
                    settings.electionTimeout().multipliedBy(2),
                    runtime.tasks(),
                    this::startElection);
        }
    }

    private void startElection() {
        if (isAddingSecondMember() && leaderTracker.leader().isEmpty()) {
            log.member().ifPresent(RaftMember::startElection);
        }
    }

    private boolean isAddingSecondMember() {
        return leaderTracker.members().size() <= 1 && members().size() > 1;
    }

    @Override
    public Optional<RaftStatus> status() {
        return log.member().map(this::raftStatus);
    }

    private RaftStatus raftStatus(RaftMember member) {
        long term = member.term();
        Optional<NodeId> leader = leaderTracker.leaderIn(term).map(LeaderTerm::id);
        long now = runtime.steadyMillis();
        long heard = Math.max(transport.heardMillis(), leaderTracker.lastLedMillis());
        Duration heartbeat = settings.heartbeatInterval();
        return new RaftStatus(
                role(leader, now - heard),
                term,
                member.votedFor().map(NodeId::new),
                leader,
                log.lastAppliedIndex(),
                remaining(settings.electionTimeout(), now - heard),
                leaderTracker.leads()
                        ? remaining(heartbeat, now - transport.sentMillis())
                        : Duration.ZERO);
    }

    private RaftRole role(Optional<NodeId> leader, long silentMillis) {
        NodeId self = new NodeId(settings.self());
        if (leader.equals(Optional.of(self))) {
            return RaftRole.LEADER;
        }
        boolean votes = members().contains(self);
        if (leader.isPresent()) {
            return votes ? RaftRole.FOLLOWER : RaftRole.LEARNER;
        }
        if (!votes) {
            return RaftRole.NONE;
        }
        boolean silent = silentMillis > 2 * settings.heartbeatInterval().toMillis();
        return silent ? RaftRole.CANDIDATE : RaftRole.FOLLOWER;
    }

    private static Duration remaining(Duration total, long passedMillis) {
        Duration remaining = total.minusMillis(passedMillis);
        return remaining.isNegative() ? Duration.ZERO : remaining;
    }

    @Override
    public void onChange(Runnable listener) {
        leaderTracker.onChange(listener);
    }
}
