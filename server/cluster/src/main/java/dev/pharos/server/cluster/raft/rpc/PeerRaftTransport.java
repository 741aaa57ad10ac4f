package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.storage.FileService;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives JRaft's messages over the connections between nodes.
 *
 * <p>Append requests are handled in the order in which they arrive, normally on the receiving
 * thread. Votes have their own thread, so that nothing delays an election. Slow requests, such as
 * snapshot transfers, run as background tasks. A message is rejected if it does not come from the
 * member that it names as its sender.
 */
public final class PeerRaftTransport implements RaftTransport, PeerNetwork.MessageHandler {
    private static final int WAITING_MAX = 1 << 12;

    /**
     * The size of the largest append request that can be handled in a fraction of a millisecond.
     */
    private static final int BRIEF_BYTES = 128 << 10;

    private static final String SENDER = "server_id";

    private final NodeRuntime runtime;
    private final PeerNetwork network;
    private final DirectAppend appends;
    private final Executor votes;
    private final CommitNotifier notifier = new CommitNotifier(this::sendNotice);
    private final PreVoteTieBreak tieBreak;
    private final HeartbeatBarriers barriers;
    private final SnapshotTransfers transfers;
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile @Nullable Served served;
    private volatile long heardMillis;
    private volatile boolean hasHeardLeader;
    private volatile long sentMillis;
    private final AtomicLong leaderCommitted = new AtomicLong();

    private record Served(RaftServerService member, VoteStorage votes, RunoffElection runoff) {
        /**
         * Answers a pre-vote. A node that is just joining knows no members yet, so JRaft would
         * reject every candidate, and the group might never elect a leader. Such a node therefore
         * answers the pre-vote itself, and checks only the term.
         */
        Message answerPreVote(RequestVoteRequest vote) {
            Configuration members = ((NodeImpl) member).getCurrentConf();
            if (members != null && !members.isEmpty()) {
                return member.handlePreVoteRequest(vote);
            }
            long term = votes.getTerm();
            return RequestVoteResponse.newBuilder()
                    .setTerm(term)
                    .setGranted(vote.getTerm() >= term)
                    .build();
        }
    }

    /**
     * Creates the transport and starts to receive messages. Messages are answered with a failure
     * until {@link #serve} is called.
     */
    public PeerRaftTransport(NodeRuntime runtime, PeerNetwork network) {
        this.runtime = runtime;
        this.network = network;
        this.appends = new DirectAppend(runtime.loop("raft"));
        this.votes = runtime.loop("vote");
        this.tieBreak = new PreVoteTieBreak(runtime::steadyMillis);
        this.transfers = new SnapshotTransfers(runtime::steadyMillis);
        this.barriers = new HeartbeatBarriers(runtime);
        this.heardMillis = runtime.steadyMillis();
        this.sentMillis = heardMillis;
        network.handle(PeerNetwork.Topic.RAFT, this);
    }

    /**
     * Returns when this node last received a message from a leader. The time is from {@link
     * NodeRuntime#steadyMillis}.
     */
    public long heardMillis() {
        return heardMillis;
    }

    /**
     * Returns when this node last sent entries or a heartbeat as the leader. The time is from
     * {@link NodeRuntime#steadyMillis}.
     */
    public long sentMillis() {
        return sentMillis;
    }

    /** Returns the highest commit index that any leader, including this node, has announced. */
    public long leaderCommitted() {
        return leaderCommitted.get();
    }

    public HeartbeatBarriers barriers() {
        return barriers;
    }

    public SnapshotTransfers transfers() {
        return transfers;
    }

    /** Returns whether a leader has sent a message to this node since its start. */
    public boolean hasHeardLeader() {
        return hasHeardLeader;
    }

    private void noteLeaderMessage(long committedIndex) {
        heardMillis = runtime.steadyMillis();
        hasHeardLeader = true;
        noteCommitted(committedIndex);
    }

    private void noteCommitted(long index) {
        if (index > leaderCommitted.get()) {
            leaderCommitted.accumulateAndGet(index, Math::max);
        }
    }

    /**
     * Returns the highest index up to which a follower has confirmed that its log matches this
     * node's log.
     */
    public long matched(NodeId follower) {
        return notifier.matched(follower.value());
    }

    @Override
    public void serve(RaftServerService member, VoteStorage votes) {
        served =
                new Served(
                        member, votes, new RunoffElection(runtime, (NodeImpl) member, votes, this));
    }

    @Override
    public boolean reaches(String peer) {
        return network.reaches(new NodeId(peer));
    }

    /**
     * Notifies the followers that all entries up to {@code index} are committed. This node must be
     * the leader of {@code term}.
     */
    public void committed(long term, long index) {
        notifier.committed(term, index);
    }

    @Override
    public CompletionStage<Message> send(String peer, Message request, Duration timeout) {
        if (request instanceof RequestVoteRequest vote) {
            return vote.getPreVote()
                    ? askPreVote(peer, vote, timeout)
                    : askVote(peer, vote, timeout);
        }
        if (!(request instanceof AppendEntriesRequest append)) {
            CompletionStage<Message> answer = ask(peer, request, timeout);
            if (request instanceof InstallSnapshotRequest) {
                transfers.add(answer);
            }
            return answer;
        }
        long now = runtime.steadyMillis();
        sentMillis = now;
        noteCommitted(append.getCommittedIndex());
        notifier.sent(peer, append);
        NodeId follower = new NodeId(peer);
        return ask(peer, barriers.withBarrier(follower, append), timeout)
                .thenApply(
                        answer -> {
                            if (answer instanceof AppendEntriesResponse response) {
                                barriers.answered(follower, append, now, response);
                                if (response.getSuccess()) {
                                    notifier.stored(peer, append);
                                }
                            }
                            return answer;
                        });
    }

    private CompletionStage<Message> askVote(
            String peer, RequestVoteRequest vote, Duration timeout) {
        Optional<RunoffElection> runoff = Optional.ofNullable(served).map(Served::runoff);
        runoff.ifPresent(election -> election.sent(vote));
        return ask(peer, vote, timeout)
                .thenApply(
                        answer -> {
                            if (answer.equals(refusal(vote.getTerm()))) {
                                runoff.ifPresent(election -> election.refused(peer, vote));
                            }
                            return answer;
                        });
    }

    private CompletionStage<Message> askPreVote(
            String peer, RequestVoteRequest vote, Duration timeout) {
        if (!tieBreak.tryStand(vote)) {
            return CompletableFuture.completedStage(refusal(vote.getTerm() - 1));
        }
        return ask(peer, vote, timeout)
                .thenApply(
                        answer -> {
                            if (!isGranted(answer)) {
                                tieBreak.stopStanding();
                            }
                            return answer;
                        });
    }

    private Message answerPreVote(Served now, RequestVoteRequest vote) {
        // A leader refuses all pre-votes. JRaft would grant them after a stall of one follower.
        if (((NodeImpl) now.member).isLeader(false) || !tieBreak.tryYield(vote)) {
            return refusal(now.votes.getTerm());
        }
        Message answer = now.answerPreVote(vote);
        if (!isGranted(answer)) {
            tieBreak.stopYielding();
        }
        return answer;
    }

    private static Message refusal(long term) {
        return RequestVoteResponse.newBuilder().setTerm(term).setGranted(false).build();
    }

    private static boolean isGranted(Message answer) {
        return answer instanceof RequestVoteResponse response && response.getGranted();
    }

    private CompletionStage<Message> ask(String peer, Message request, Duration timeout) {
        return network.request(
                        new NodeId(peer),
                        PeerNetwork.Topic.RAFT,
                        RaftMessageCodec.encode(request),
                        timeout)
                .thenApply(PeerRaftTransport::decoded);
    }

    /**
     * Returns whether an append request can be handled quickly. It must be small, and must not have
     * a new term. A new term is written to disk, and JRaft holds its locks during that write.
     */
    private boolean isBrief(byte[] append) throws IOException {
        Served now = served;
        return append.length <= BRIEF_BYTES
                && now != null
                && now.votes.knows(RaftMessageCodec.term(append));
    }

    /**
     * Sends the commit index to a follower. The message is dropped if this member's term or vote is
     * not on disk yet, because Raft forbids sending messages before both are saved.
     */
    private void sendNotice(String peer, AppendEntriesRequest notice) {
        Served now = served;
        if (now != null && now.votes.knows(notice.getTerm())) {
            network.send(new NodeId(peer), PeerNetwork.Topic.RAFT, RaftMessageCodec.encode(notice));
        }
    }

    private static Message decoded(byte[] answer) {
        try {
            return RaftMessageCodec.decode(answer);
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    @Override
    public CompletionStage<byte[]> answer(NodeId from, byte[] message) {
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        try {
            Executor where = executor(message);
            if (waiting.incrementAndGet() > WAITING_MAX) {
                waiting.decrementAndGet();
                throw new IOException("too many Raft messages are waiting on this node");
            }
            where.execute(
                    () -> {
                        waiting.decrementAndGet();
                        handle(message, from, response);
                    });
        } catch (IOException e) {
            response.completeExceptionally(e);
        }
        return response;
    }

    private Executor executor(byte[] message) throws IOException {
        return switch (RaftMessageCodec.name(message)) {
            case "AppendEntriesRequest" -> appends.forOne(isBrief(message));
            case "RequestVoteRequest", "TimeoutNowRequest" -> votes;
            default -> runtime.tasks();
        };
    }

    private void handle(byte[] bytes, NodeId from, CompletableFuture<byte[]> response) {
        try {
            Served now = served;
            // Check that the member has started before decoding the message. JRaft's message
            // classes can be used only after RaftMember.prepareLibrary() has run.
            if (now == null) {
                throw new IOException("this node is not a member yet");
            }
            Message request = RaftMessageCodec.decode(bytes);
            requireSender(request, from);
            RaftReplyContext reply = new RaftReplyContext(from, response, now.votes);
            Optional.ofNullable(answer(now, request, reply)).ifPresent(reply::sendResponse);
        } catch (Throwable failure) { // Report any failure to the peer; no exception may escape.
            response.completeExceptionally(failure);
        }
    }

    private static void requireSender(Message request, NodeId from) throws IOException {
        if (request instanceof AppendEntriesRequest append
                && append.getServerId().equals(from.value() + ":0")) {
            return; // Most messages are append requests, so they avoid the reflection below.
        }
        FieldDescriptor field = request.getDescriptorForType().findFieldByName(SENDER);
        if (field == null) {
            // Requests for snapshot files do not name their sender. They are safe to accept,
            // because they must contain a snapshot id that only members know.
            return;
        }
        PeerId sender = PeerId.parsePeer((String) request.getField(field));
        if (sender == null || !sender.getIp().equals(from.value())) {
            throw new IOException(
                    "a message that names " + sender + " as its sender came from " + from);
        }
    }

    /** Handles a request. Returns the answer, or null if JRaft will answer later. */
    private @Nullable Message answer(Served served, Message request, RaftReplyContext reply)
            throws IOException {
        RaftServerService node = served.member;
        return switch (request) {
            case AppendEntriesRequest append -> {
                noteLeaderMessage(append.getCommittedIndex());
                var done = closure(reply, AppendEntriesResponse.getDefaultInstance());
                Message answer = node.handleAppendEntriesRequest(append, done);
                yield answer instanceof AppendEntriesResponse response
                        ? barriers.answer(append, response)
                        : answer;
            }
            case RequestVoteRequest vote when vote.getPreVote() -> answerPreVote(served, vote);
            case RequestVoteRequest vote -> {
                served.runoff.received(vote);
                yield node.handleRequestVoteRequest(vote);
            }
            case TimeoutNowRequest now ->
                    node.handleTimeoutNowRequest(
                            now, closure(reply, TimeoutNowResponse.getDefaultInstance()));
            case InstallSnapshotRequest install -> {
                noteLeaderMessage(install.getMeta().getLastIncludedIndex());
                var done = closure(reply, InstallSnapshotResponse.getDefaultInstance());
                yield node.handleInstallSnapshot(install, done);
            }
            case GetFileRequest file ->
                    FileService.getInstance()
                            .handleGetFile(
                                    file, closure(reply, GetFileResponse.getDefaultInstance()));
            case ReadIndexRequest read -> {
                node.handleReadIndexRequest(read, new ReadIndexReply(reply));
                yield null;
            }
            default ->
                    throw new IOException(
                            "this Raft message is not a request: "
                                    + request.getClass().getSimpleName());
        };
    }

    private static RpcRequestClosure closure(RaftReplyContext reply, Message kind) {
        return new RpcRequestClosure(reply, kind);
    }

    private static final class ReadIndexReply extends RpcResponseClosureAdapter<ReadIndexResponse> {
        private final RpcRequestClosure closure;

        ReadIndexReply(RaftReplyContext reply) {
            this.closure = closure(reply, ReadIndexResponse.getDefaultInstance());
        }

        @Override
        public void run(Status status) {
            if (getResponse() == null) {
                closure.run(status);
            } else {
                closure.sendResponse(getResponse());
            }
        }
    }
}
