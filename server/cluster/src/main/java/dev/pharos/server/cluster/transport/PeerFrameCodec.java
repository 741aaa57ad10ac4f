package dev.pharos.server.cluster.transport;

import dev.pharos.server.spi.cluster.PeerNetwork;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageCodec;
import io.netty.handler.codec.CorruptedFrameException;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Binary format of frames. A frame consists of its length (without the length field), its head, and
 * its body. In a {@code PONG}, the head holds the sender's {@link BusyTime} as the call number.
 */
final class PeerFrameCodec extends ByteToMessageCodec<PeerFrame> {
    /** The first four bytes of an HTTP response. */
    private static final int HTTP = 0x48545450;

    /** The first two bytes of a TLS alert record and of a TLS handshake record. */
    private static final Set<Integer> TLS = Set.of(0x1503, 0x1603);

    /** The size of the largest body that a node may send before it has authenticated. */
    private static final int UNAUTHENTICATED_MAX = 4 << 10;

    private final IntPredicate fits;
    private int bodyMax = UNAUTHENTICATED_MAX;

    /** The number of bytes of a dropped body that have not arrived yet. */
    private int droppedBytes;

    private @Nullable BusyTime busy;

    /** Creates a codec that accepts every frame of an allowed size. */
    PeerFrameCodec() {
        this(_ -> true);
    }

    /**
     * Creates a codec that drops the bodies for which the node has no memory.
     *
     * @param fits counts the size of the body that is arriving. It is called repeatedly for the
     *     same body.
     */
    PeerFrameCodec(IntPredicate fits) {
        this.fits = fits;
    }

    /** Allows bodies of the full size. Call this after the other node has authenticated. */
    void setAuthenticated() {
        bodyMax = PeerNetwork.MESSAGE_MAX;
    }

    /** Returns the busy time of this end of the connection since the last call. It is never 0. */
    long takeBusyNanos() {
        return busy == null ? 1 : Math.max(1, busy.takeNanos());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        if (busy == null) {
            busy = new BusyTime(context.channel());
        }
        busy.countBytes(((ByteBuf) message).readableBytes());
        super.channelRead(context, message);
    }

    @Override
    protected void encode(ChannelHandlerContext context, PeerFrame frame, ByteBuf out) {
        out.writeInt(PeerFrame.HEAD_BYTES + frame.body().length)
                .writeByte(frame.kind().number)
                .writeByte(frame.topic())
                .writeLong(frame.kind() == PeerFrame.Kind.PONG ? takeBusyNanos() : frame.call())
                .writeBytes(frame.body());
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        int skipped = Math.min(droppedBytes, in.readableBytes());
        in.skipBytes(skipped);
        droppedBytes -= skipped;
        if (in.readableBytes() < Integer.BYTES) {
            return;
        }
        int length = in.getInt(in.readerIndex());
        if (length == HTTP) {
            throw new CorruptedFrameException(
                    "that port speaks HTTP, so it is not the peer port of a node");
        }
        if (TLS.contains(length >>> 16)) {
            throw new UnexpectedTlsException();
        }
        if (length < PeerFrame.HEAD_BYTES || length > PeerFrame.HEAD_BYTES + bodyMax) {
            throw new CorruptedFrameException(
                    "received a frame of "
                            + length
                            + " bytes (expected: "
                            + PeerFrame.HEAD_BYTES
                            + ".."
                            + (PeerFrame.HEAD_BYTES + bodyMax)
                            + ")");
        }
        boolean isKept = fits.test(length - PeerFrame.HEAD_BYTES);
        if (in.readableBytes() < Integer.BYTES + (isKept ? length : PeerFrame.HEAD_BYTES)) {
            return;
        }
        in.skipBytes(Integer.BYTES);
        int kind = in.readUnsignedByte();
        int topic = in.readUnsignedByte();
        long call = in.readLong();
        if (!isKept) {
            droppedBytes = length - PeerFrame.HEAD_BYTES;
            out.add(PeerFrame.dropped(kind(kind), topic, call));
            return;
        }
        byte[] body = new byte[length - PeerFrame.HEAD_BYTES];
        in.readBytes(body);
        out.add(new PeerFrame(kind(kind), topic, call, body));
    }

    private static PeerFrame.Kind kind(int number) {
        for (PeerFrame.Kind kind : PeerFrame.Kind.values()) {
            if (kind.number == number) {
                return kind;
            }
        }
        throw new CorruptedFrameException("received a frame of the unknown kind " + number);
    }

    /**
     * Thrown when the other side uses TLS and this node does not. The other side is probably a node
     * with different TLS settings.
     */
    static final class UnexpectedTlsException extends CorruptedFrameException {
        private static final long serialVersionUID = 1;

        UnexpectedTlsException() {
            super(
                    "it speaks TLS, and this node does not (key"
                            + " nacos.remote.peer.rpc.tls.enableTls)");
        }
    }
}
