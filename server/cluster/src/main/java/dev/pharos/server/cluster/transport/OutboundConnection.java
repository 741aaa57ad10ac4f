package dev.pharos.server.cluster.transport;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.transport.PeerProblem.Kind;
import dev.pharos.server.spi.cluster.PeerNetwork;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A connection that this node has opened to another node. It sends this node's handshake, proves
 * that it knows the secret, and then sends messages.
 *
 * <p>Runs on the connection's event loop. {@link #send(PeerNetwork.Topic, byte[])} and {@link
 * #request} may be called from any thread.
 */
final class OutboundConnection extends SimpleChannelInboundHandler<PeerFrame> {
    private final PeerContext peerContext;
    private final Handshake self;
    private final PeerConnector connector;
    private final Channel channel;
    private final PendingCalls pending;
    private final String nonce;
    private final long checkNanos;
    private @Nullable Handshake other;
    private long heardNanos;
    private long pingedNanos;
    private boolean awaitsPong;
    private PeerProblem problem = PeerProblem.CLOSED;

    OutboundConnection(PeerContext peerContext, PeerConnector connector, Channel channel) {
        this.peerContext = peerContext;
        this.self = peerContext.self().get();
        this.connector = connector;
        this.channel = channel;
        this.pending = new PendingCalls(peerContext.runtime());
        this.nonce = peerContext.secret().nonce();
        this.checkNanos = peerContext.settings().checkNanos();
    }

    void send(PeerNetwork.Topic topic, byte[] message) {
        if (channel.isWritable()) {
            send(new PeerFrame(PeerFrame.Kind.MESSAGE, topic.number(), 0, message));
        }
    }

    CompletionStage<byte[]> request(PeerNetwork.Topic topic, byte[] message, Duration timeout) {
        if (!channel.isWritable()) {
            return PeerConnections.unreachable(
                    "the send buffer of the connection to that node is full");
        }
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        try {
            long call = pending.begin(reply, timeout);
            send(new PeerFrame(PeerFrame.Kind.REQUEST, topic.number(), call, message));
        } catch (PeerNetwork.UnreachableException e) {
            return CompletableFuture.failedStage(e);
        }
        return reply;
    }

    /** Closes the connection, and records the reason. Thread-safe. */
    void close(Phrase reason) {
        channel.eventLoop().execute(() -> end(PeerProblem.failed(reason)));
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        heardNanos = peerContext.runtime().awakeNanos();
        pingedNanos = peerContext.runtime().nanos();
        send(
                PeerFrame.of(
                        PeerFrame.Kind.HELLO,
                        out -> {
                            out.int32(PeerFrame.VERSION);
                            out.text(nonce);
                            Handshake.FORMAT.write(out, self);
                        }));
        check();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, PeerFrame frame) {
        heardNanos = peerContext.runtime().awakeNanos();
        switch (frame.kind()) {
            case WELCOME -> handleWelcome(frame.fields());
            case ACCEPT -> handleAccept(context);
            case REFUSE -> handleRefusal(frame.fields());
            case ANSWER, FAILURE -> pending.answer(frame);
            case PONG -> handlePong(frame.call());
            case HELLO, PROOF, PING, MESSAGE, REQUEST ->
                    end(
                            PeerProblem.failed(
                                    new Phrase(
                                                    "the other node sent the message {kind} out of"
                                                            + " order")
                                            .with("kind", frame.kind())));
        }
    }

    private void handleWelcome(ByteReader in) {
        int version = in.int32();
        if (version != PeerFrame.VERSION) {
            end(
                    new PeerProblem(
                            Kind.OTHER_VERSION,
                            new Phrase(
                                            "it speaks version {theirs} of the protocol between"
                                                    + " nodes, but this node speaks version {ours}")
                                    .with("theirs", version)
                                    .with("ours", PeerFrame.VERSION)));
            return;
        }
        String theirs = in.text();
        Handshake handshake = Handshake.FORMAT.read(in);
        String first = in.text();
        List<String> proofs = in.hasMore() ? List.of(first, in.text()) : List.of(first);
        connector.updateHandshake(handshake);
        ClusterSecret.Transcript transcript =
                new ClusterSecret.Transcript(nonce, self, theirs, handshake);
        Optional<String> mine = peerContext.secret().answer(proofs, transcript);
        Optional<Phrase> tooOld = peerContext.refusalOfRelease(handshake);
        if (self.isSameRun(handshake)) {
            end(PeerProblem.ITSELF);
        } else if (tooOld.isPresent()) {
            end(new PeerProblem(Kind.OTHER_VERSION, tooOld.get()));
        } else if (mine.isEmpty()) {
            end(new PeerProblem(Kind.WRONG_SECRET, secretProblem(!first.isEmpty())));
        } else {
            other = handshake;

            send(PeerFrame.of(PeerFrame.Kind.PROOF, out -> out.text(mine.get())));
        }
    }

    private Phrase secretProblem(boolean isProved) {
        return isProved && !peerContext.secret().isSet()
                ? new Phrase(
                        "it asks for the secret of its cluster, which this node does not have. Run"
                                + " pharos"
                                + " cluster token on that node, and add the printed secret to this"
                                + " node's"
                                + " settings")
                : new Phrase(
                        "it does not know the secret of this node's cluster (key"
                                + " pharos.cluster.secret)");
    }

    private void handleAccept(ChannelHandlerContext context) {
        if (other == null) {
            end(
                    PeerProblem.failed(
                            new Phrase(
                                    "the other node sent the handshake message ACCEPT out of"
                                            + " order")));
            return;
        }
        context.pipeline().get(PeerFrameCodec.class).setAuthenticated();
        connector.open(this, other.id());
    }

    private void handleRefusal(ByteReader in) {
        String reason = in.text();
        in.optional(Handshake.FORMAT::read).ifPresent(connector::updateHandshake);
        // A refusal can come from any release, because the release is known only after the
        // handshake. So the remaining fields are optional.
        Phrase translated = in.hasMore() ? Phrase.decodeFlat(in.text()) : Phrase.EMPTY;
        boolean isGoodbye = in.hasMore() && in.flag();
        end(isGoodbye ? PeerProblem.SHUT_DOWN : PeerProblem.ofRefusal(reason, translated));
    }

    /** Sends pings, and closes the connection when the other node has been silent for too long. */
    private void check() {
        if (!channel.isActive()) {
            return;
        }
        pending.expire();
        long quietNanos = peerContext.runtime().awakeNanos() - heardNanos;
        if (quietNanos > peerContext.settings().timeout().toNanos()) {
            long millis = peerContext.settings().timeout().toMillis();
            end(new PeerProblem(Kind.SILENT, "it has been silent for more than " + millis + " ms"));
            return;
        }
        // A check may run early, so a ping is due after three quarters of the interval.
        long now = peerContext.runtime().nanos();
        if (other != null
                && !awaitsPong
                && now - pingedNanos >= peerContext.settings().pingInterval().toNanos() * 3 / 4) {
            awaitsPong = true;
            pingedNanos = now;
            var _ = takeBusyNanos(); // the time before the ping does not delay it
            send(PeerFrame.of(PeerFrame.Kind.PING));
        }
        var _ = BusyTime.atNextMultiple(channel, checkNanos, this::check);
    }

    /**
     * Reports the round trip of the last ping, and the part of it that neither node has caused. If
     * the other node sends 0 as its busy time, the delay of the network is unknown.
     */
    private void handlePong(long otherBusyNanos) {
        if (awaitsPong) {
            awaitsPong = false;
            long nanos = peerContext.runtime().nanos() - pingedNanos;

            connector.answered(
                    nanos, otherBusyNanos == 0 ? 0 : nanos - takeBusyNanos() - otherBusyNanos);
        }
    }

    private long takeBusyNanos() {
        return channel.pipeline().get(PeerFrameCodec.class).takeBusyNanos();
    }

    private void send(PeerFrame frame) {
        var _ = channel.writeAndFlush(frame, channel.voidPromise());
    }

    private void end(PeerProblem reason) {
        problem = reason;
        var _ = channel.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        pending.end();
        connector.lost(this, problem);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // Unsent messages fail when the connection closes. That failure must not replace the
        // reason for the close.
        if (!(cause instanceof ClosedChannelException)) {
            end(PeerConnector.describe(cause));
        }
    }
}
