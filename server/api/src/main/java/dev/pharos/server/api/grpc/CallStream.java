package dev.pharos.server.api.grpc;

import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.server.api.net.ForwardedAddresses;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.client.SharedTail;
import io.grpc.Status;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.ReadOnlyHttp2Headers;
import io.netty.util.AsciiString;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One gRPC call on an HTTP/2 stream: its headers, its messages and its final status. All methods
 * run on the event loop.
 */
final class CallStream {
    /** The stream is not ready for further messages while this many bytes are unsent. */
    private static final int UNSENT_MAX_BYTES = 32 << 10;

    /** The memory that a call and its HTTP/2 stream take without a message. */
    private static final int CALL_BYTES = 1 << 10;

    static final AsciiString MESSAGE = AsciiString.of("grpc-message");
    private static final AsciiString REQUEST = AsciiString.of("/Request/request");
    private static final AsciiString STREAM = AsciiString.of("/BiRequestStream/requestBiStream");
    private static final AsciiString GRPC = AsciiString.of("application/grpc");
    private static final AsciiString ENCODING = AsciiString.of("grpc-encoding");
    private static final AsciiString ACCEPTED = AsciiString.of("grpc-accept-encoding");
    private static final AsciiString STATUS = AsciiString.of("grpc-status");
    private static final Http2Headers HEADERS =
            ReadOnlyHttp2Headers.serverHeaders(
                    false,
                    HttpResponseStatus.OK.codeAsText(),
                    HttpHeaderNames.CONTENT_TYPE,
                    GRPC,
                    ACCEPTED,
                    HttpHeaderValues.GZIP);
    private static final Http2Headers GZIP_HEADERS =
            new DefaultHttp2Headers().add(HEADERS).add(ENCODING, HttpHeaderValues.GZIP);
    private static final Http2Headers SUCCESS =
            ReadOnlyHttp2Headers.trailers(false, STATUS, AsciiString.of("0"));

    /** Receives the events of a call. */
    interface Listener {
        default void onMessage(Payload message) throws StatusException {}

        /** Called when the client has sent its last message. */
        default void onHalfClose() {}

        /** Called when the stream is ready for further messages again. */
        default void onReady() {}

        /**
         * Called once, when the status has been sent, the call is cancelled, or the connection
         * ends.
         */
        default void onEnd() {}
    }

    private static final Listener IGNORING = new Listener() {};

    private final Http2Transport transport;
    private final GrpcConnection connection;
    private final int id;
    private final BufferBudget.Holding holding;
    private Listener listener = IGNORING;

    /** Null after the call is closed, so that an incomplete message can be freed. */
    private @Nullable MessageReader reader;

    private boolean acceptsGzip;
    private boolean hasSentHeaders;
    private boolean isClosed;
    private boolean isReset;
    private long unsentBytes;

    /** Whether this is the push stream. Its memory is counted with the connection. */
    private boolean isLasting;

    /** The size of the complete message that waits for the end of the request. */
    private long keptBytes;

    /** The size of the kept message and of the buffer for the next message. */
    private long messageBytes;

    CallStream(Http2Transport transport, GrpcConnection connection, int id) {
        this.transport = transport;
        this.connection = connection;
        this.id = id;
        this.holding = connection.inbound().holding();
    }

    /** Starts the method that the headers name, or refuses the call. */
    void open(Http2Headers headers) {
        connection.addForwarded(ForwardedAddresses.of(headers::getAll));
        acceptsGzip = AsciiString.contains(headers.get(ACCEPTED, ""), HttpHeaderValues.GZIP);
        CharSequence encoding = headers.get(ENCODING, HttpHeaderValues.IDENTITY);
        boolean isGzip = HttpHeaderValues.GZIP.contentEquals(encoding);
        reader =
                new MessageReader(
                        connection.context().limits().inbound().messageMaxBytes(),
                        isGzip,
                        this::hold);
        if (!holding.resize(CALL_BYTES)) {
            close(connection.overloaded(holding));
            reset();
        } else if (!GRPC.regionMatches(
                true, 0, headers.get(HttpHeaderNames.CONTENT_TYPE, ""), 0, GRPC.length())) {
            close(
                    HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE,
                    Status.INTERNAL.withDescription("this port accepts only gRPC calls"));
        } else if (!isGzip && !HttpHeaderValues.IDENTITY.contentEquals(encoding)) {
            close(Status.UNIMPLEMENTED.withDescription("the only supported compression is gzip"));
        } else if (REQUEST.contentEquals(headers.path())) {
            listener = new UnaryCall(this, connection);
            connection.inbound().watch(this);
        } else if (!STREAM.contentEquals(headers.path())) {
            close(
                    Status.UNIMPLEMENTED.withDescription(
                            "unknown gRPC method: "
                                    + Payload.printable(String.valueOf(headers.path()))));
        } else if (connection.context().ready().get()) {
            listener = new PushStream(this, connection);
            sendHeaders(acceptsGzip);
        } else {
            close(Status.OK);
            connection.close(
                    "the client opened a stream while the server was still starting",
                    ConnectionEnd.REPLACED);
        }
    }

    /** Reads the next bytes of the client. Bytes for a closed call are dropped. */
    void receive(ByteBuf data, boolean isLast) {
        try {
            while (reader != null && data.isReadable()) {
                Optional<Payload> message = reader.read(data);
                if (message.isPresent()) {
                    listener.onMessage(message.get());
                } else {
                    connection.inbound().watch(this);
                }
            }
            if (reader != null && isLast) {
                reader.requireComplete();
                listener.onHalfClose();
            }
        } catch (StatusException refused) {
            close(refused.getStatus());
        } catch (RuntimeException defect) {
            // Ends only this call. Netty would close the connection, which removes its instances.
            LoggedReason.REQUEST_FAILED.error(connection, defect);
            close(Status.UNKNOWN.withDescription("the server failed; its log says why"));
        }
    }

    /** Counts a complete message until {@link #dispatched} is called. */
    void keep(Payload message) throws StatusException {
        keptBytes = message.bytes();
        hold(0);
    }

    private void hold(long bufferBytes) throws StatusException {
        setMessageBytes(keptBytes + bufferBytes);
        connection.inbound().requireAllowedSize();
        if (!holding.resize(CALL_BYTES + messageBytes)) {
            throw connection.overloaded(holding).asException();
        }
    }

    private void setMessageBytes(long bytes) {
        connection.inbound().count(bytes - messageBytes);
        messageBytes = bytes;
    }

    /** Stops counting and timing the message, because the listener now handles it. */
    void dispatched() {
        keptBytes = 0;
        setMessageBytes(0);
        holding.resize(isLasting && !isClosed ? 0 : CALL_BYTES);
        connection.inbound().unwatch(this);
    }

    /** Marks this call as the push stream of its connection. */
    void last() {
        isLasting = true;
        dispatched();
    }

    /** Accepts messages of this size from now on. The memory for requests still limits them. */
    void raiseMessageLimit(int maxBytes) {
        if (reader != null) {
            reader.raiseLimit(maxBytes);
        }
    }

    boolean acceptsGzip() {
        return acceptsGzip;
    }

    boolean isPushStream() {
        return isLasting;
    }

    /**
     * Handles a call that has waited too long for the client. An open call is closed, and a closed
     * call is reset. If the client does not even read the reset, it is disconnected.
     */
    void expire(Duration timeout) {
        String within = " within " + timeout.toMillis() + " ms (pharos.grpc.message-timeout)";
        if (!isClosed) {
            String what = "a message did not arrive completely" + within;
            LoggedReason.SLOW_MESSAGE.warn(connection, what);
            close(Status.DEADLINE_EXCEEDED.withDescription(what));
        } else if (!isReset) {
            reset();
        } else {
            connection.disconnect("the client did not read a response" + within);
        }
    }

    private void reset() {
        isReset = true;
        connection.inbound().watch(this);
        transport.reset(id);
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Returns whether the client has read enough for another message to be sent. */
    boolean isReady() {
        return !isClosed && unsentBytes < UNSENT_MAX_BYTES;
    }

    /** Sends a message, unless the call is closed. */
    void send(Payload message) {
        if (isClosed) {
            return;
        }
        Optional<SharedTail> tail = message.longTail().filter(_ -> acceptsGzip);
        sendHeaders(tail.isPresent());
        PayloadMarshaller.Frame frame =
                tail.isPresent()
                        ? PayloadMarshaller.compressed(message, tail.get(), transport.allocator())
                        : PayloadMarshaller.framed(message, transport.allocator());
        int length = frame.bytes().readableBytes();
        byte[] kept = frame.kept();
        unsentBytes += length;
        connection.outbound().hold(kept);
        transport
                .writeData(id, frame.bytes())
                .addListener(
                        done -> {
                            connection.outbound().release(kept);
                            if (done.isSuccess()) {
                                sent(length);
                            }
                        });
    }

    private void sent(int length) {
        boolean wasReady = isReady();
        unsentBytes -= length;
        if (!wasReady && isReady()) {
            listener.onReady();
        }
    }

    /** With gzip, each message still says whether it is compressed. */
    private void sendHeaders(boolean mayCompress) {
        if (!hasSentHeaders) {
            hasSentHeaders = true;
            var _ = transport.writeHeaders(id, mayCompress ? GZIP_HEADERS : HEADERS, false);
        }
    }

    /** Sends the final status after the waiting messages, unless the call is already closed. */
    void close(Status status) {
        close(HttpResponseStatus.OK, status);
    }

    private void close(HttpResponseStatus httpStatus, Status status) {
        if (!isClosed) {
            stopReading();
            connection.inbound().watch(this);
            transport.writeHeaders(id, trailers(httpStatus, status), true).addListener(_ -> end());
        }
    }

    private Http2Headers trailers(HttpResponseStatus httpStatus, Status status) {
        if (hasSentHeaders && status.isOk()) {
            return SUCCESS;
        }
        Http2Headers trailers = new DefaultHttp2Headers();
        if (!hasSentHeaders) {
            trailers.add(HEADERS).status(httpStatus.codeAsText());
        }
        trailers.setInt(STATUS, status.getCode().value());
        if (status.getDescription() != null) {
            // gRPC uses percent-encoding here, in which a plus sign does not mean a space.
            trailers.set(
                    MESSAGE,
                    URLEncoder.encode(status.getDescription(), StandardCharsets.UTF_8)
                            .replace("+", "%20"));
        }
        return trailers;
    }

    /** Frees the call, after both sides have ended its HTTP/2 stream. */
    void release() {
        stopReading();
        holding.close();
        end();
    }

    /** Tells the listener that the call is over. Repeated calls do nothing. */
    private void end() {
        Listener last = listener;
        listener = IGNORING;
        last.onEnd();
    }

    private void stopReading() {
        isClosed = true;
        reader = null;
        dispatched();
    }
}
