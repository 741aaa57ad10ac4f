package dev.pharos.server.api.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.AbstractHttp2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Serves gRPC calls on one HTTP/2 connection. Netty implements HTTP/2, and this class passes each
 * stream to a {@link CallStream}. Decision 0034 says why the server of grpc-java is not used.
 *
 * <p>All methods run on the event loop of the connection.
 */
final class Http2Transport extends Http2ConnectionHandler {
    private static final int RESETS_WINDOW_SECONDS = 10;

    /**
     * The size of the flow control window. It is fixed, because an adaptive window would let a
     * client make the server buffer more data.
     */
    private static final int WINDOW_BYTES = 1 << 20;

    /** How many pings may arrive too early, counted since this node last sent data. */
    private static final int EARLY_PINGS_MAX = 2;

    /** How many control frames may be unsent, in addition to one reset for each call. */
    private static final int CONTROL_FRAMES_MAX = 100;

    private final GrpcConnection client;
    private final Http2Connection.PropertyKey callKey;
    private @Nullable ChannelHandlerContext context;
    private volatile boolean hasSettings;
    private volatile boolean hasSeenShutdown;

    /** Whether a flush will follow, either at the end of the current read or as a queued task. */
    private boolean isFlushDue;

    private long nextPingNanos;
    private int earlyPings;

    private Http2Transport(
            GrpcConnection client,
            Http2ConnectionDecoder decoder,
            Http2ConnectionEncoder encoder,
            Http2Settings settings) {
        super(decoder, encoder, settings);
        this.client = client;
        this.nextPingNanos = client.nanoTime();
        this.callKey = connection().newKey();
        Frames frames = new Frames();
        decoder.frameListener(frames);
        connection().addListener(frames);
    }

    static Http2Transport of(GrpcConnection client) {
        return new Builder(client).create();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) throws Exception {
        context = added;
        super.handlerAdded(added);
        decoder()
                .flowController()
                .incrementWindowSize(
                        connection().connectionStream(),
                        WINDOW_BYTES - Http2CodecUtil.DEFAULT_WINDOW_SIZE);
        flushSoon();
        client.after(
                client.context().limits().timeouts().setup(),
                () -> {
                    if (!hasSettings) {
                        client.cut();
                    }
                });
    }

    @Override
    public void channelRead(ChannelHandlerContext from, Object bytes) throws Exception {
        isFlushDue = true;
        super.channelRead(from, bytes);
    }

    /** Sends the responses to all requests of this read with one flush. */
    @Override
    public void channelReadComplete(ChannelHandlerContext from) throws Exception {
        isFlushDue = false;
        super.channelReadComplete(from);
    }

    /**
     * Allows further pings whenever data was sent, because clients measure the bandwidth with pings
     * while a large message arrives.
     */
    @Override
    public void flush(ChannelHandlerContext from) {
        int before = sendWindow();
        super.flush(from);
        if (sendWindow() < before) {
            earlyPings = 0;
            nextPingNanos = client.nanoTime();
        }
    }

    private int sendWindow() {
        return encoder().flowController().windowSize(connection().connectionStream());
    }

    /**
     * Closes the connection after a failure of the socket or of TLS. By default, Netty would only
     * log the failure.
     */
    @Override
    public void exceptionCaught(ChannelHandlerContext from, Throwable cause) {
        onError(from, false, cause);
    }

    @Override
    protected void onConnectionError(
            ChannelHandlerContext from,
            boolean isOutbound,
            Throwable cause,
            @Nullable Http2Exception protocolError) {
        client.recordFailure();
        if (protocolError == null
                && !(cause instanceof IOException || cause.getCause() instanceof IOException)) {
            LoggedReason.REQUEST_FAILED.error(client, cause);
        } else if (protocolError != null && hasSettings && !isOutbound) {
            LoggedReason.GIVEN_UP.warn(
                    client,
                    "HTTP/2 error: "
                            + Payload.printable(String.valueOf(protocolError.getMessage())));
        }
        super.onConnectionError(from, isOutbound, cause, protocolError);
        // Netty waits until its GOAWAY frame is sent, which never happens if the client does not
        // read.
        client.onLoop(client::cut);
    }

    /** Returns whether the client has completed the HTTP/2 handshake. Thread-safe. */
    boolean isEstablished() {
        return hasSettings;
    }

    ChannelFuture writeHeaders(int streamId, Http2Headers headers, boolean isLast) {
        flushSoon();
        return encoder()
                .writeHeaders(context(), streamId, headers, 0, isLast, context().newPromise());
    }

    ChannelFuture writeData(int streamId, ByteBuf data) {
        flushSoon();
        return encoder().writeData(context(), streamId, data, 0, false, context().newPromise());
    }

    /** Ends a stream without waiting for the client, and drops its unsent data. */
    void reset(int streamId) {
        flushSoon();
        var _ =
                resetStream(
                        context(), streamId, Http2Error.NO_ERROR.code(), context().newPromise());
    }

    ByteBufAllocator allocator() {
        return context().alloc();
    }

    /**
     * Asks the client to start no further calls. The answer to the ping shows that all its earlier
     * calls have arrived.
     */
    void announceShutdown() {
        sendGoAway(Integer.MAX_VALUE);
        ping(0);
    }

    void ping(long content) {
        var _ = encoder().writePing(context(), false, content, context().newPromise());
        flushSoon();
    }

    /** Returns whether calls of the client may still be on their way. Thread-safe. */
    boolean expectsCalls() {
        return hasSettings && !hasSeenShutdown;
    }

    /** Closes the connection as soon as its open calls have ended. */
    void shutDown() {
        sendGoAway(connection().remote().lastStreamCreated());
        var _ = context().channel().close();
    }

    private void sendGoAway(int lastStreamId) {
        if (context().channel().isActive()) {
            var _ =
                    goAway(
                            context(),
                            lastStreamId,
                            Http2Error.NO_ERROR.code(),
                            Unpooled.EMPTY_BUFFER,
                            context().newPromise());
            flush(context());
        }
    }

    private void flushSoon() {
        if (!isFlushDue) {
            isFlushDue = true;
            client.onLoop(
                    () -> {
                        isFlushDue = false;
                        flush(context());
                    });
        }
    }

    private ChannelHandlerContext context() {
        return Objects.requireNonNull(context);
    }

    /** Passes the frames and the end of each stream to its call. */
    private final class Frames extends Http2EventAdapter {
        @Override
        public void onSettingsRead(ChannelHandlerContext from, Http2Settings settings) {
            if (!hasSettings) {
                hasSettings = true;
                client.opened();
            }
        }

        @Override
        @SuppressWarnings("checkstyle:parameterNumber") // Netty defines this method.
        public void onHeadersRead(
                ChannelHandlerContext from,
                int streamId,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean isExclusive,
                int padding,
                boolean isLast) {
            Http2Stream stream = connection().stream(streamId);
            CallStream call = stream.getProperty(callKey);
            if (call == null) {
                call = new CallStream(Http2Transport.this, client, streamId);
                stream.setProperty(callKey, call);
                call.open(headers);
            }
            call.receive(Unpooled.EMPTY_BUFFER, isLast);
        }

        /**
         * Reports all bytes as consumed, because {@link InboundMessages} limits the buffered bytes.
         */
        @Override
        public int onDataRead(
                ChannelHandlerContext from,
                int streamId,
                ByteBuf data,
                int padding,
                boolean isLast) {
            int consumed = data.readableBytes() + padding;
            CallStream call = connection().stream(streamId).getProperty(callKey);
            if (call != null) {
                call.receive(data, isLast);
            }
            return consumed;
        }

        @Override
        public void onStreamClosed(Http2Stream stream) {
            CallStream call = stream.getProperty(callKey);
            if (call != null) {
                call.release();
            }
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext from, int streamId, long errorCode) {
            CallStream call = connection().stream(streamId).getProperty(callKey);
            if (call != null && call.isPushStream()) {
                client.recordGoodbye();
            }
        }

        @Override
        public void onGoAwayRead(
                ChannelHandlerContext from, int lastStreamId, long errorCode, ByteBuf debugData) {
            client.recordGoodbye();
        }

        @Override
        public void onPingAckRead(ChannelHandlerContext from, long data) {
            if (data == Pings.CONTENT) {
                client.recordPingAnswer();
            } else {
                hasSeenShutdown = true;
            }
        }

        @Override
        public void onPingRead(ChannelHandlerContext from, long data) throws Http2Exception {
            long now = client.nanoTime();
            if (now - nextPingNanos >= 0) {
                nextPingNanos = now + client.context().limits().inbound().pingEveryMin().toNanos();
            } else if (++earlyPings > EARLY_PINGS_MAX) {
                // gRPC clients recognize this text, and then send their pings less often.
                throw Http2Exception.connectionError(
                        Http2Error.ENHANCE_YOUR_CALM, "too_many_pings");
            }
        }
    }

    /**
     * Configures Netty's codec. The builder also adds Netty's defences against floods of frames.
     */
    private static final class Builder
            extends AbstractHttp2ConnectionHandlerBuilder<Http2Transport, Builder> {
        private final GrpcConnection client;

        Builder(GrpcConnection client) {
            this.client = client;
        }

        Http2Transport create() {
            GrpcLimits.InboundLimits limits = client.context().limits().inbound();
            Http2Connection connection = new DefaultHttp2Connection(true);
            // gRPC has no priorities, so all streams get equal shares. That is cheaper than the
            // default.
            var shares = new UniformStreamByteDistributor(connection);
            shares.minAllocationChunk(Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE);
            connection
                    .remote()
                    .flowController(new DefaultHttp2RemoteFlowController(connection, shares));
            // Applies the limit also to a client that never acknowledges the settings.
            connection.remote().maxActiveStreams(limits.callsMax());
            connection(connection);
            initialSettings()
                    .maxConcurrentStreams(limits.callsMax())
                    .initialWindowSize(WINDOW_BYTES);
            // The headers are never stored or forwarded, so their syntax does not matter.
            validateHeaders(false);
            // Does not store error texts in the HPACK table, because the client can make that table
            // very large.
            headerSensitivityDetector((name, _) -> CallStream.MESSAGE.contentEquals(name));
            encoderEnforceMaxQueuedControlFrames(limits.callsMax() + CONTROL_FRAMES_MAX);
            decoderEnforceMaxRstFramesPerWindow(limits.resetsMax(), RESETS_WINDOW_SECONDS);
            encoderEnforceMaxRstFramesPerWindow(limits.resetsMax(), RESETS_WINDOW_SECONDS);
            return build();
        }

        @Override
        protected Http2Transport build(
                Http2ConnectionDecoder decoder,
                Http2ConnectionEncoder encoder,
                Http2Settings settings) {
            return new Http2Transport(client, decoder, encoder, settings);
        }
    }
}
