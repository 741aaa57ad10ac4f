package dev.pharos.server.api.http;

import static dev.pharos.server.api.http.ResponseWriter.ConnectionPersistence.CHUNKED_THEN_CLOSE;
import static dev.pharos.server.api.http.ResponseWriter.ConnectionPersistence.CLOSE;
import static dev.pharos.server.api.http.ResponseWriter.ConnectionPersistence.KEEP_OPEN;
import static dev.pharos.server.api.http.ResponseWriter.ConnectionPersistence.KEEP_OPEN_WITH_HEADER;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.AccessListener.Access;
import dev.pharos.server.api.http.HttpResponse.ChunkSource;
import dev.pharos.server.api.http.ResponseWriter.ConnectionPersistence;
import dev.pharos.server.api.net.LargeWrites;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.tls.TlsPort;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decodes the requests of one HTTP connection and enforces the limits. It serves one call at a
 * time, so the responses are in the order of the requests.
 *
 * <p>The state changes from IDLE to ARRIVING with the first byte of a request, and to WORKING with
 * the last byte. It is WRITING while the response is written, and then IDLE again. During WORKING
 * and WRITING, the bytes of the next request wait in the {@link RequestDecoder}.
 *
 * <p>A graceful close has two states. In ENDING, the server flushes the last response. In
 * LINGERING, the server has shut down its output, and discards what the client still sends. If the
 * server closed the socket while the client is sending, TCP would reset the connection, and the
 * client would lose the response.
 *
 * <p>Every state has a deadline. The exception is WORKING, which gets a deadline only after the
 * client has closed the sending half of its connection.
 *
 * <p>All methods that are not marked as thread-safe run on the event loop of the connection.
 */
final class HttpConnection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);
    private static final long NEVER = Long.MAX_VALUE;

    /** The memory that a connection with a waiting call takes, without the head of its request. */
    private static final int CONNECTION_BYTES = 3 << 10;

    /** The memory that a header takes without its characters. */
    private static final int HEADER_BYTES = 144;

    /** Ten times the number of headers that Nacos accepts. */
    private static final int HEADERS_MAX = 1000;

    /** A response up to this size goes to the socket at once, so it is never refused. */
    private static final int SMALL_RESPONSE_BYTES = 8 << 10;

    /**
     * The least time between the request of a Nacos client and a response with the status 503. Some
     * clients retry without a pause. The time is short, because a client fails over only after the
     * response.
     */
    private static final Duration REFUSAL_DELAY = Duration.ofMillis(250);

    /** The memory limits that all connections of a server share. */
    record Memory(
            BufferBudget connections,
            BufferBudget requests,
            BufferBudget responses,
            SharedBodies shared) {
        private static final int CONNECTIONS_HEAP_SHARE = 3;

        static Memory of(HttpLimits.Sizes sizes) {
            return new Memory(
                    BufferBudget.ofHeap(
                            "http-connections",
                            new Phrase("HTTP connections and headers"),
                            CONNECTIONS_HEAP_SHARE),
                    new BufferBudget(
                            "http-requests",
                            new Phrase("HTTP requests"),
                            "pharos.http.inbound-max",
                            sizes.inboundMaxBytes()),
                    new BufferBudget(
                            "http-responses",
                            new Phrase("unread HTTP responses"),
                            "pharos.http.unread-max",
                            sizes.unreadMaxBytes()),
                    new SharedBodies());
        }
    }

    /** State and settings that all connections of a server share. */
    record HttpContext(
            HttpLimits limits,
            RequestExecutor executor,
            AccessListener accessListener,
            Set<HttpConnection> connections,
            Memory memory,
            AtomicBoolean draining,
            AtomicBoolean keepsAlive,
            LargeWrites largeWrites) {}

    private enum State {
        IDLE,
        ARRIVING,
        WORKING,
        WRITING,
        ENDING,
        LINGERING,
        CLOSED
    }

    /**
     * The call that is being served.
     *
     * @param body counts the body until the handler has answered, even if the client leaves earlier
     * @param since the value of {@link System#nanoTime} when the request was complete
     */
    private record ActiveCall(
            HttpCall call,
            ConnectionPersistence persistence,
            boolean acceptsChunks,
            BufferBudget.Holding body,
            long since) {}

    private final HttpContext server;
    private final Channel channel;
    private final InetSocketAddress remote;
    private final RequestDecoder decoder;
    private final ResponseWriter writer;
    private final BufferBudget.Holding lasting;
    private final BufferBudget.Holding unread;
    private BufferBudget.Holding arriving;

    /** The cached body that the client is reading, if it is counted in {@link SharedBodies}. */
    private byte @Nullable [] sharedBody;

    private volatile boolean isEvicted;
    private volatile State state = State.IDLE;
    private volatile long deadline;
    private @Nullable IncomingRequest request;
    private @Nullable ActiveCall current;
    private boolean last;
    private boolean inputShut;
    private boolean isWriting;
    private long lingerUntil;
    private long headerCount;

    private HttpConnection(HttpContext parts, Channel channel, InetSocketAddress remote) {
        this.server = parts;
        this.channel = channel;
        this.remote = remote;
        this.lasting = parts.memory().connections().holding();
        this.arriving = parts.memory().requests().holding();
        this.unread = parts.memory().responses().holding();
        this.decoder = new RequestDecoder();
        this.writer = new ResponseWriter(channel, parts.largeWrites(), this::continueWriting);
    }

    /** Sets up a new connection, before its first byte is read. */
    static void open(HttpContext parts, Channel channel) {
        if (!(channel.remoteAddress() instanceof InetSocketAddress remote)) {
            var _ = channel.close();
            return;
        }
        HttpConnection connection = new HttpConnection(parts, channel, remote);
        channel.pipeline().addLast(connection.decoder, connection);
        connection.await(State.IDLE, parts.limits().timeouts().idle());
        parts.connections().add(connection);
        var _ = channel.closeFuture().addListener(_ -> connection.closed());
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        int max = server.limits().counts().connectionsMax();
        if (server.draining().get()) {
            end();
        } else if (server.connections().size() > max) {
            refuse(
                    BufferBudget.overload(
                            new Phrase(
                                            "it has {max} HTTP connections"
                                                    + " (pharos.http.connections-max)")
                                    .with("max", max)));
        } else if (!lasting.resize(CONNECTION_BYTES)) {
            refuse(lasting.budget().overload());
        }
        channel.flush();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object piece) {
        try {
            if (piece instanceof HttpRequest head && state == State.ARRIVING) {
                begin(new IncomingRequest(head, server.limits().sizes().bodyMaxBytes()));
            } else if (piece instanceof HttpContent content && request != null) {
                handleContent(request, content);
            }
        } finally {
            ReferenceCountUtil.release(piece);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        channel.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable() && !isWriting) {
            continueWriting();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputShut = true;
            switch (state) {
                case IDLE, ARRIVING -> end();
                case LINGERING -> close();
                case WORKING -> handleInputShutdown();
                case WRITING, ENDING, CLOSED -> {}
            }
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        boolean isOfClient =
                cause instanceof IOException || cause.getCause() instanceof SSLException;
        if (!isOfClient) {
            LOG.error(
                    "closed an HTTP connection after an unexpected error remote={} state={}",
                    remote,
                    state,
                    cause);
        }
        close();
    }

    /** Returns whether the deadline of the current state has passed. Thread-safe. */
    boolean isOverdue(long now) {
        return deadline != NEVER && deadline - now <= 0;
    }

    /**
     * Closes the connection if its deadline has passed. If a request has only partly arrived, the
     * client first gets status 408.
     */
    void expire() {
        if (!isOverdue(loopNanos())) {
            return;
        }
        switch (state) {
            case IDLE -> end();
            case ARRIVING -> {
                long millis = server.limits().timeouts().request().toMillis();
                String text =
                        "the request took too long to arrive (expected: the whole request within "
                                + millis;
                refuse(HttpResponse.text(408, text + " ms)"));
                channel.flush();
            }
            case WRITING, ENDING, LINGERING, WORKING, CLOSED -> close();
        }
    }

    /**
     * Prepares the connection for a shutdown of the server. An idle connection is closed. A waiting
     * long poll is asked to answer now, so that the connection can close after the response.
     */
    void drain() {
        ActiveCall active = current;
        if (state == State.IDLE) {
            end();
        } else if (active != null) {
            active.call.signalShutdown();
        }
    }

    /**
     * Makes the connection end soon. A waiting long poll is asked to answer now. An idle connection
     * only gets a shorter timeout, because closing it could break a request that the client has
     * just sent.
     */
    void release(Duration timeout) {
        ActiveCall active = current;
        if (state == State.IDLE) {
            await(State.IDLE, timeout);
        } else if (active != null) {
            active.call.signalShutdown();
        }
    }

    /** Returns whether the connection is idle, or is already being evicted. Thread-safe. */
    boolean isIdleOrEvicted() {
        return isEvicted || state == State.IDLE;
    }

    /**
     * Ends the connection to free its memory, and returns the bytes that will be freed. A call in
     * progress still gets its response. A connection that uses the reserve stays open. Thread-safe.
     */
    long evict() {
        long bytes = lasting.bytesOutsideReserve();
        if (bytes > 0) {
            isEvicted = true;
            onLoop(HttpConnection::endSoon);
        }
        return bytes;
    }

    private void endSoon() {
        boolean wasIdle = state == State.IDLE;
        drain();
        if (wasIdle) {
            // The client is not sending, so the connection need not linger after its last response.
            var _ =
                    channel.writeAndFlush(Unpooled.EMPTY_BUFFER)
                            .addListener(ChannelFutureListener.CLOSE);
        }
    }

    /** Runs a task on the event loop of this connection. */
    void onLoop(Consumer<HttpConnection> task) {
        channel.eventLoop().execute(() -> task.accept(this));
    }

    void close() {
        var _ = channel.close();
    }

    private void begin(IncomingRequest next) {
        Optional<HttpResponse> refusal = next.refusal();
        if (refusal.isPresent()) {
            refuse(refusal.get());
        } else if (next.isTooLarge()) {
            refuseSize(next);
        } else {
            request = next;
            if (next.waitsForContinue()) {
                writer.writeContinue();
            }
        }
    }

    private void handleContent(IncomingRequest partial, HttpContent content) {
        if (content.decoderResult().isFailure()) {
            refuse(IncomingRequest.refusal(content.decoderResult().cause()));
            return;
        }
        int more = content.content().readableBytes();
        decoder.headBytes -= more;
        if (!arriving.resize(partial.capacityWith(more))) {
            refuse(arriving.budget().overload());
            return;
        }
        partial.add(content.content());
        if (partial.isTooLarge()) {
            refuseSize(partial);
        } else if (content instanceof LastHttpContent && decoder.holdHead(0)) {
            request = null;
            serve(partial);
        }
    }

    private void serve(IncomingRequest whole) {
        boolean stays = whole.keepsAlive() && server.keepsAlive().get();
        ConnectionPersistence kept = whole.isOld() ? KEEP_OPEN_WITH_HEADER : KEEP_OPEN;
        ConnectionPersistence persistence = stays ? kept : CLOSE;
        ActiveCall active =
                new ActiveCall(
                        whole.call(remote),
                        persistence,
                        !whole.isOld(),
                        arriving,
                        System.nanoTime());
        active.call.countIn(arriving);
        arriving = arriving.sibling();
        if (channel.pipeline().get(TlsPort.HANDLER) != null) {
            active.call.encrypted();
        }
        current = active;
        state = State.WORKING;
        deadline = NEVER;

        server.executor()
                .serve(active.call, (route, response) -> answered(active, route, response));
        if (state == State.WORKING && server.draining().get()) {
            active.call.signalShutdown();
        }
    }

    /**
     * Sends the response of a call. Does nothing if the call was already answered or the connection
     * has closed. Thread-safe.
     */
    private void answered(ActiveCall active, String route, HttpResponse response) {
        if (!channel.eventLoop().inEventLoop()) {
            channel.eventLoop().execute(() -> answered(active, route, response));
            return;
        }
        boolean isAwaited = current != null && current.call == active.call;
        HttpResponse admitted = isAwaited ? admit(active.call, response) : response;
        long delayNanos = isAwaited ? delayNanos(active, admitted) : 0;
        if (delayNanos > 0) {
            var _ =
                    channel.eventLoop()
                            .schedule(
                                    () -> answered(active, route, admitted),
                                    delayNanos,
                                    TimeUnit.NANOSECONDS);
            return;
        }
        if (response.chunks().isPresent()) {
            // The source of a streamed response may still use the request.
            var _ = channel.closeFuture().addListener(_ -> active.body.close());
        } else {
            active.body.close();
        }
        if (isAwaited) {
            current = null;
            respond(admitted, persistence(active, admitted), active.call.method().equals("HEAD"));
            reportAccess(active.call, route, admitted, System.nanoTime() - active.since);
            if (!decoder.isBusy) {
                channel.flush();
            }
        }
    }

    /**
     * Returns how much longer a response must wait. A connection serves one call at a time, so the
     * limit on connections also limits the waiting responses.
     */
    private static long delayNanos(ActiveCall active, HttpResponse response) {
        return response.status() == 503 && isFromSdk(active.call)
                ? active.since + REFUSAL_DELAY.toNanos() - System.nanoTime()
                : 0;
    }

    private static boolean isFromSdk(HttpCall call) {
        return call.header("Client-Version").isPresent()
                || call.header("User-Agent").orElse("").startsWith("Nacos-");
    }

    private ConnectionPersistence persistence(ActiveCall active, HttpResponse response) {
        if (response.chunks().isPresent()) {
            return active.acceptsChunks ? CHUNKED_THEN_CLOSE : CLOSE;
        }
        return inputShut || isEvicted || !server.keepsAlive().get() ? CLOSE : active.persistence;
    }

    /** Counts a response until it is written. Returns an error response if it does not fit. */
    private HttpResponse admit(HttpCall call, HttpResponse response) {
        int bytes = response.chunks().map(ChunkSource::memoryBytes).orElse(response.body().length);
        if (bytes <= SMALL_RESPONSE_BYTES) {
            return response;
        }
        if (response.isShared()) {
            SharedBodies shared = server.memory().shared();
            if (!shared.add(response.body())) {
                return server.executor().refusal(call, shared.budget().overload());
            }
            sharedBody = response.body();
        } else if (!unread.resize(bytes)) {
            response.chunks().ifPresent(ChunkSource::release);
            return server.executor().refusal(call, unread.budget().overload());
        }
        return response;
    }

    private void releaseResponse() {
        unread.resize(0);
        if (sharedBody != null) {
            server.memory().shared().remove(sharedBody);
            sharedBody = null;
        }
    }

    private void refuse(Fault overload) {
        refuse(server.executor().overloaded(overload));
    }

    /**
     * Refuses a request before it reaches a route, and closes the connection after the response.
     */
    private void refuse(HttpResponse response) {
        RequestExecutor.logRefusal(remote, response);
        request = null;
        arriving.resize(0);
        respond(response, CLOSE, false);
    }

    private void refuseSize(IncomingRequest large) {
        HttpCall call = large.call(remote);
        long max = server.limits().sizes().bodyMaxBytes();
        Fault fault =
                new Fault.TooLarge(
                        Fault.Topic.BODY, new Phrase("body in bytes"), large.size(), max);
        HttpResponse response = server.executor().refusal(call, fault);
        refuse(response);
        reportAccess(call, "", response, 0);
    }

    private void reportAccess(HttpCall call, String route, HttpResponse response, long nanos) {
        int status = response.status();
        int bytes = response.body().length;
        var access = new Access(call.method(), call.path(), route, status, bytes, nanos, remote);
        server.accessListener().answered(access);
    }

    private void respond(
            HttpResponse response, ConnectionPersistence persistence, boolean withoutBody) {
        last = persistence == CLOSE || persistence == CHUNKED_THEN_CLOSE;
        writer.begin(response, persistence, withoutBody);
        state = State.WRITING;
        advance();
    }

    /**
     * Writes as much of the response as the socket accepts. The state WRITING ends when the whole
     * response is written.
     */
    private void advance() {
        isWriting = true;
        boolean done = writer.writeMore();
        isWriting = false;
        if (!done) {
            await(State.WRITING, server.limits().timeouts().write());
            return;
        }
        releaseResponse();
        if (last || isEvicted) {
            end();
        } else {
            await(State.IDLE, server.limits().timeouts().idle());
            decoder.resume();
        }
    }

    /**
     * Continues writing when the socket has room again or more of the body is available. It flushes
     * explicitly, because the automatic flush runs only after a read from the client.
     */
    private void continueWriting() {
        if (state == State.WRITING) {
            advance();
            channel.flush();
        }
    }

    /** Flushes the last response, and then shuts down the output. */
    private void end() {
        await(State.ENDING, server.limits().timeouts().write());
        // A separate task, because the decoder may be reading these bytes at the moment.
        channel.eventLoop().execute(decoder::discardBuffered);
        var _ =
                channel.writeAndFlush(Unpooled.EMPTY_BUFFER)
                        .addListener(
                                (ChannelFutureListener) written -> linger(written.isSuccess()));
    }

    private void linger(boolean written) {
        // A connection may linger only if its memory can be counted. Otherwise it is closed at
        // once.
        if (!written
                || inputShut
                || !(channel instanceof DuplexChannel duplex)
                || !(decoder.fitsHead(lasting, 0) || decoder.fitsHead(arriving, 0))) {
            close();
            return;
        }
        Duration timeout = server.limits().timeouts().linger();
        lingerUntil = loopNanos() + server.limits().timeouts().request().toNanos();
        await(State.LINGERING, timeout);
        decoder.updateAutoRead();
        if (channel.pipeline().get(TlsPort.HANDLER) == null) {
            var _ = duplex.shutdownOutput();
        } else {
            var _ =
                    TlsPort.endOutput(channel)
                            .addListener(
                                    _ -> {
                                        var _ = duplex.shutdownOutput();
                                    });
        }
    }

    /**
     * Handles a client that has closed the sending half of its connection. During a long poll, the
     * client is treated as disconnected. During any other call, the connection stays open, because
     * the client may still be waiting for the response.
     */
    private void handleInputShutdown() {
        ActiveCall active = current;
        if (active == null || active.call.isReleased()) {
            close();
        } else {
            await(State.WORKING, server.limits().timeouts().request());
        }
    }

    private void closed() {
        state = State.CLOSED;
        deadline = NEVER;
        request = null;
        lasting.close();
        arriving.close();
        releaseResponse();
        server.connections().remove(this);
        writer.close();
        ActiveCall active = current;
        current = null;
        if (active != null) {
            active.call.signalDisconnect();
        }
    }

    /** Makes a factory validate and count the headers. */
    private HttpHeadersFactory counting(DefaultHttpHeadersFactory factory) {
        return factory.withValueValidator(
                value -> {
                    if (++headerCount > HEADERS_MAX) {
                        throw new TooLongHttpHeaderException(
                                "there are more than " + HEADERS_MAX + " headers");
                    }
                    HeaderValues.validate(value);
                });
    }

    private void await(State next, Duration timeout) {
        state = next;
        deadline = loopNanos() + timeout.toNanos();
    }

    private long loopNanos() {
        return channel.eventLoop().ticker().nanoTime();
    }

    /**
     * Decodes HTTP requests. It pauses decoding while a call is in progress, and stops reading when
     * too many bytes are buffered.
     */
    private final class RequestDecoder extends HttpRequestDecoder {
        /**
         * The number of bytes that may be buffered while a call is in progress. The server keeps
         * reading up to this limit, because only a read reveals that the client has closed the
         * connection.
         */
        private static final int AHEAD_MAX_BYTES = 4 << 10;

        private boolean isBusy;

        /** The bytes of the current request that are not its body. */
        private long headBytes;

        /**
         * The largest value of {@code headBytes} on this connection. Netty never shrinks its buffer
         * for a line.
         */
        private long headMaxBytes;

        RequestDecoder() {
            super(
                    new HttpDecoderConfig()
                            .setHeadersFactory(counting(DefaultHttpHeadersFactory.headersFactory()))
                            .setTrailersFactory(
                                    counting(DefaultHttpHeadersFactory.trailersFactory()))
                            .setMaxInitialLineLength(server.limits().sizes().headMaxBytes())
                            .setMaxHeaderSize(server.limits().sizes().headMaxBytes())
                            .setMaxChunkSize(64 << 10));
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
            if (state == State.ENDING || state == State.LINGERING || state == State.CLOSED) {
                discard((ByteBuf) bytes);
                return;
            }
            isBusy = true;

            super.channelRead(context, bytes);
            isBusy = false;
            if (state == State.ARRIVING) {
                holdHead(actualReadableBytes());
            }
            updateAutoRead();
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) throws Exception {
            if (channel.config().isAutoRead()) {
                super.channelReadComplete(context);
            } else {
                discardSomeReadBytes();
                context.fireChannelReadComplete();
            }
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> out)
                throws Exception {
            if (state == State.IDLE) {
                await(State.ARRIVING, server.limits().timeouts().request());
                headBytes = 0;
                headerCount = 0;
            }
            if (state == State.ARRIVING) {
                int before = bytes.readerIndex();
                super.decode(context, bytes, out);
                headBytes += bytes.readerIndex() - before;
            }
        }

        /**
         * Counts the head of the request as a part of the connection. Refuses the request and
         * returns false if the head does not fit.
         */
        boolean holdHead(int undecodedBytes) {
            boolean fits = fitsHead(lasting, undecodedBytes);
            if (!fits) {
                refuse(lasting.budget().overload());
            }
            return fits;
        }

        boolean fitsHead(BufferBudget.Holding holding, int undecodedBytes) {
            // The size lines of a chunked body count as its head, but they are not kept.
            long kept = Math.min(headBytes, 2L * server.limits().sizes().headMaxBytes());
            headMaxBytes = Math.max(headMaxBytes, kept);
            return holding.resize(
                    CONNECTION_BYTES
                            + 2 * headMaxBytes
                            + kept
                            + headerCount * HEADER_BYTES
                            + undecodedBytes);
        }

        /**
         * Decodes the requests that arrived during the previous call. This runs as a separate task,
         * because recursion over many pipelined requests would overflow the stack.
         */
        void resume() {
            if (!isBusy && actualReadableBytes() > 0) {
                channel.eventLoop().execute(this::readBuffered);
            } else {
                updateAutoRead();
            }
        }

        /**
         * Pauses reading from the socket while a call is in progress and too many bytes are
         * buffered. Resumes reading when either condition ends.
         */
        void updateAutoRead() {
            boolean working = state == State.WORKING || state == State.WRITING;
            boolean reads = !working || actualReadableBytes() <= AHEAD_MAX_BYTES;
            if (reads != channel.config().isAutoRead()) {
                channel.config().setAutoRead(reads);
            }
        }

        private void readBuffered() {
            if (state == State.IDLE) {
                // Makes the decoder process its buffered bytes by passing it an empty buffer. The
                // decoder is called directly, because the TLS handler in the pipeline would drop an
                // empty buffer.
                ChannelHandlerContext here = channel.pipeline().context(this);
                try {
                    channelRead(here, Unpooled.EMPTY_BUFFER);
                    channelReadComplete(here);
                } catch (Exception e) {
                    here.fireExceptionCaught(e);
                }
            }
            updateAutoRead();
        }

        /** Frees the bytes that will never be decoded. A closing connection does not count them. */
        void discardBuffered() {
            if (actualReadableBytes() == 0) {
                return;
            }
            internalBuffer().skipBytes(actualReadableBytes());
            ChannelHandlerContext here = channel.pipeline().context(this);
            try {
                // The decoder releases its buffer when it finds that buffer empty after a read.
                super.channelRead(here, Unpooled.EMPTY_BUFFER);
            } catch (Exception e) {
                here.fireExceptionCaught(e);
            }
        }

        private void discard(ByteBuf bytes) {
            bytes.release();
            if (state == State.LINGERING && loopNanos() < lingerUntil) {
                await(State.LINGERING, server.limits().timeouts().linger());
            }
        }
    }
}
