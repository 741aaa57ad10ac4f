package dev.pharos.server.cluster.transport;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.CodecException;
import dev.pharos.server.fixtures.Parser;
import dev.pharos.server.spi.NodeAddress;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.CorruptedFrameException;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Optional;

/** Parser of the frames between nodes, with the handshake in the first one. */
public final class TransportParsers {
    private TransportParsers() {}

    public static List<Parser> all() {
        Handshake handshake =
                new Handshake(
                        new NodeId("n1"),
                        7,
                        Optional.of("c"),
                        new NodeAddress("127.0.0.1", 8848),
                        9848,
                        7848);
        EmbeddedChannel channel = new EmbeddedChannel(new PeerFrameCodec());
        ByteArrayOutputStream sample = new ByteArrayOutputStream();
        channel.writeOutbound(
                PeerFrame.of(PeerFrame.Kind.HELLO, out -> Handshake.FORMAT.write(out, handshake)),
                PeerFrame.of(PeerFrame.Kind.PING));
        for (Object frame : channel.outboundMessages()) {
            sample.writeBytes(ByteBufUtil.getBytes((ByteBuf) frame));
        }
        channel.finishAndReleaseAll();
        return List.of(
                Parser.of("peer-frames", TransportParsers::read, List.of(sample.toByteArray()))
                        .refusingWith(CorruptedFrameException.class)
                        .refusingWith(CodecException.class));
    }

    private static void read(byte[] input) {
        PeerFrameCodec codec = new PeerFrameCodec();
        codec.setAuthenticated();
        EmbeddedChannel channel = new EmbeddedChannel(codec);
        channel.writeInbound(Unpooled.wrappedBuffer(input));
        channel.finish();
        for (Object message : channel.inboundMessages()) {
            if (message instanceof PeerFrame frame && frame.kind() == PeerFrame.Kind.HELLO) {
                var _ = Handshake.FORMAT.read(frame.fields());
            }
        }
    }
}
