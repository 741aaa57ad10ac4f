package dev.pharos.server.cluster.transport;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.PeerLink;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Connection that another node has made. It may send messages once it has proved that it belongs
 * here.
 *
 * <p>Thread: the connection's event loop; answers come from any.
 */
final class InboundConnection extends SimpleChannelInboundHandler<PeerFrame> {
    private static final int ANSWERING_MAX = 1 << 12;

    /**
     * Silence after which the connection is closed, in multiples of the setting. The other end
     * sends pings, so it is gone if not even those arrive.
     */
    private static final int TIMEOUT_FACTOR = 2;

    private final PeerContext peerContext;
    private final Admission admission;
    private final Channel channel;
    private final String nonce;
    private final AtomicInteger answering = new AtomicInteger();
    private @Nullable Exchanged exchanged;
    private @Nullable NodeId from;
    private long connectedNanos;
    private long heardNanos;

    /** Decides which connections are accepted, and which handler gets their messages. */
    interface Admission {
        Handshake self();

        /** Returns the reason why a node with this handshake is refused; empty if it is not. */
        Optional<String> refusal(Handshake handshake, InetSocketAddress remote);

        /**
         * Registers a node that has authenticated itself. Returns the reason why it is refused all
         * the same; empty if it is not.
         */
        Optional<String> register(Handshake handshake, InboundConnection connection);

        void unregister(Handshake handshake, InboundConnection connection);

        Optional<PeerLink.MessageHandler> answering(int topic);
    }

    private record Exchanged(ClusterSecret.Transcript transcript, Handshake handshake) {}

    InboundConnection(PeerContext peerContext, Admission admission, Channel channel) {
        this.peerContext = peerContext;
        this.admission = admission;
        this.channel = channel;
        this.nonce = peerContext.secret().nonce();
    }

    Channel channel() {
        return channel;
    }

    /** Closes the connection. Thread: any. */
    void close() {
        var _ = channel.close();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        connectedNanos = peerContext.runtime().nanos();
        heardNanos = connectedNanos;
        check();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, PeerFrame frame) {
        heardNanos = peerContext.runtime().nanos();
        switch (frame.kind) {
            case HELLO -> handleHello(frame.fields());
            case PROOF -> handleProof(context, frame.fields());
            case PING -> handlePing();
            case MESSAGE, REQUEST -> handleMessage(frame);
            case WELCOME, ACCEPT, REFUSE, PONG, ANSWER, FAILURE ->
                    refuse(frame.kind + " was sent out of turn");
        }
    }

    /** Answers a ping; refuses it from a node that has not authenticated itself. */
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
                    "this node speaks version "
                            + PeerFrame.VERSION
                            + " between nodes, not "
                            + version);
            return;
        }
        String theirs = in.text();
        Handshake handshake = Handshake.read(in);
        Optional<String> refusal =
                admission.refusal(handshake, (InetSocketAddress) channel.remoteAddress());
        if (refusal.isPresent()) {
            refuse(refusal.get());
            return;
        }
        Handshake self = admission.self();
        ClusterSecret.Transcript transcript =
                new ClusterSecret.Transcript(theirs, handshake, nonce, self);
        exchanged = new Exchanged(transcript, handshake);
        send(
                PeerFrame.of(
                        PeerFrame.Kind.WELCOME,
                        out -> {
                            out.int32(PeerFrame.VERSION);
                            out.text(nonce);
                            self.write(out);
                            out.text(
                                    peerContext.secret().proof(PeerFrame.Kind.WELCOME, transcript));
                        }));
    }

    private void handleProof(ChannelHandlerContext context, ByteReader in) {
        Exchanged before = exchanged;
        if (before == null || from != null) {
            refuse("PROOF was sent out of turn");
            return;
        }
        if (!peerContext.secret().accepts(in.text(), PeerFrame.Kind.PROOF, before.transcript())) {
            refuse("the secret is not that of this cluster (key pharos.cluster.secret)");
            return;
        }
        Optional<String> refusal = admission.register(before.handshake(), this);
        if (refusal.isPresent()) {
            refuse(refusal.get());
            return;
        }
        from = before.handshake().id();
        context.pipeline().get(PeerFrameCodec.class).setAuthenticated();
        send(PeerFrame.of(PeerFrame.Kind.ACCEPT));
    }

    private void handleMessage(PeerFrame frame) {
        NodeId node = from;
        if (node == null) {
            refuse(frame.kind + " was sent out of turn");
            return;
        }
        Optional<PeerLink.MessageHandler> handler = admission.answering(frame.topic);
        if (handler.isEmpty()) {
            fail(frame, "this node does not answer that yet");
        } else if (answering.incrementAndGet() > ANSWERING_MAX) {
            answering.decrementAndGet();
            fail(frame, "this node answers " + ANSWERING_MAX + " calls already");
        } else {
            answer(frame, handler.get().answer(node, frame.body));
        }
    }

    private void answer(PeerFrame frame, CompletionStage<byte[]> answer) {
        var _ =
                answer.whenComplete(
                        (body, failure) -> {
                            answering.decrementAndGet();
                            if (failure != null) {
                                fail(
                                        frame,
                                        String.valueOf(StageFailures.cause(failure).getMessage()));
                            } else if (frame.kind == PeerFrame.Kind.REQUEST) {
                                send(frame.answered(PeerFrame.Kind.ANSWER, body));
                            }
                        });
    }

    private void fail(PeerFrame frame, String reason) {
        if (frame.kind == PeerFrame.Kind.REQUEST) {
            ByteWriter out = new ByteWriter();
            out.text(reason);
            send(frame.answered(PeerFrame.Kind.FAILURE, out.toBytes()));
        }
    }

    private void refuse(String reason) {
        PeerFrame refusal =
                PeerFrame.of(
                        PeerFrame.Kind.REFUSE,
                        out -> {
                            out.text(reason);
                            out.optional(Optional.of(admission.self()), (o, self) -> self.write(o));
                        });
        channel.writeAndFlush(refusal).addListener(ChannelFutureListener.CLOSE);
    }

    private void check() {
        if (!channel.isActive()) {
            return;
        }
        long now = peerContext.runtime().nanos();
        long quietNanos = now - heardNanos;
        Duration silence = peerContext.settings().timeout();
        if (from == null && now - connectedNanos >= silence.toNanos()) {
            refuse("no authentication within " + silence.toMillis() + " ms");
        } else if (quietNanos > silence.multipliedBy(TIMEOUT_FACTOR).toNanos()) {
            var _ = channel.close();
        } else {
            peerContext.runtime().after(silence, channel.eventLoop(), this::check);
        }
    }

    /**
     * Sends a frame even if the send buffer is full: the number of answers is limited by that of
     * the calls.
     */
    private void send(PeerFrame frame) {
        var _ = channel.writeAndFlush(frame, channel.voidPromise());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (exchanged != null && from != null) {
            admission.unregister(exchanged.handshake(), this);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        refuse(PeerConnector.describe(cause).text());
    }
}
