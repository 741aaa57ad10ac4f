package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import dev.pharos.server.spi.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The client through which JRaft sends its messages. The host name in a JRaft {@code Endpoint} is
 * really the node id of the peer.
 *
 * <p>Raft requires a member to save its term to disk before it sends a message. This class enforces
 * that rule, because JRaft ignores a failure to save the term when a leader steps down.
 */
public final class RaftRpcClient implements RpcClient {
    private @Nullable MemberOptions options;
    private volatile @Nullable ReplicatorGroup replicators;

    /**
     * JRaft's options for one node, extended with the components that {@link RaftRpcClient} needs.
     */
    public static final class MemberOptions extends NodeOptions {
        private final VoteStorage votes;
        private final RaftTransport transport;
        private final SnapshotWatchdog watchdog;
        private volatile @Nullable SilenceLimits limits;

        public MemberOptions(
                VoteStorage votes, RaftTransport transport, SnapshotWatchdog watchdog) {
            this.votes = votes;
            this.transport = transport;
            this.watchdog = watchdog;
        }

        /**
         * Replaces JRaft's fixed limits. JRaft's own election timeout is then only the interval of
         * its checks. With one value for both purposes, JRaft needs up to two timeouts to notice a
         * silent leader.
         */
        public void setLimits(SilenceLimits next) {
            limits = next;
        }

        @Override
        public int getElectionTimeoutMs() {
            SilenceLimits now = limits;
            return now == null
                    ? super.getElectionTimeoutMs()
                    : millis(now.ofLeader(votes.getTerm()));
        }

        @Override
        public int getLeaderLeaseTimeoutMs() {
            SilenceLimits now = limits;
            return now == null ? Integer.MAX_VALUE : millis(now.ofMajority());
        }

        private static int millis(Duration time) {
            return Math.clamp(time.toMillis(), 1, Integer.MAX_VALUE);
        }
    }

    /**
     * Stores the options, and prevents elections during startup by setting the election timeout to
     * its maximum. {@code RaftMember} sets the real limits after the start.
     *
     * <p>Heartbeats are not affected, because JRaft creates its timers before it calls this method.
     * JRaft uses the new value only when it decides whether to start an election.
     */
    @Override
    public boolean init(RpcOptions given) {
        MemberOptions member = (MemberOptions) given;
        member.setElectionTimeoutMs(Integer.MAX_VALUE);
        options = member;
        return true;
    }

    @Override
    public void shutdown() {}

    @Override
    public boolean checkConnection(Endpoint endpoint) {
        return options().transport.reaches(endpoint.getIp());
    }

    @Override
    public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
        return checkConnection(endpoint);
    }

    @Override
    public void closeConnection(Endpoint endpoint) {}

    @Override
    public void registerConnectEventListener(ReplicatorGroup replicatorGroup) {
        replicators = replicatorGroup;
    }

    /**
     * Answers the ping that JRaft sends before it connects to a peer, which is JRaft's only
     * synchronous call. The answer is based on the current connection status. No network call is
     * made, because JRaft holds its locks while it waits for the answer.
     */
    @Override
    public Object invokeSync(
            Endpoint endpoint, Object request, @Nullable InvokeContext context, long timeoutMillis)
            throws RemotingException {
        if (!(request instanceof PingRequest)) {
            throw new UnsupportedOperationException("only a ping may be sent synchronously");
        }
        if (!checkConnection(endpoint)) {
            throw new RemotingException(endpoint.getIp() + " is unreachable");
        }
        return ErrorResponse.newBuilder().setErrorCode(0).build();
    }

    @Override
    public void invokeAsync(
            Endpoint endpoint,
            Object request,
            @Nullable InvokeContext context,
            InvokeCallback callback,
            long timeoutMillis)
            throws RemotingException {
        try {
            options().votes.flush();
            // JRaft's short timeouts would discard the answers of a member that has only stalled.
            Duration timeout =
                    Duration.ofMillis(Math.max(timeoutMillis, Deadline.CLIENT.time().toMillis()));
            CompletionStage<Message> sent =
                    options().transport.send(endpoint.getIp(), (Message) request, timeout);
            if (request instanceof InstallSnapshotRequest transfer) {
                options().watchdog.watch(Objects.requireNonNull(replicators), transfer, sent);
            }
            var _ = sent.whenComplete((answer, failure) -> complete(callback, answer, failure));
        } catch (IOException e) {
            throw new RemotingException(e);
        }
    }

    private static void complete(
            InvokeCallback callback, @Nullable Message answer, @Nullable Throwable failure) {
        Executor executor = callback.executor();
        if (executor == null) {
            callback.complete(answer, failure);
        } else {
            executor.execute(() -> callback.complete(answer, failure));
        }
    }

    private MemberOptions options() {
        return Objects.requireNonNull(options, "the Raft client has not been initialized");
    }
}
