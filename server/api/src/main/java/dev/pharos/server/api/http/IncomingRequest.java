package dev.pharos.server.api.http;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Optional;

/**
 * An HTTP request that is still arriving. It holds the request line, the headers, and the part of
 * the body received so far.
 */
final class IncomingRequest {
    private static final byte[] NOTHING = {};

    private final HttpRequest head;
    private final int bodyMaxBytes;
    private final long declared;
    private byte[] body = NOTHING;
    private int length;

    IncomingRequest(HttpRequest head, int bodyMaxBytes) {
        this.head = head;
        this.bodyMaxBytes = bodyMaxBytes;
        this.declared =
                head.decoderResult().isSuccess() ? HttpUtil.getContentLength(head, -1L) : -1;
    }

    /**
     * Returns an error response if the request line or the headers are invalid. The response is the
     * same for every API.
     */
    Optional<HttpResponse> refusal() {
        if (head.decoderResult().isFailure()) {
            return Optional.of(refusal(head.decoderResult().cause()));
        }
        if (head.protocolVersion().majorVersion() != 1) {
            return Optional.of(
                    HttpResponse.text(
                            505,
                            head.protocolVersion().text()
                                    + " is not supported (expected: HTTP/1.1). gRPC clients must"
                                    + " use the gRPC port, which by default is this port + 1000"));
        }
        int hosts = head.headers().getAll(HttpHeaderNames.HOST).size();
        if (hosts > 1 || (hosts == 0 && !isOld())) {
            // RFC 9112, section 3.2, requires exactly one Host header.
            return Optional.of(
                    HttpResponse.text(400, "Host: " + hosts + " headers (expected: one)"));
        }
        String expected = head.headers().get(HttpHeaderNames.EXPECT);
        if (expected != null && !HttpHeaderValues.CONTINUE.contentEqualsIgnoreCase(expected)) {
            return Optional.of(
                    HttpResponse.text(417, "Expect: " + expected + " (expected: 100-continue)"));
        }
        return Optional.empty();
    }

    /** Returns the response to bytes that are not HTTP. */
    static HttpResponse refusal(Throwable failure) {
        if (failure instanceof TooLongHttpHeaderException) {
            return HttpResponse.text(431, "headers: too long; " + cause(failure));
        }
        if (failure instanceof TooLongHttpLineException) {
            return HttpResponse.text(414, "request line: too long; " + cause(failure));
        }
        return HttpResponse.text(400, "not an HTTP/1.1 request: " + cause(failure));
    }

    /**
     * Returns the message of a decoding error, without the part that quotes the request. The
     * message is logged, and the request may contain a password.
     */
    private static String cause(Throwable failure) {
        return String.valueOf(failure.getMessage()).split(":", 2)[0];
    }

    /** Returns whether the client waits for {@code 100 Continue} before it sends the body. */
    boolean waitsForContinue() {
        return HttpUtil.is100ContinueExpected(head)
                && (declared > 0 || HttpUtil.isTransferEncodingChunked(head));
    }

    /** Returns whether the declared length or the received length of the body exceeds the limit. */
    boolean isTooLarge() {
        return Math.max(declared, length) > bodyMaxBytes;
    }

    /** Returns the declared or the received length of the body in bytes, whichever is larger. */
    long size() {
        return Math.max(declared, length);
    }

    /**
     * Appends a piece of the body. If the body then exceeds the size limit, the whole body is
     * discarded and {@link #isTooLarge} returns true.
     */
    void add(ByteBuf piece) {
        int more = piece.readableBytes();
        if ((long) length + more > bodyMaxBytes) {
            length = bodyMaxBytes + 1;
            body = NOTHING;
            return;
        }
        if (length + more > body.length) {
            body = Arrays.copyOf(body, capacityWith(more));
        }
        piece.readBytes(body, length, more);
        length += more;
    }

    /** Returns the request as a call, with the part of the body received so far. */
    HttpCall call(InetSocketAddress remote) {
        RequestTarget target = RequestTarget.parse(head.method().name(), head.uri());
        byte[] whole = length >= body.length ? body : Arrays.copyOf(body, length);
        return new HttpCall(target, head.headers(), whole, remote);
    }

    boolean keepsAlive() {
        return HttpUtil.isKeepAlive(head);
    }

    /**
     * Returns whether the client uses HTTP/1.0. In that version, connections close after each
     * response by default.
     */
    boolean isOld() {
        return head.protocolVersion().equals(HttpVersion.HTTP_1_0);
    }

    /**
     * Returns the size of the body buffer after this many further bytes. The buffer grows as bytes
     * arrive, because a client may declare a large body and then send little.
     */
    int capacityWith(int more) {
        long needed = (long) length + more;
        if (needed <= body.length) {
            return body.length;
        }
        long grown = Math.max(needed, body.length * 2L);
        if (declared >= needed) {
            grown = Math.min(declared, grown);
        }
        return (int) Math.min(grown, bodyMaxBytes);
    }
}
