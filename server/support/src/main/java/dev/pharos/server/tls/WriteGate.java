package dev.pharos.server.tls;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Delays writes until the client has sent its first bytes. A gRPC server normally writes first, but
 * only the client's first bytes show whether the connection uses TLS.
 */
final class WriteGate extends ChannelDuplexHandler {
    private final Deque<Write> waiting = new ArrayDeque<>();

    private record Write(Object message, ChannelPromise promise) {}

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        waiting.add(new Write(message, promise));
    }

    /** Does nothing, because {@link #channelRead} flushes the delayed writes. */
    @Override
    public void flush(ChannelHandlerContext context) {}

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        while (!waiting.isEmpty()) {
            Write next = waiting.remove();
            var _ = context.write(next.message(), next.promise());
        }
        context.flush();
        context.pipeline().remove(this);
        context.fireChannelRead(message);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        while (!waiting.isEmpty()) {
            Write lost = waiting.remove();
            ReferenceCountUtil.release(lost.message());
            lost.promise().tryFailure(new ClosedChannelException());
        }
    }
}
