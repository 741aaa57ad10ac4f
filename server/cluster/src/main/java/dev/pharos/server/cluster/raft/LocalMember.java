package dev.pharos.server.cluster.raft;

import com.alipay.sofa.jraft.Closure;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.raft.member.ClusterAccess;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.cluster.raft.proposal.ProposalResult;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Passes calls to this node's Raft member. In a cluster, the member starts only when the node has
 * founded or joined a group. Calls before that are refused. Thread-safe.
 */
final class LocalMember {
    private final ApplyBacklog backlog;
    private volatile Optional<Started> started = Optional.empty();

    private record Started(RaftMember member, Optional<MajorityCheck> majority) {}

    LocalMember(ApplyBacklog backlog) {
        this.backlog = backlog;
    }

    /** Sets the member that has started. {@code majority} is empty on a standalone node. */
    void set(RaftMember member, Optional<MajorityCheck> majority) {
        started = Optional.of(new Started(member, majority));
    }

    Optional<RaftMember> member() {
        return started.map(Started::member);
    }

    void checkLeaderEvery(Duration interval) {
        member().ifPresent(own -> own.checkLeaderEvery(interval));
    }

    void propose(ByteBuffer entry, long term, Consumer<ProposalResult> done) {
        if (started.isEmpty()) {
            done.accept(ProposalResult.NOT_BEGUN);
            return;
        }
        Started own = started.orElseThrow();
        Closure reply = status -> done.accept(ProposalResult.of(status));
        own.majority()
                .flatMap(majority -> majority.check(own.member()))
                .ifPresentOrElse(done, () -> own.member().propose(entry, term, reply));
    }

    /**
     * Asks for the leader's commit index once. The result is true as soon as this node has applied
     * the entries up to that index.
     */
    CompletionStage<Boolean> readIndex() {
        CompletableFuture<Boolean> read = new CompletableFuture<>();
        member().ifPresentOrElse(
                        own -> own.readIndex(status -> read.complete(status.isOk())),
                        () -> read.complete(false));
        return read.thenCompose(isOk -> isOk ? backlog.allApplied().thenApply(_ -> true) : read);
    }

    /**
     * Wraps {@code cluster} so that "no leader" errors can give one more reason: this node has won
     * the election, but it has not applied the first entry of its term, or the majority needs a
     * member that is catching up.
     */
    ClusterAccess withCatchUp(ClusterAccess cluster) {
        return new ClusterAccess(cluster.network(), () -> catchUp().orElseGet(cluster.noLeader()));
    }

    /** Returns the {@link MajorityCheck#cause} as an error for a client. */
    Optional<Fault> catchUp() {
        return started.flatMap(
                        own -> own.majority().flatMap(majority -> majority.cause(own.member())))
                .map(cause -> new Fault.Unavailable(cause, new Phrase("try again in a moment")));
    }
}
