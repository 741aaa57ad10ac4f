package dev.pharos.server.cluster.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.CommandBatch;
import dev.pharos.server.cluster.codec.CommandBatchCodec;
import dev.pharos.server.cluster.codec.StringPool;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.raft.member.LeaderTracker;
import dev.pharos.server.cluster.raft.proposal.ProposalBatch;
import dev.pharos.server.cluster.raft.proposal.ProposalQueue;
import dev.pharos.server.cluster.raft.snapshot.DurableSnapshotWriter;
import dev.pharos.server.cluster.raft.storage.AppliedIndexFile;
import dev.pharos.server.spi.log.CommitHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The state machine that the JRaft library calls. It decodes committed entries, and passes their
 * commands to the {@link CommitHandler} in order. Every node, including the proposing node, applies
 * a command only after Raft has committed it.
 *
 * <p>Runs on JRaft's apply thread. Exceptions are passed to {@link LogLifecycle}, which stops the
 * node. If an exception reached JRaft, only the state machine would stop, and the node would keep
 * serving stale data.
 */
final class CommandStateMachine extends StateMachineAdapter {
    /**
     * The maximum number of commands that are passed to the {@link CommitHandler} at once. It is a
     * quarter of the handler's limit, so that more commands can be queued while earlier commands
     * are being applied.
     */
    private static final int GROUP_MAX = CommitHandler.APPLYING_MAX / 4;

    private final CommitHandler handler;

    private final LogParts log;
    private final LongConsumer onLeadershipBegin;
    private final Runnable onAllApplied;
    private final StringPool strings = new StringPool();

    /**
     * The index of the last entry that {@link #replay} applied at startup, or 0 if no entry was
     * replayed. JRaft delivers the same entries again later.
     */
    private volatile long replayedIndex;

    /** The index of the last entry that JRaft has passed to {@link #onApply}. */
    private long delivered;

    /** The parts of the log that this class informs about entries, leaders and failures. */
    record LogParts(
            Subjects subjects,
            ApplyBacklog backlog,
            ProposalQueue proposals,
            SnapshotScheduler snapshots,
            AppliedIndexFile appliedIndex,
            LeaderTracker leaderTracker,
            LogLifecycle lifecycle) {}

    CommandStateMachine(
            CommitHandler handler,
            LogParts log,
            LongConsumer onLeadershipBegin,
            Runnable onAllApplied) {
        this.handler = handler;
        this.log = log;
        this.onLeadershipBegin = onLeadershipBegin;
        this.onAllApplied = onAllApplied;
    }

    @Override
    public void onApply(Iterator entries) {
        try {
            while (entries.hasNext()) {
                delivered = entries.getIndex();
                if (delivered
                        > log.snapshots.lastIndex()) { // Skip entries that replay() has applied.
                    apply(delivered, entries.getData(), entries.done());
                }
                entries.next();
            }
            onAllApplied.run();
        } catch (Throwable failure) { // No exception may reach JRaft.
            Phrase problem =
                    new Phrase("the entry {index} of the log cannot be applied")
                            .with("index", entries.getIndex());
            log.lifecycle.broken(problem, failure);
            entries.setErrorAndRollback(1, new Status(RaftError.ESTATEMACHINE, problem.english()));
        }
    }

    /**
     * Replays the Raft log at startup, up to the last entry that this member had applied before it
     * stopped. JRaft does not do this by itself. After a restart, JRaft does not know which entries
     * after the snapshot are committed, and waits until a leader tells it.
     *
     * <p>Call this after the snapshot is loaded, and before any message from another member is
     * handled.
     */
    void replay(LogStorage storage) {
        try {
            OptionalLong before = log.appliedIndex.before();
            if (before.isEmpty()) {
                return;
            }
            LogEntry entry = storage.getEntry(log.snapshots.lastIndex() + 1);
            while (entry != null && entry.getId().getIndex() <= before.getAsLong()) {
                long index = entry.getId().getIndex();
                if (entry.getType() == EntryType.ENTRY_TYPE_DATA) {
                    apply(index, entry.getData(), null);
                    replayedIndex = index;
                }
                entry = storage.getEntry(index + 1);
            }
            log.backlog.allApplied().join();
            if (log.snapshots.lastIndex() >= before.getAsLong()) {
                log.appliedIndex.setRestored();
            }
        } catch (Throwable failure) { // Any failure stops this member, as in onApply.
            log.lifecycle.broken(new Phrase("the log cannot be replayed"), failure);
        }
    }

    /**
     * Applies one log entry. {@code done} is set only if this node appended the entry as the
     * leader.
     */
    private void apply(long index, ByteBuffer bytes, @Nullable Closure done) {
        CommandBatch batch = CommandBatchCodec.batch(bytes, strings, log.subjects);
        Optional<ProposalBatch> own = log.proposals.arrived(batch.proposal());
        log.appliedIndex.recordIndex(index);
        for (int from = 0; from < batch.commands().size(); from += GROUP_MAX) {
            int first = from;
            int end = Math.min(first + GROUP_MAX, batch.commands().size());
            log.backlog.awaitRoom(end - first);
            handler.batch(() -> apply(batch.commands(), first, end, own));
        }
        own.ifPresent(ProposalBatch::applied);
        if (done != null) {
            done.run(Status.OK());
        }
        log.snapshots.countEntry(index, bytes.remaining(), batch.commands().size());
    }

    private void apply(List<Command<?>> commands, int first, int end, Optional<ProposalBatch> own) {
        for (int i = first; i < end; i++) {
            CompletionStage<? extends Outcome> application = handler.committed(commands.get(i));
            follow(application);
            if (own.isPresent()) {
                own.get().proposalAt(i).follow(application);
            }
        }
    }

    private void follow(CompletionStage<?> application) {
        CompletableFuture<?> applied = application.toCompletableFuture();
        log.backlog.add(applied);
        var _ =
                applied.exceptionally(
                        failure -> {
                            log.lifecycle.broken(
                                    new Phrase("a committed command could not be applied"),
                                    failure);
                            return null;
                        });
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        // Take no snapshot until JRaft has caught up with replay(). JRaft would label the snapshot
        // with the index "delivered", but the state already includes later entries.
        if (delivered < replayedIndex) {
            done.run(new Status(RaftError.ECANCELED, "the log is being replayed"));
            return;
        }
        log.snapshots.save(log.backlog.allApplied(), (DurableSnapshotWriter) writer, done);
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        try {
            log.backlog.allApplied().join();
            log.snapshots.load(reader);
            replayedIndex = 0;
            log.proposals.snapshotInstalled();
            return true;
        } catch (IOException e) {
            log.lifecycle.unreadable(Phrase.messageOf(e));
            return false;
        } catch (Throwable failure) { // Any failure stops this member, as in onApply.
            log.lifecycle.broken(
                    new Phrase("the snapshot {path} cannot be read").with("path", reader.getPath()),
                    failure);
            return false;
        }
    }

    @Override
    public void onShutdown() {
        log.appliedIndex.close();
    }

    @Override
    public void onLeaderStart(long term) {
        onLeadershipBegin.accept(term);
    }

    @Override
    public void onLeaderStop(Status status) {
        log.leaderTracker.stepDown(String.valueOf(status.getErrorMsg()));
    }

    @Override
    public void onStartFollowing(LeaderChangeContext change) {
        log.leaderTracker.follows(new NodeId(change.getLeaderId().getIp()), change.getTerm());
    }

    @Override
    public void onStopFollowing(LeaderChangeContext change) {
        log.leaderTracker.clearLeader(String.valueOf(change.getStatus().getErrorMsg()));
    }

    @Override
    public void onConfigurationCommitted(Configuration members) {
        log.leaderTracker.members(
                members.listPeers().stream().map(peer -> new NodeId(peer.getIp())).toList());
    }

    @Override
    public void onError(RaftException failure) {
        log.lifecycle.failed(failure.getStatus().getErrorMsg());
    }
}
