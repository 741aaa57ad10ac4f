package dev.pharos.bench.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.ReadOnlyHttp2Headers;
import io.netty.util.AsciiString;
import io.netty.util.collection.IntObjectHashMap;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A gRPC connection for small messages that are encoded in advance. Thread-safe.
 *
 * <p>The driver shares its cores with the servers, so it must be cheap. This class therefore writes
 * the HTTP/2 frames itself, and sends all frames that are due with one system call. With grpc-java,
 * a call costs the driver more CPU time than it costs the server.
 */
final class GrpcChannel extends ByteToMessageDecoder {
    private static final int PREFIX_BYTES = 5;
    private static final int SKIMMED_BYTES = 512;

    /** The window of the connection is renewed. No stream of a benchmark uses up its window. */
    private static final int WINDOW_BYTES = 1 << 30;

    private final DefaultHttp2FrameReader reader = new DefaultHttp2FrameReader(false);
    private final DefaultHttp2HeadersEncoder hpack = new DefaultHttp2HeadersEncoder();
    private final Frames frames = new Frames();
    private final IntObjectHashMap<Call> calls = new IntObjectHashMap<>();
    private final ByteBuf unsent = Unpooled.buffer();

    /** The messages that wait until the server's flow control window has room for them. */
    private final Queue<Message> blocked = new ArrayDeque<>(2);

    private final Channel channel = new NioSocketChannel();
    private int nextId = 1;
    private long sendWindow = Http2CodecUtil.DEFAULT_WINDOW_SIZE;
    private int unreported;
    private boolean isReading;

    @SuppressWarnings("ArrayRecordComponent") // these records are never compared
    private record Message(Call call, byte[] bytes, boolean isLast) {}

    /** Starts to connect. Calls may begin at once. */
    GrpcChannel(EventLoopGroup loops, InetSocketAddress address) {
        unsent.writeBytes(Http2CodecUtil.connectionPrefaceBuf());
        frame(6, Http2FrameTypes.SETTINGS, 0, 0)
                .writeShort(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE)
                .writeInt(WINDOW_BYTES);
        frame(4, Http2FrameTypes.WINDOW_UPDATE, 0, 0).writeInt(WINDOW_BYTES);
        var _ =
                new Bootstrap()
                        .group(loops)
                        .channelFactory((ChannelFactory<Channel>) () -> channel)
                        .handler(this)
                        .connect(address);
        channel.closeFuture()
                .addListener(
                        _ ->
                                List.copyOf(calls.values())
                                        .forEach(call -> call.end("the connection has ended")));
    }

    static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** Returns the headers that begin a call of a method, such as {@code Request/request}. */
    static Http2Headers method(String name) {
        AsciiString[] others =
                List.of(
                                "content-type",
                                "application/grpc",
                                "te",
                                "trailers",
                                "grpc-accept-encoding",
                                "gzip")
                        .stream()
                        .map(AsciiString::of)
                        .toArray(AsciiString[]::new);
        return ReadOnlyHttp2Headers.clientHeaders(
                false,
                AsciiString.of("POST"),
                AsciiString.of("/" + name),
                AsciiString.of("http"),
                AsciiString.of("localhost"),
                others);
    }

    /** Sends a unary request. */
    void send(Http2Headers method, byte[] request, LoadConnection.Reply reply) {
        Call call = new Call(_ -> {}, reply);
        onLoop(() -> call.begin(method, request, true));
    }

    /** Opens a stream with its first message. */
    void openStream(Http2Headers method, byte[] first, Call call) {
        onLoop(() -> call.begin(method, first, false));
    }

    void close() {
        var _ = channel.close();
    }

    private void onLoop(Runnable work) {
        if (channel.eventLoop().inEventLoop()) {
            work.run();
            flush();
        } else {
            channel.eventLoop().execute(() -> onLoop(work));
        }
    }

    private ByteBuf frame(int length, byte type, int flags, int id) {
        return unsent.writeMedium(length).writeByte(type).writeByte(flags).writeInt(id);
    }

    private void flush() {
        while (!blocked.isEmpty()
                && PREFIX_BYTES + blocked.element().bytes().length <= sendWindow) {
            write(blocked.remove());
        }
        if (!isReading && unsent.isReadable() && channel.isActive()) {
            var _ =
                    channel.writeAndFlush(
                            channel.alloc().ioBuffer(unsent.readableBytes()).writeBytes(unsent));
            unsent.clear();
        }
    }

    private void write(Message message) {
        int length = PREFIX_BYTES + message.bytes().length;
        sendWindow -= length;
        frame(
                        length,
                        Http2FrameTypes.DATA,
                        message.isLast() ? Http2Flags.END_STREAM : 0,
                        message.call().id)
                .writeByte(0)
                .writeInt(message.bytes().length)
                .writeBytes(message.bytes());
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        flush();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
            throws Http2Exception {
        isReading = true;
        reader.readFrame(context, in, frames);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) throws Exception {
        isReading = false;
        flush();
        super.channelReadComplete(context);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        List.copyOf(calls.values()).forEach(call -> call.end(cause.toString()));
        close();
    }

    /** A unary call or a stream. Its methods run on the event loop. */
    final class Call {
        private final Consumer<byte[]> messages;
        private final LoadConnection.Reply end;
        private final ByteBuf received = Unpooled.buffer(0);
        private byte[] last = {};
        private Supplier<byte[]> whole = () -> last;
        private int id;

        /** Whether compressed messages are inflated only as far as their request id. */
        volatile boolean isSkimming;

        /**
         * Creates a call.
         *
         * @param end gets the last message, or the reason why the call has failed
         */
        Call(Consumer<byte[]> messages, LoadConnection.Reply end) {
            this.messages = messages;
            this.end = end;
        }

        private void begin(Http2Headers method, byte[] first, boolean isLast) {
            if (!channel.isOpen()
                    || PREFIX_BYTES + first.length > Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE) {
                end(
                        channel.isOpen()
                                ? "the message exceeds one frame"
                                : "the connection has ended");
                return;
            }
            id = nextId;
            nextId += 2;
            calls.put(id, this);
            int start = unsent.writerIndex();
            try {
                hpack.encodeHeaders(
                        id, method, frame(0, Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, id));
            } catch (Http2Exception e) {
                throw new IllegalStateException(e);
            }
            unsent.setMedium(
                    start, unsent.writerIndex() - start - Http2CodecUtil.FRAME_HEADER_LENGTH);
            blocked.add(new Message(this, first, isLast));
        }

        /** Sends a message on a stream. Call this while a message of the server is handled. */
        void answer(byte[] message) {
            blocked.add(new Message(this, message, false));
        }

        private void read(ByteBuf data) {
            boolean isBuffered = received.isReadable();
            ByteBuf in = isBuffered ? received.writeBytes(data) : data;
            while (in.readableBytes() >= PREFIX_BYTES
                    && in.readableBytes() - PREFIX_BYTES >= in.getInt(in.readerIndex() + 1)) {
                boolean isCompressed = in.readBoolean();
                byte[] bytes = ByteBufUtil.getBytes(in.readSlice(in.readInt()));
                Traffic.add(bytes.length);
                take(bytes, isCompressed);
                messages.accept(last);
            }
            received.discardReadBytes().writeBytes(data);
        }

        /** Returns the whole last message. Call this while that message is handled. */
        Supplier<byte[]> whole() {
            return whole;
        }

        private void take(byte[] bytes, boolean isCompressed) {
            whole = () -> isCompressed ? ResponseBytes.inflate(bytes, Integer.MAX_VALUE) : bytes;
            byte[] start =
                    isCompressed && isSkimming
                            ? ResponseBytes.inflate(bytes, SKIMMED_BYTES)
                            : new byte[0];
            last =
                    start.length > 0 && ResponseBytes.contains(start, "requestId")
                            ? start
                            : whole.get();
        }

        private void end(String failure) {
            calls.remove(id);
            end.arrived(
                    failure.isEmpty() ? 200 : 0,
                    failure.isEmpty() ? last : failure.getBytes(UTF_8));
        }
    }

    private final class Frames extends Http2FrameAdapter {
        @Override
        public int onDataRead(
                ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean isLast) {
            unreported += data.readableBytes() + padding;
            if (unreported > WINDOW_BYTES / 2) {
                frame(4, Http2FrameTypes.WINDOW_UPDATE, 0, 0).writeInt(unreported);

                unreported = 0;
            }
            Call call = calls.get(id);
            if (call != null) {
                call.read(data);
            }
            return 0;
        }

        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int id,
                Http2Headers headers,
                int padding,
                boolean isLast) {
            if (isLast) {
                end(id, headers.contains("grpc-status", "0") ? "" : headers.toString());
            }
        }

        @Override
        @SuppressWarnings("checkstyle:parameterNumber") // Netty defines this method.
        public void onHeadersRead(
                ChannelHandlerContext context,
                int id,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean isExclusive,
                int padding,
                boolean isLast) {
            onHeadersRead(context, id, headers, padding, isLast);
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext context, int id, long code) {
            end(id, "the server has reset the stream with the code " + code);
        }

        private void end(int id, String failure) {
            Call call = calls.get(id);
            if (call != null) {
                call.end(failure);
            }
        }

        @Override
        public void onSettingsRead(ChannelHandlerContext context, Http2Settings settings) {
            frame(0, Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0);
        }

        @Override
        public void onPingRead(ChannelHandlerContext context, long data) {
            frame(Long.BYTES, Http2FrameTypes.PING, Http2Flags.ACK, 0).writeLong(data);
        }

        @Override
        public void onWindowUpdateRead(ChannelHandlerContext context, int id, int increment) {
            sendWindow += id == 0 ? increment : 0;
        }
    }
}
