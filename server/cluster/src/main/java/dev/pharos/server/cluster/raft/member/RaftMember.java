package dev.pharos.server.cluster.raft.member;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.StateMachine;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.util.concurrent.DefaultFixedThreadsExecutorGroupFactory;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.membership.ConsensusGroup;
import dev.pharos.server.cluster.membership.MembershipChange;
import dev.pharos.server.cluster.membership.MembershipChange.Add;
import dev.pharos.server.cluster.membership.MembershipChange.Remove;
import dev.pharos.server.cluster.membership.MembershipChange.Replace;
import dev.pharos.server.cluster.raft.rpc.ImmediateElection;
import dev.pharos.server.cluster.raft.rpc.LibraryNode;
import dev.pharos.server.cluster.raft.rpc.RaftRpcClient;
import dev.pharos.server.cluster.raft.rpc.RaftTransport;
import dev.pharos.server.cluster.raft.rpc.SilenceLimits;
import dev.pharos.server.cluster.raft.rpc.SnapshotWatchdog;
import dev.pharos.server.cluster.raft.storage.Disk;
import dev.pharos.server.cluster.raft.storage.LogException;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.StageFailures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's member of the Raft group that orders durable commands. If it is the only member, it
 * elects itself immediately.
 */
public final class RaftMember implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");
    private static final String GROUP = "pharos";

    /**
     * The system property that makes the protobuf runtime accept JRaft's message classes, which
     * were generated for an older protobuf version.
     */
    private static final String OLD_MESSAGES = "com.google.protobuf.use_unsafe_pre22_gencode";

    /**
     * The system property for the threads of the election timer. A process has one member, and a
     * second thread would wake up at each check.
     */
    private static final String ELECTION_THREADS = "jraft.timer.global_election_timer_workers";

    /**
     * The system property for the size of the buffer into which JRaft reads a snapshot file. JRaft
     * fills and sends the whole buffer, even if the follower has asked for fewer bytes.
     */
    private static final String READ_BUFFER = "jraft.byte_buf.size";

    /**
     * The size of the chunks in which this node sends a snapshot. Each chunk costs a round trip. A
     * larger chunk would delay heartbeats for longer than a full batch of log entries does.
     *
     * <p>Followers still ask for JRaft's default of 128 KiB, but this node sends a full chunk.
     */
    private static final int SNAPSHOT_CHUNK_BYTES = 512 << 10;

    private static final int PROPOSALS_MAX = 1 << 10;
    private static final int SENDERS = 2;

    /** The number of election timeouts after which a message counts as lost and is sent again. */
    private static final long TIMEOUT_FACTOR = 2;

    /**
     * How often JRaft scans for read barriers that a loaded snapshot has satisfied. Applied entries
     * complete their barriers without this scan.
     */
    private static final int READ_SCAN_MILLIS = 1_000;

    private static final int ANSWERERS = 4;
    private static final long UNBOUNDED = -1;
    private static final Duration CLOSING_MAX = Duration.ofSeconds(2);

    private final LibraryNode node;
    private final RaftStorageFactory raftStorageFactory;
    private final RaftMemberSettings settings;
    private final long termAtStart;

    /**
     * The components that a member uses.
     *
     * @param machine the state machine, which applies committed entries on one thread
     * @param replay the task that replays the log at startup, up to the last entry that this member
     *     had applied. The task needs no leader.
     * @param storage the log storage, which is not opened yet
     * @param disk the folder that contains the vote file
     */
    public record Dependencies(
            StateMachine machine,
            Runnable replay,
            LogStorage storage,
            Disk disk,
            RaftTransport transport,
            VoteStorage.Listener votes,
            SilenceLimits limits) {}

    private RaftMember(
            LibraryNode node, RaftStorageFactory raftStorageFactory, RaftMemberSettings settings) {
        this.node = node;
        this.raftStorageFactory = raftStorageFactory;
        this.settings = settings;
        this.termAtStart = raftStorageFactory.votes().getTerm();
    }

    /**
     * Starts a member. Blocks while the log is opened.
     *
     * @throws IOException if the Raft folder cannot be used, with a one-line reason
     */
    public static RaftMember start(RaftMemberSettings settings, Dependencies dependencies)
            throws IOException {
        prepareLibrary();
        prepare(settings, dependencies.disk());
        VoteStorage votes = VoteStorage.open(dependencies.disk(), dependencies.votes());
        requireLog(settings, votes);
        PeerId self = peer(settings.self());
        LibraryNode node = new LibraryNode(GROUP, self);
        RaftRpcClient.MemberOptions options =
                new RaftRpcClient.MemberOptions(
                        votes, dependencies.transport(), new SnapshotWatchdog(node));
        RaftStorageFactory raftStorageFactory =
                new RaftStorageFactory(dependencies.storage(), votes);
        options.setServiceFactory(raftStorageFactory);
        options.setFsm(dependencies.machine());
        configure(options, settings);
        NodeManager.getInstance().addAddress(self.getEndpoint());
        RaftMember member = new RaftMember(node, raftStorageFactory, settings);
        try {
            member.init(options);
            if (member.voters().size() > 1) {
                // A one-member group needs no replay. It elects itself at once, and JRaft then
                // applies the whole log.
                dependencies.replay().run();
            }
            dependencies.transport().serve(member.node, votes);
            // Enable elections only now. Otherwise JRaft could elect a leader and apply new entries
            // while old entries are still being replayed.
            options.setLimits(dependencies.limits());
            member.checkLeaderEvery(settings.heartbeatInterval());
            return member;
        } catch (IOException e) {
            member.close();
            throw e;
        }
    }

    /**
     * Initializes the JRaft node. Throws the storage's exception if the Raft folder cannot be used.
     *
     * <p>A one-member group elects itself during this call. A pause of the machine could then
     * trigger two JRaft timeouts, and each would make the startup fail:
     *
     * <ul>
     *   <li>The election timeout would start a second election. {@link RaftRpcClient} disables this
     *       timeout during the call.
     *   <li>The vote timeout would make the node step down. This method makes JRaft repeat the
     *       election instead.
     * </ul>
     */
    private void init(RaftRpcClient.MemberOptions options) throws IOException {

        options.getRaftOptions().setStepDownWhenVoteTimedout(false);
        try {
            if (!node.init(options)) {
                throw new PhrasedException(
                        new Phrase(
                                        "the Raft library cannot open its files in the folder that"
                                                + " contains {path}; see alipay-jraft.log for the"
                                                + " cause. {remedy}")
                                .with("path", options.getRaftMetaUri())
                                .with("remedy", LogException.REMEDY));
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            options.getRaftOptions().setStepDownWhenVoteTimedout(true);
        }
    }

    /**
     * Proposes an entry to the group. {@code done} receives the outcome, which is an error if this
     * member is not the leader of that term.
     */
    public void propose(ByteBuffer entry, long term, Closure done) {
        try {
            node.apply(new Task(entry, done, term));
        } catch (IllegalStateException _) {
            // JRaft is stopping, and has already invoked the done callback.
        }
    }

    /** Returns the ids of the voting members, as far as this member knows. Blocks. */
    public List<String> voters() {
        return node.progress().voters();
    }

    /**
     * Returns the members and the log indexes. It does not wait for a hanging disk, so the result
     * may be stale.
     */
    public LibraryNode.Progress lastProgress() {
        return node.lastProgress();
    }

    /** Returns the term that this member had stored when it started. */
    public long termAtStart() {
        return termAtStart;
    }

    /** Returns the newest term that this member knows. */
    public long term() {
        return raftStorageFactory.votes().getTerm();
    }

    /**
     * Returns the index of the last committed entry that was passed to the state machine, or 0
     * while this member is stopping. Blocks.
     */
    public long committed() {
        try {
            return node.getLastCommittedIndex();
        } catch (IllegalStateException _) { // JRaft throws this while it is stopping.
            return 0;
        }
    }

    /** Returns whether this member was elected, even if no entry of its term is committed yet. */
    public boolean isElected() {
        return node.isLeader(false);
    }

    /**
     * Returns the member that this member has voted for in the current term, or empty if it has not
     * voted.
     */
    public Optional<String> votedFor() {
        PeerId vote = raftStorageFactory.votes().getVotedFor();
        return vote.isEmpty() ? Optional.empty() : Optional.of(vote.getIp());
    }

    /**
     * Writes this member's vote to disk if it has not been saved yet. Returns false if the disk is
     * full. Blocks.
     */
    public boolean flushVote() {
        try {
            raftStorageFactory.votes().flush();
            return true;
        } catch (IOException _) { // VoteStorage has already reported the failure to its listener.
            return false;
        }
    }

    /**
     * Sets the interval at which JRaft checks whether the leader is silent. JRaft adds a random
     * delay, which shrinks with the interval. Blocks.
     */
    public void checkLeaderEvery(Duration interval) {
        long delayMax = settings.electionDelayMax().toMillis();
        long delay = delayMax * interval.toMillis() / settings.heartbeatInterval().toMillis();
        node.getRaftOptions().setMaxElectionDelayMs(Math.toIntExact(Math.min(delay, delayMax)));
        node.resetElectionTimeoutMs(Math.toIntExact(interval.toMillis()));
    }

    /** Starts an election immediately, unless this member is the leader. Blocks. */
    public void startElection() {
        ImmediateElection.start(node, raftStorageFactory.votes(), term());
    }

    /** Returns false once this member has begun to stop. */
    public boolean isActive() {
        return node.getNodeState().isActive();
    }

    /** See {@link ConsensusGroup#logEnd}. Blocks. */
    public ConsensusGroup.LogEnd logEnd() {
        return raftStorageFactory.logEnd();
    }

    /**
     * Replaces the voters in memory, without a majority. They are stored when this member becomes
     * the leader. Blocks.
     */
    public void force(List<String> voters) {
        Status status =
                node.resetPeers(new Configuration(voters.stream().map(RaftMember::peer).toList()));
        if (!status.isOk()) {
            LOG.warn("the members were not replaced: {}", status.getErrorMsg());
        }
    }

    /**
     * Calls {@code done} when all entries committed before this call have been passed to the state
     * machine. If that cannot be confirmed, {@code done} gets an error. In some cases {@code done}
     * is never called, so the caller needs its own timeout. JRaft's timeout is not used, because it
     * starts a timer that wakes up a thousand times a second.
     */
    public void readIndex(Closure done) {
        try {
            node.readIndex(
                    new byte[0],
                    new ReadIndexClosure(UNBOUNDED) {
                        @Override
                        public void run(Status status, long index, byte[] context) {
                            done.run(status);
                        }
                    });
        } catch (IllegalStateException _) { // JRaft throws this while it is stopping.
        }
    }

    /**
     * Starts a change of the voters. {@code done} receives the outcome. JRaft throws if the same
     * change is requested twice or another change is running. Such an exception is passed to {@code
     * done} as an error status. Blocks.
     */
    public void change(MembershipChange change, Closure done) {
        PeerId peer = peer(change.node().value());
        try {
            switch (change) {
                case Add _ -> node.addPeer(peer, done);
                case Remove _ -> node.removePeer(peer, done);
                case Replace(NodeId old, _) -> {
                    Configuration next = new Configuration();
                    voters().stream()
                            .filter(one -> !one.equals(old.value()))
                            .forEach(one -> next.addPeer(peer(one)));
                    next.addPeer(peer);
                    node.changePeers(next, done);
                }
            }
        } catch (IllegalArgumentException | IllegalStateException e) {
            done.run(new Status(RaftError.EBUSY, String.valueOf(e.getMessage())));
        }
    }

    /**
     * Starts to transfer the leadership to any other member. Returns false if no member can take
     * over.
     */
    public boolean transferLeadership() {
        return voters().size() > 1 && node.transferLeadershipTo(PeerId.ANY_PEER).isOk();
    }

    /**
     * Starts to transfer the leadership to the given member. Returns false if that member cannot
     * take over now.
     */
    public boolean transferLeadership(String id) {
        return voters().contains(id) && node.transferLeadershipTo(peer(id)).isOk();
    }

    public void snapshot(Closure done) {
        node.snapshot(done);
    }

    /**
     * Opens the newest snapshot.
     *
     * @throws IOException if there is no snapshot
     */
    public SnapshotReader newestSnapshot() throws IOException {
        return raftStorageFactory.newestSnapshot();
    }

    @Override
    public void close() {
        CompletableFuture<Void> down = new CompletableFuture<>();
        node.shutdown(_ -> down.complete(null));
        StageFailures.awaitQuietly(down, CLOSING_MAX);
        NodeManager.getInstance().removeAddress(node.getNodeId().getPeerId().getEndpoint());
    }

    /** Sets the system properties that JRaft needs. Call this before JRaft is first used. */
    public static void prepareLibrary() {
        System.setProperty(OLD_MESSAGES, "true");
        System.setProperty(READ_BUFFER, String.valueOf(SNAPSHOT_CHUNK_BYTES));
        System.getProperties().putIfAbsent(ELECTION_THREADS, "1");
    }

    /**
     * Returns JRaft's id for a member. The node id is used as the host name. JRaft also requires a
     * port, which is unused.
     */
    public static PeerId peer(String id) {
        return new PeerId(id, 0);
    }

    /**
     * Creates the vote file at the first start. Throws if the vote file has been lost, which is the
     * case if a log or a snapshot exists without it.
     */
    private static void prepare(RaftMemberSettings settings, Disk disk) throws IOException {
        if (disk.names().contains(VoteStorage.FILE)) {
            return;
        }
        if (FileUtils.hasFiles(settings.log()) || FileUtils.hasFiles(settings.snapshots())) {
            throw new IOException(
                    disk.folder().resolve(VoteStorage.FILE)
                            + " is missing, although the Raft log exists. Without this file, the"
                            + " node could vote twice in one election. Restore the data folder from"
                            + " a backup, or start the node with an empty data folder");
        }
        VoteStorage.create(disk);
    }

    /**
     * Throws if the Raft log has been lost. The log is created before a member's first vote, so a
     * member that has voted must have a log.
     */
    private static void requireLog(RaftMemberSettings settings, VoteStorage votes)
            throws IOException {
        if (votes.getTerm() > 0 && !FileUtils.hasFiles(settings.log())) {
            throw new PhrasedException(
                    new Phrase(
                                    "{log} is missing or empty, but this node has voted in term"
                                            + " {term}. {remedy}")
                            .with("log", settings.log())
                            .with("term", votes.getTerm())
                            .with("remedy", LogException.REMEDY));
        }
    }

    private static void configure(
            RaftRpcClient.MemberOptions options, RaftMemberSettings settings) {
        Configuration founders = new Configuration();
        settings.founders().forEach(id -> founders.addPeer(peer(id)));
        options.setInitialConf(founders);
        options.setLogUri(settings.log().toString());
        options.setRaftMetaUri(settings.folder().resolve(VoteStorage.FILE).toString());
        options.setSnapshotUri(settings.snapshots().toString());
        options.setSnapshotIntervalSecs(0); // Snapshots are taken only on request.
        long election = settings.electionTimeout().toMillis();
        options.setElectionTimeoutMs(Math.toIntExact(election));
        options.setRpcDefaultTimeout(Math.toIntExact(TIMEOUT_FACTOR * election));
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
        options.setSharedTimerPool(true);
        options.setRaftRpcThreadPoolSize(ANSWERERS);
        options.setRpcProcessorThreadPoolSize(ANSWERERS);
        options.setAppendEntriesExecutors(
                DefaultFixedThreadsExecutorGroupFactory.INSTANCE.newExecutorGroup(
                        SENDERS, "pharos-raft-send", PROPOSALS_MAX, true));
        RaftOptions raft = options.getRaftOptions();
        // JRaft reads this option once at startup, as the interval of its read barrier scan.
        // checkLeaderEvery() then sets the real election delay.
        raft.setMaxElectionDelayMs(READ_SCAN_MILLIS);
        raft.setElectionHeartbeatFactor(settings.heartbeats());
        raft.setSync(true);
        raft.setSyncMeta(true);
        raft.setDisruptorBufferSize(PROPOSALS_MAX);
    }
}
