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
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.util.concurrent.DefaultFixedThreadsExecutorGroupFactory;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.raft.rpc.LibraryNode;
import dev.pharos.server.cluster.raft.rpc.RaftReplyContext;
import dev.pharos.server.cluster.raft.rpc.RaftRpcClient;
import dev.pharos.server.cluster.raft.rpc.RaftTransport;
import dev.pharos.server.cluster.raft.rpc.SnapshotWatchdog;
import dev.pharos.server.cluster.raft.snapshot.SnapshotFiles;
import dev.pharos.server.cluster.raft.storage.Disk;
import dev.pharos.server.cluster.raft.storage.LogException;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import dev.pharos.server.files.FileUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Member of the Raft group that orders durable commands. In a group of one it elects itself at
 * once.
 */
public final class RaftMember implements AutoCloseable {
    private static final String GROUP = "pharos";

    /**
     * System property that makes the protobuf runtime accept the library's messages, which were
     * generated for an older one.
     */
    private static final String OLD_MESSAGES = "com.google.protobuf.use_unsafe_pre22_gencode";

    private static final int PROPOSALS_MAX = 1 << 10;
    private static final int SENDERS = 2;

    /** Number of election timeouts after which a message counts as lost, and is sent again. */
    private static final long TIMEOUT_FACTOR = 4;

    /** Heartbeats of a leader in an election timeout, as the library has it. */
    public static final int HEARTBEATS = 10;

    private static final int ANSWERERS = 4;
    private static final long UNBOUNDED = -1;
    private static final Duration CLOSING_MAX = Duration.ofSeconds(2);

    private final LibraryNode node;
    private final RaftStorageFactory raftStorageFactory;
    private final RaftMemberSettings settings;

    /**
     * Components of a member besides its settings.
     *
     * @param machine applies committed entries, on one thread
     * @param replay applies again what this member had served before it stopped, whoever leads
     * @param storage storage of the log, not opened yet
     * @param disk folder of the votes
     */
    public record Dependencies(
            StateMachine machine,
            Runnable replay,
            LogStorage storage,
            Disk disk,
            RaftTransport transport,
            VoteStorage.Listener votes) {}

    private RaftMember(
            LibraryNode node, RaftStorageFactory raftStorageFactory, RaftMemberSettings settings) {
        this.node = node;
        this.raftStorageFactory = raftStorageFactory;
        this.settings = settings;
    }

    /**
     * Starts a member. Blocks while the log is opened.
     *
     * @throws IOException with one line that says what is wrong with the folder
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
            if (member.voters().size() > 1) { // a group of one has committed its whole log
                dependencies.replay().run();
            }
            dependencies.transport().serve(member.node, votes);
            // Elections begin only now: a leader would apply entries while they are replayed.
            member.expectLeader(settings.electionTimeout());
            return member;
        } catch (IOException e) {
            member.close();
            throw e;
        }
    }

    /**
     * Opens the library's node. Refusals of a folder by our own storage pass through the library
     * unchanged.
     *
     * <p>A group of one elects itself in here. If the machine stands still meanwhile, the library's
     * timers elect the node a second time or make it step down in the middle of that, which is an
     * illegal state and ends the start. So until it is done, {@link RaftRpcClient} holds the timer
     * of elections back, and that of votes repeats the election.
     */
    private void init(RaftRpcClient.MemberOptions options) throws IOException {

        options.getRaftOptions().setStepDownWhenVoteTimedout(false);
        try {
            if (!node.init(options)) {
                throw new IOException(
                        "the Raft library refuses the files beside "
                                + options.getRaftMetaUri()
                                + ", and alipay-jraft.log says why. "
                                + LogException.REMEDY);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            options.getRaftOptions().setStepDownWhenVoteTimedout(true);
        }
    }

    /**
     * Proposes an entry to the group. {@code done} receives the outcome; it is an error if this
     * member does not lead in that term.
     */
    public void propose(ByteBuffer entry, long term, Closure done) {
        try {
            node.apply(new Task(entry, done, term));
        } catch (IllegalStateException _) { // the node is stopping, and has told the closure
        }
    }

    /** Returns the ids of the voting members, as far as this member knows. Blocks. */
    public List<String> voters() {
        return node.progress().voters();
    }

    /** Returns members and indexes without waiting for a disk that hangs. */
    public LibraryNode.Progress lastProgress() {
        return node.lastProgress();
    }

    /** Returns the newest term that this member knows. */
    public long term() {
        return raftStorageFactory.votes().getTerm();
    }

    /**
     * Returns the index of the last entry that was handed over as committed; 0 while this member
     * stops. Blocks.
     */
    public long committed() {
        try {
            return node.getLastCommittedIndex();
        } catch (IllegalStateException _) { // thrown by the library when it is stopping
            return 0;
        }
    }

    /** Returns whether this member was elected, even if no entry of its term is committed yet. */
    public boolean isElected() {
        return node.isLeader(false);
    }

    /** Returns the member that this one has voted for in its term; empty if for none. */
    public Optional<String> votedFor() {
        PeerId vote = raftStorageFactory.votes().getVotedFor();
        return vote.isEmpty() ? Optional.empty() : Optional.of(vote.getIp());
    }

    /**
     * Makes this member's vote durable if it is not yet; returns false if there is no disk space
     * for it. Blocks.
     */
    public boolean flushVote() {
        try {
            raftStorageFactory.votes().flush();
            return true;
        } catch (IOException _) { // the owner of the votes has been notified
            return false;
        }
    }

    /**
     * Sets how long a leader may be silent from now on before this member asks for votes. The
     * random delay shrinks with that time. The interval of its own heartbeats does not grow, as
     * others may have a shorter timeout. Blocks.
     */
    public void expectLeader(Duration within) {
        Duration usual = settings.electionTimeout();
        long heartbeats = Math.max(HEARTBEATS, within.dividedBy(usual.dividedBy(HEARTBEATS)));
        long delayMillis = settings.electionDelayMax().toMillis();
        node.getRaftOptions()
                .setMaxElectionDelayMs(
                        Math.toIntExact(
                                Math.min(
                                        delayMillis,
                                        delayMillis * within.toMillis() / usual.toMillis())));
        node.getRaftOptions().setElectionHeartbeatFactor(Math.toIntExact(heartbeats));
        node.resetElectionTimeoutMs(Math.toIntExact(within.toMillis()));
    }

    /** Starts an election at once, unless this member leads. Blocks. */
    public void startElection() {
        String self = node.getNodeId().getPeerId().toString();
        TimeoutNowRequest request =
                TimeoutNowRequest.newBuilder()
                        .setGroupId(GROUP)
                        .setServerId(self)
                        .setPeerId(self)
                        .setTerm(term())
                        .build();
        var reply =
                new RaftReplyContext(
                        new NodeId(self), new CompletableFuture<>(), raftStorageFactory.votes());
        var _ = node.handleTimeoutNowRequest(request, new RpcRequestClosure(reply));
    }

    /**
     * Tells {@code done} when this member has been handed all entries committed before the call, or
     * that this cannot be found out; in some cases it is never called. The library's own time limit
     * is not used: the timer behind it wakes up a thousand times a second from its first use on.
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
        } catch (IllegalStateException _) { // thrown by the library when it is stopping
        }
    }

    /** Gives a node a vote once it has caught up; {@code done} receives the outcome. Blocks. */
    public void add(String id, Closure done) {
        change(done, () -> node.addPeer(peer(id), done));
    }

    /** Takes away a member's vote; {@code done} receives the outcome. Blocks. */
    public void remove(String id, Closure done) {
        change(done, () -> node.removePeer(peer(id), done));
    }

    /**
     * Gives the vote of a member to a node once that has caught up; {@code done} receives the
     * outcome. Blocks.
     */
    public void replace(String old, String id, Closure done) {
        Configuration next = new Configuration();
        voters().stream().filter(one -> !one.equals(old)).forEach(one -> next.addPeer(peer(one)));
        next.addPeer(peer(id));
        change(done, () -> node.changePeers(next, done));
    }

    /**
     * Starts a change of members. The library throws if the change is asked for twice, or during
     * another one.
     */
    private static void change(Closure done, Runnable change) {
        try {
            change.run();
        } catch (IllegalArgumentException | IllegalStateException e) {
            done.run(new Status(RaftError.EBUSY, String.valueOf(e.getMessage())));
        }
    }

    /**
     * Begins to transfer leadership to another member; returns false if there is none that could
     * lead.
     */
    public boolean transferLeadership() {
        return voters().size() > 1 && node.transferLeadershipTo(PeerId.ANY_PEER).isOk();
    }

    /** Starts to transfer leadership to a member; returns false if it cannot lead now. */
    public boolean transferLeadership(String id) {
        return voters().contains(id) && node.transferLeadershipTo(peer(id)).isOk();
    }

    public void snapshot(Closure done) {
        node.snapshot(done);
    }

    /**
     * Opens the newest snapshot.
     *
     * @throws IOException if there is none
     */
    public SnapshotFiles newestSnapshot() throws IOException {
        return SnapshotFiles.of(raftStorageFactory.newestSnapshot());
    }

    @Override
    public void close() {
        CountDownLatch down = new CountDownLatch(1);
        node.shutdown(_ -> down.countDown());
        try {
            var _ = down.await(CLOSING_MAX.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        NodeManager.getInstance().removeAddress(node.getNodeId().getPeerId().getEndpoint());
    }

    /** Prepares the Raft library. Order: before its first use. */
    public static void prepareLibrary() {
        System.setProperty(OLD_MESSAGES, "true");
    }

    /**
     * Returns the library's name of a member. The name is the node id; the port, which the library
     * wants too, means nothing.
     */
    public static PeerId peer(String id) {
        return new PeerId(id, 0);
    }

    /**
     * Creates the file of votes at the first start. It is older than all other files, so if it is
     * missing beside them it has been lost.
     */
    private static void prepare(RaftMemberSettings settings, Disk disk) throws IOException {
        if (disk.names().contains(VoteStorage.FILE)) {
            return;
        }
        if (FileUtils.hasFiles(settings.log()) || FileUtils.hasFiles(settings.snapshots())) {
            throw new IOException(
                    disk.folder().resolve(VoteStorage.FILE)
                            + " is missing beside a log: this node does not know how it voted, and"
                            + " could vote twice (remedy: restore the data folder from a backup, or"
                            + " start it empty)");
        }
        VoteStorage.create(disk);
    }

    /**
     * Checks that the log exists. It does before the first vote, so if it is missing after one it
     * has been lost.
     */
    private static void requireLog(RaftMemberSettings settings, VoteStorage votes)
            throws IOException {
        if (votes.getTerm() > 0 && !FileUtils.hasFiles(settings.log())) {
            throw new IOException(
                    "%s is missing or empty, but this node has voted in term %d. %s"
                            .formatted(settings.log(), votes.getTerm(), LogException.REMEDY));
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
        options.setSnapshotIntervalSecs(0); // taken on request only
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
        raft.setMaxElectionDelayMs(Math.toIntExact(settings.electionDelayMax().toMillis()));
        raft.setSync(true);
        raft.setSyncMeta(true);
        raft.setDisruptorBufferSize(PROPOSALS_MAX);
    }
}
