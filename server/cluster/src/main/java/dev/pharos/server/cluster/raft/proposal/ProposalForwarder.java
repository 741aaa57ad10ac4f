package dev.pharos.server.cluster.raft.proposal;

import dev.pharos.server.cluster.codec.CommandBatchCodec;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.raft.member.LeaderTerm;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Forwards entries to the leader on another node. On the leader, it proposes the entries that other
 * nodes have forwarded.
 *
 * <p>A message consists of a one-byte version, the term for which the entry is sent, and the entry.
 * The answer is a {@link ProposalResult}. The leader need not limit the number of forwarded
 * entries, because each node sends only a few entries at a time.
 */
public final class ProposalForwarder {
    private static final int VERSION = 1;
    private static final int HEAD_BYTES = 1 + Long.BYTES;

    private final PeerNetwork network;
    private final Executor loop;
    private final Subjects subjects;

    /**
     * Appends an entry that another node has forwarded, if this node is the leader of the given
     * term.
     */
    public interface Proposer {
        void proposeForwarded(ByteBuffer entry, long term, Consumer<ProposalResult> done);
    }

    public ProposalForwarder(NodeRuntime runtime, PeerNetwork network, Subjects subjects) {
        this.subjects = subjects;
        this.network = network;
        this.loop = runtime.loop("forward");
    }

    /**
     * Starts to accept entries from other nodes. {@code log} appends them while this node is the
     * leader.
     */
    public void serve(Proposer log) {
        network.handle(PeerNetwork.Topic.FORWARD, (_, message) -> answer(log, message));
    }

    public void send(
            ByteBuffer entry, LeaderTerm leader, Duration timeout, Consumer<ProposalResult> done) {
        byte[] message =
                ByteBuffer.allocate(HEAD_BYTES + entry.remaining())
                        .put((byte) VERSION)
                        .putLong(leader.term())
                        .put(entry)
                        .array();
        var _ =
                network.request(leader.id(), PeerNetwork.Topic.FORWARD, message, timeout)
                        .handle((answer, failure) -> result(answer, failure))
                        .thenAccept(done);
    }

    private static ProposalResult result(byte[] answer, Throwable failure) {
        if (failure == null) {
            return ProposalResult.decode(answer);
        }
        Throwable cause = StageFailures.cause(failure);
        // The handler of this topic never fails, so a failure means that the leader has not read
        // the entry.
        return new ProposalResult(
                switch (cause) {
                    case PeerNetwork.UnreachableException _ -> ProposalResult.Kind.NOT_LEADER;
                    case PeerNetwork.FailureException _ -> ProposalResult.Kind.REFUSED;
                    default -> ProposalResult.Kind.UNKNOWN;
                },
                String.valueOf(cause.getMessage()));
    }

    private CompletionStage<byte[]> answer(Proposer log, byte[] message) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        loop.execute(() -> propose(log, message, result -> answer.complete(result.encode())));
        return answer;
    }

    /**
     * Proposes an entry from another node. The entry is decoded first as a check, because an
     * unreadable entry in the log would stop every node.
     */
    private void propose(Proposer log, byte[] message, Consumer<ProposalResult> done) {
        ByteBuffer bytes = ByteBuffer.wrap(message);
        if (bytes.remaining() < HEAD_BYTES || bytes.get() != VERSION) {
            done.accept(
                    refused(
                            "the leader does not know the format version of the forwarded log"
                                    + " entry"));
            return;
        }
        long term = bytes.getLong();
        try {
            var _ = CommandBatchCodec.batch(bytes, null, subjects);
        } catch (RuntimeException e) { // Bad data from a peer can cause any kind of exception.
            done.accept(
                    refused("the leader cannot read the forwarded log entry: " + e.getMessage()));
            return;
        }
        log.proposeForwarded(bytes.slice(), term, done);
    }

    private static ProposalResult refused(String reason) {
        return new ProposalResult(ProposalResult.Kind.REFUSED, reason);
    }
}
