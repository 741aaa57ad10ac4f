package dev.pharos.server.cluster.transport;

import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.transport.ClusterSecret.Transcript;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.PeerNetwork;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection that another node has opened to this node. The other node may send messages after it
 * has authenticated.
 *
 * <p>Runs on the connection's event loop. Answers may be sent from any thread.
 */
final class InboundConnection extends SimpleChannelInboundHandler<PeerFrame> {
    private static final Logger LOG = LoggerFactory.getLogger(InboundConnection.class);

    /**
     * The most messages of one topic that may wait for an answer. Each topic has its own count, so
     * that a backlog of replicated instances does not block Raft's heartbeats.
     */
    private static final int ANSWERING_MAX = 1 << 12;

    /**
     * A body up to this size is never dropped, so that an overloaded node still receives votes and
     * pings. {@link #ANSWERING_MAX} limits the memory for such bodies.
     */
    private static final int SMALL_BYTES = 4 << 10;

    /** The memory that an unsent frame takes without its body. */
    private static final int FRAME_BYTES = 512;

    /**
     * The connection is closed if nothing arrives for twice the configured timeout. The other node
     * sends regular pings, so a long silence means that it is gone.
     */
    private static final int TIMEOUT_FACTOR = 2;

    private static final int PINGS_MISSED = 3;

    /** Each connection logs at most one dropped message in this time. */
    private static final Duration DROP_LOG_INTERVAL = Duration.ofSeconds(10);

    private final PeerContext peerContext;
    private final PeerListener listener;
    private final Channel channel;
    private final String nonce;
    private final Map<Integer, AtomicInteger> answeringByTopic = new HashMap<>();
    private final BufferBudget.Holding caller;

    /** Counts the frame that is arriving. */
    private BufferBudget.Holding arriving;

    private @Nullable Transcript exchanged;
    private @Nullable NodeId from;
    private long connectedNanos;
    private volatile long heardNanos;
    private long nextDropLogNanos;

    InboundConnection(PeerContext peerContext, PeerListener listener, Channel channel) {
        this.caller = listener.messages.holding();
        this.arriving = caller.sibling();
        this.peerContext = peerContext;
        this.listener = listener;
        this.channel = channel;
        this.nonce = peerContext.secret().nonce();
    }

    Channel channel() {
        return channel;
    }

    /** Returns whether the other node has missed several pings. Thread-safe. */
    boolean hasFallenSilent() {
        return peerContext.runtime().awakeNanos() - heardNanos
                > peerContext.settings().pingInterval().multipliedBy(PINGS_MISSED).toNanos();
    }

    /** Counts the body that is arriving. Returns false if the node has no memory for it. */
    boolean holdArriving(int bytes) {
        return arriving.resize(bytes <= SMALL_BYTES ? 0 : bytes);
    }

    /** Closes the connection. Thread-safe. */
    void close() {
        var _ = channel.close();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        connectedNanos = peerContext.runtime().awakeNanos();
        heardNanos = connectedNanos;
        nextDropLogNanos = connectedNanos;
        check();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, PeerFrame frame) {
        heardNanos = peerContext.runtime().awakeNanos();
        switch (frame.kind()) {
            case HELLO -> handleHello(frame.fields());
            case PROOF -> handleProof(context, frame.fields());
            case PING -> handlePing();
            case MESSAGE, REQUEST -> handleMessage(frame);
            case WELCOME, ACCEPT, REFUSE, PONG, ANSWER, FAILURE ->
                    refuse(frame.kind() + " was sent out of order in the protocol between nodes");
        }
        arriving.resize(0);
    }

    /**
     * Answers a ping. If the other node has not authenticated, the connection is refused instead.
     */
    private void handlePing() {
        if (from == null) {
            refuse("PING was sent out of turn");
        } else {
            send(PeerFrame.of(PeerFrame.Kind.PONG));
        }
    }

    private void handleHello(ByteReader in) {
        if (exchanged != null) {
            refuse("HELLO was sent out of turn");
            return;
        }
        int version = in.int32();
        if (version != PeerFrame.VERSION) {
            refuse(
                    new Phrase(
                                    "this node speaks version {theirs} of the protocol between"
                                            + " nodes, not version {ours}")
                            .with("theirs", PeerFrame.VERSION)
                            .with("ours", version));
            return;
        }
        String theirs = in.text();
        Handshake handshake = Handshake.FORMAT.read(in);
        Optional<Phrase> refusal =
                listener.refusal(handshake)
                        .or(
                                () ->
                                        peerContext.secret().isSet()
                                                ? Optional.empty()
                                                : refusalOfAddress(handshake));
        if (refusal.isPresent()) {
            refuse(refusal.get());
            return;
        }
        Handshake self = peerContext.self().get();
        Transcript transcript = new Transcript(theirs, handshake, nonce, self);
        exchanged = transcript;
        send(PeerFrame.of(PeerFrame.Kind.WELCOME, out -> writeWelcome(out, transcript)));
    }

    private void writeWelcome(ByteWriter out, Transcript transcript) {
        out.int32(PeerFrame.VERSION);
        out.text(nonce);
        Handshake.FORMAT.write(out, transcript.answerer());
        peerContext.secret().welcomeProofs(transcript).forEach(out::text);
    }

    private Optional<Phrase> refusalOfAddress(Handshake handshake) {
        return listener.refusalOfAddress(
                handshake, ((InetSocketAddress) channel.remoteAddress()).getAddress());
    }

    private void handleProof(ChannelHandlerContext context, ByteReader in) {
        Transcript before = exchanged;
        if (before == null || from != null) {
            refuse("the handshake message PROOF was sent out of order");
            return;
        }
        String proof = in.text();
        if (!peerContext.secret().accepts(proof, before)) {
            refuse(
                    new Phrase(
                            "the secret is not that of this cluster; set the same"
                                    + " pharos.cluster.secret on all nodes"));
            return;
        }
        Optional<Phrase> unlisted =
                proof.isEmpty() ? refusalOfAddress(before.dialler()) : Optional.empty();
        Optional<Phrase> refusal = unlisted.or(() -> listener.register(before.dialler(), this));
        if (refusal.isPresent()) {
            refuse(refusal.get());
            return;
        }
        from = before.dialler().id();
        context.pipeline().get(PeerFrameCodec.class).setAuthenticated();
        send(PeerFrame.of(PeerFrame.Kind.ACCEPT));
    }

    private void handleMessage(PeerFrame frame) {
        NodeId node = from;
        if (node == null) {
            refuse(frame.kind() + " was sent out of order in the protocol between nodes");
            return;
        }
        Optional<PeerNetwork.MessageHandler> handler = listener.answering(frame.topic());
        if (frame.isDropped()) {
            drop(frame, caller.budget().overload().message());
        } else if (handler.isEmpty()) {
            fail(frame, "the receiving node does not handle this kind of request yet");
        } else if (answering(frame).get() >= ANSWERING_MAX) {
            drop(
                    frame,
                    "the receiving node is overloaded: it is already answering "
                            + ANSWERING_MAX
                            + " requests");
        } else {
            answer(frame, handler.get().answer(node, frame.body()));
        }
    }

    private AtomicInteger answering(PeerFrame frame) {
        return answeringByTopic.computeIfAbsent(frame.topic(), _ -> new AtomicInteger());
    }

    private void answer(PeerFrame frame, CompletionStage<byte[]> answer) {
        AtomicInteger answering = answering(frame);
        answering.incrementAndGet();
        BufferBudget.Holding request = arriving;
        arriving = caller.sibling();
        var _ =
                answer.whenComplete(
                        (body, failure) -> {
                            request.close();
                            answering.decrementAndGet();
                            if (failure != null) {
                                fail(
                                        frame,
                                        String.valueOf(StageFailures.cause(failure).getMessage()));
                            } else if (frame.kind() == PeerFrame.Kind.REQUEST) {
                                send(frame.answered(PeerFrame.Kind.ANSWER, body));
                            }
                        });
    }

    /** Refuses a message because this node is overloaded, and logs it. */
    private void drop(PeerFrame frame, String reason) {
        if (heardNanos - nextDropLogNanos >= 0) {
            nextDropLogNanos = heardNanos + DROP_LOG_INTERVAL.toNanos();
            LOG.warn("dropped a message from the node {}: {}", from, reason);
        }
        fail(frame, reason);
    }

    private void fail(PeerFrame frame, String reason) {
        if (frame.kind() == PeerFrame.Kind.REQUEST) {
            byte[] body = ByteWriter.encode(out -> out.text(reason));
            send(frame.answered(PeerFrame.Kind.FAILURE, body));
        }
    }

    /** Refuses a node that breaks the protocol. Such rare reasons have no translation. */
    private void refuse(String reason) {
        refuse(ForeignText.of(reason));
    }

    private void refuse(Phrase reason) {
        channel.writeAndFlush(refusal(reason, false)).addListener(ChannelFutureListener.CLOSE);
    }

    /**
     * Tells the other node that this node is shutting down. The other node then closes the
     * connection. A close by this node could reset the connection, and lose the message.
     * Thread-safe.
     */
    void sayGoodbye() {
        var _ = channel.writeAndFlush(refusal(PeerProblem.SHUT_DOWN.translated(), true));
    }

    private PeerFrame refusal(Phrase reason, boolean isGoodbye) {
        return PeerFrame.of(
                PeerFrame.Kind.REFUSE,
                out -> {
                    out.text(reason.english());
                    out.optional(Optional.of(peerContext.self().get()), Handshake.FORMAT::write);
                    out.text(reason.encodeFlat());
                    out.flag(isGoodbye);
                });
    }

    private void check() {
        if (!channel.isActive()) {
            return;
        }
        long now = peerContext.runtime().awakeNanos();
        long quietNanos = now - heardNanos;
        Duration silence = peerContext.settings().timeout();
        if (from == null && now - connectedNanos >= silence.toNanos()) {
            refuse("the connecting node did not authenticate within " + silence.toMillis() + " ms");
        } else if (quietNanos > silence.multipliedBy(TIMEOUT_FACTOR).toNanos()) {
            var _ = channel.close();
        } else {
            var _ =
                    BusyTime.atNextMultiple(
                            channel, peerContext.settings().checkNanos(), this::check);
        }
    }

    /**
     * Sends a frame even if the send buffer is full, and counts the frame until it is written.
     * Closes the connection if the node has no memory for the frame.
     */
    private void send(PeerFrame frame) {
        if (!channel.isActive()) {
            return;
        }
        if (frame.body().length <= SMALL_BYTES && channel.isWritable()) {
            var _ = channel.writeAndFlush(frame, channel.voidPromise());
            return;
        }
        BufferBudget.Holding unsent = caller.sibling();
        if (unsent.resize(FRAME_BYTES + frame.body().length)) {
            channel.writeAndFlush(frame).addListener(_ -> unsent.close());
        } else {
            LOG.warn(
                    "closed the connection from {}: {}",
                    channel.remoteAddress(),
                    caller.budget().overload().message());
            close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        arriving.close();
        if (exchanged != null && from != null) {
            listener.unregister(exchanged.dialler(), this);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        refuse(PeerConnector.describe(cause).text());
    }
}
