package dev.pharos.server.cluster.replication;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.replication.ReplicaState;
import dev.pharos.core.replication.ReplicatedEntry;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.core.replication.WriteId;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.replication.ReplicationMessages.Kind;
import dev.pharos.server.cluster.replication.ReplicationMessages.Piece;
import dev.pharos.server.cluster.replication.ReplicationMessages.PieceRequest;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.PeerNetwork.Topic;
import dev.pharos.server.spi.naming.EphemeralReplica;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Transfers all ephemeral instances from one node to another, in pieces. The receiver requests one
 * piece after the other. The sender keeps a copy of the data for each receiver until the last piece
 * is sent.
 *
 * <p>A piece has about 1 MB, and a transfer has at most {@value #PIECES_MAX} pieces.
 */
final class StateTransfer {
    private static final int PIECE_BYTES = 1 << 20;
    private static final int KNOWN_MAX = 1 << 14;
    private static final int PIECES_MAX = 4_096;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final PeerNetwork network;
    private final EphemeralReplica replicatedState;
    private final Executor receiving;
    private final AtomicLong count = new AtomicLong();
    private final ConcurrentMap<NodeId, OutgoingState> outgoingStates = new ConcurrentHashMap<>();

    /**
     * A copy of this node's instances that is being sent to one node. Registrations that the
     * receiver has not seen are sent first.
     */
    private record OutgoingState(long number, ReplicaState state, List<WriteId> known) {
        private Piece piece(int from) {
            List<ReplicatedEntry> entries = new ArrayList<>();
            ByteWriter sized = new ByteWriter();
            int at = from;
            int fresh = state.entries().size();
            while (at < fresh && sized.size() < PIECE_BYTES) {
                ReplicatedEntry entry = state.entries().get(at++);
                ReplicationFields.entry(sized, entry);
                entries.add(entry);
            }
            List<WriteId> named = List.of();
            if (at >= fresh) {
                int end = Math.min(known.size(), at - fresh + KNOWN_MAX);
                named = known.subList(at - fresh, end);
                at = fresh + end;
            }
            boolean last = at == fresh + known.size();
            return new Piece(
                    number,
                    last ? Optional.empty() : Optional.of(at),
                    state.versions(),
                    entries,
                    named,
                    state.order());
        }
    }

    StateTransfer(PeerNetwork network, EphemeralReplica replicatedState, Executor receiving) {
        this.receiving = receiving;
        this.network = network;
        this.replicatedState = replicatedState;
    }

    /**
     * Returns a piece of this node's instances for another node. All pieces of a transfer come from
     * one copy of the data. Fails if this node has already discarded that copy.
     */
    CompletionStage<Piece> serve(NodeId from, PieceRequest pieceRequest) {
        if (pieceRequest.copy() == 0) {
            return replicatedState.stateFor(pieceRequest.seen()).thenApply(all -> begin(from, all));
        }
        OutgoingState outgoingState = outgoingStates.get(from);
        if (outgoingState == null
                || outgoingState.number() != pieceRequest.copy()
                || pieceRequest.from() < 0) {
            String reason =
                    "the transfer of ephemeral instances must start again: this node no longer has"
                            + " copy "
                            + pieceRequest.copy()
                            + ", which it was sending to node "
                            + from;
            return CompletableFuture.failedStage(new IllegalStateException(reason));
        }
        Piece piece = outgoingState.piece(pieceRequest.from());
        if (piece.next().isEmpty()) {
            outgoingStates.remove(from, outgoingState);
        }
        return CompletableFuture.completedStage(piece);
    }

    /**
     * Cancels the transfer to a node, and discards the data that was copied for it. Called when
     * that node becomes unreachable.
     */
    void drop(NodeId peer) {
        outgoingStates.remove(peer);
    }

    /**
     * Fetches all instances of another node and merges them into this node. Fails if they do not
     * arrive.
     */
    CompletionStage<Void> fetch(NodeId peer) {
        ReceivedState received = new ReceivedState(new ArrayList<>(), new LinkedHashSet<>());
        return replicatedState
                .digest()
                .thenCompose(own -> next(peer, new PieceRequest(own.versions(), 0, 0), received, 1))
                .thenCompose(theirs -> replicatedState.merge(peer, theirs));
    }

    private record ReceivedState(List<ReplicatedEntry> entries, Set<WriteId> known) {}

    private CompletionStage<ReplicaState> next(
            NodeId peer, PieceRequest request, ReceivedState received, int pieces) {
        if (pieces > PIECES_MAX) {
            String reason =
                    "the other node has sent its ephemeral instances in more than "
                            + PIECES_MAX
                            + " pieces";
            return CompletableFuture.failedStage(new IllegalStateException(reason));
        }
        byte[] message = Kind.STATE_PIECE.message(ReplicationMessages.PIECE_REQUEST, request);
        return network.request(peer, Topic.REPLICATION, message, TIMEOUT)
                .thenComposeAsync(answer -> receive(peer, answer, received, pieces), receiving);
    }

    private CompletionStage<ReplicaState> receive(
            NodeId peer, byte[] answer, ReceivedState all, int pieces) {
        Piece piece = ReplicationMessages.PIECE.decode(ByteBuffer.wrap(answer));
        all.entries().addAll(piece.entries());
        all.known().addAll(piece.known());
        if (piece.next().isEmpty()) {
            var state =
                    new ReplicaState(piece.versions(), all.entries(), all.known(), piece.order());
            return CompletableFuture.completedStage(state);
        }
        PieceRequest more = new PieceRequest(new VersionVector(), piece.copy(), piece.next().get());
        return next(peer, more, all, pieces + 1);
    }

    /** Starts a transfer to a node, and returns the first piece. */
    private Piece begin(NodeId to, ReplicaState state) {
        var copy = new OutgoingState(count.incrementAndGet(), state, List.copyOf(state.known()));
        Piece piece = copy.piece(0);
        if (piece.next().isPresent()) {
            outgoingStates.put(to, copy);
        }
        return piece;
    }
}
