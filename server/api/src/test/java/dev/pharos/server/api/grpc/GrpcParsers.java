package dev.pharos.server.api.grpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.fixtures.Parser;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/** Parsers of gRPC payloads, and of the JSON that the engine reads itself. */
public final class GrpcParsers {
    private static final String SETUP =
            """
            {"clientVersion":"v2","tenant":null,"labels":{"module":"naming","a":null},
             "abilityTable":{"fuzzyWatch":true},"headers":{"a":[1.5]}}\
            """;

    private static final String ACK =
            "{\"requestId\":\"7\",\"success\":false,\"resultCode\":200,\"a\":{}}";

    /** These loops never start a thread, because the server does not listen. */
    private static final EventLoops UNUSED_LOOPS = new EventLoops(1);

    private static final GrpcLimits LIMITS = RunningEngine.standard();

    private GrpcParsers() {}

    public static List<Parser> all() {
        Payload setup =
                new Payload(
                        "ConnectionSetupRequest",
                        Map.of("app", "中"),
                        "127.0.0.1",
                        SETUP.getBytes(UTF_8));
        return List.of(
                Parser.of(
                        "grpc-payload",
                        input ->
                                new PayloadMarshaller()
                                        .parse(new ByteArrayInputStream(input))
                                        .isText(),
                        List.of(RpcProbe.bytes(setup))),
                Parser.of(
                                "grpc-message",
                                input ->
                                        new MessageReader(1 << 16, true, _ -> {})
                                                .read(Unpooled.wrappedBuffer(input)),
                                List.of(
                                        ByteBufUtil.getBytes(
                                                PayloadMarshaller.framed(
                                                                setup,
                                                                new UnpooledByteBufAllocator(false))
                                                        .bytes())))
                        .refusingWith(StatusException.class),
                Parser.of("grpc-connection", GrpcParsers::serve, List.of(conversation(setup)))
                        .allocatingUpTo(length -> (4 << 20) + 10_000 * length),
                Parser.of(
                                "grpc-setup",
                                input -> ConnectionMessages.readSetup(Payload.of("", input)),
                                Parser.utf8(SETUP))
                        .refusingWith(IOException.class),
                Parser.of(
                                "grpc-ack",
                                input -> ConnectionMessages.readAck(Payload.of("", input)),
                                Parser.utf8(ACK))
                        .refusingWith(IOException.class));
    }

    /**
     * Passes the bytes of a connection through the whole engine. No call may end with a defect, and
     * nothing may be held after the connection has closed.
     */
    private static void serve(byte[] input) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        GrpcServer server =
                new GrpcServer(
                        new GrpcServer.Sockets(address, UNUSED_LOOPS, Optional.empty()),
                        LIMITS,
                        new ScriptedPayloadHandler(),
                        (_, _, _) -> {},
                        () -> 0);
        server.ready();
        EmbeddedChannel channel =
                new EmbeddedChannel() {
                    @Override
                    protected SocketAddress remoteAddress0() {
                        return address;
                    }
                };
        server.accept(channel);
        channel.writeInbound(
                Unpooled.wrappedBuffer(
                        Http2CodecUtil.connectionPrefaceBuf(), Unpooled.wrappedBuffer(input)));
        var _ =
                channel.pipeline().firstContext() == null
                        ? null
                        : channel.pipeline().firstContext().close();
        channel.runPendingTasks();
        String sent = new String(written(channel), ISO_8859_1);
        assertThat(sent).doesNotContain("its%20log%20says", "its log says");
        assertThat(server.connectionBudget().used()).isZero();
        assertThat(server.requestBudget().used()).isZero();
        assertThat(server.unreadBytes()).isZero();
    }

    /** Returns the frames of a set-up, a compressed request, a plain one, and a cancelled one. */
    private static byte[] conversation(Payload setup) {
        EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        ChannelHandlerContext to = channel.pipeline().firstContext();
        DefaultHttp2FrameWriter writer = new DefaultHttp2FrameWriter();
        Payload echo = RpcProbe.payload("EchoRequest", "{\"a\":[1]}");
        List<ByteBuf> messages =
                List.of(framed(setup), compressed(echo), framed(echo), framed(echo).writerIndex(9));
        var _ =
                writer.writeSettings(
                        to, new Http2Settings().initialWindowSize(20), to.newPromise());
        for (int i = 0; i < messages.size(); i++) {
            Http2Headers headers =
                    new DefaultHttp2Headers()
                            .path(i == 0 ? "/BiRequestStream/requestBiStream" : "/Request/request")
                            .set("content-type", "application/grpc")
                            .set("grpc-encoding", "gzip");
            var _ = writer.writeHeaders(to, 2 * i + 1, headers, 0, false, to.newPromise());
            var _ =
                    writer.writeData(
                            to, 2 * i + 1, messages.get(i), 0, i == 1 || i == 2, to.newPromise());
        }
        var _ = writer.writeRstStream(to, 7, Http2Error.CANCEL.code(), to.newPromise());
        var _ = writer.writeWindowUpdate(to, 3, 1000, to.newPromise());
        var _ = writer.writePing(to, false, 1, to.newPromise());
        channel.flush();
        return written(channel);
    }

    private static ByteBuf framed(Payload payload) {
        return PayloadMarshaller.framed(payload, new UnpooledByteBufAllocator(false)).bytes();
    }

    private static ByteBuf compressed(Payload payload) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(bytes)) {
            zip.write(RpcProbe.bytes(payload));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Unpooled.buffer()
                .writeByte(1)
                .writeInt(bytes.size())
                .writeBytes(bytes.toByteArray());
    }

    private static byte[] written(EmbeddedChannel channel) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        channel.outboundMessages()
                .forEach(one -> all.writeBytes(ByteBufUtil.getBytes((ByteBuf) one)));
        channel.finishAndReleaseAll();
        return all.toByteArray();
    }
}
