package dev.pharos.server.api.dns;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.timeout.IdleStateEvent;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/**
 * Answers the DNS queries of one TCP connection in order, as RFC 7766 describes. It runs on the
 * event loop of the connection.
 *
 * <p>It stops answering while the client does not read its responses, so that unread responses
 * cannot fill the memory.
 */
final class TcpConnection extends SimpleChannelInboundHandler<ByteBuf> {
    private final Responder responder;
    private final InetAddress caller;
    private final Queue<byte[]> waiting = new ArrayDeque<>();
    private boolean isInputClosed;

    TcpConnection(Responder responder, InetAddress caller) {
        this.caller = caller;
        this.responder = responder;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf query) {
        waiting.add(ByteBufUtil.getBytes(query));
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        answerWaiting(context);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            // Continues in a separate task, because this method is called from within a flush.
            context.executor().execute(() -> answerWaiting(context));
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent) {
            var _ = context.close();
        } else if (event instanceof ChannelInputShutdownEvent) {
            isInputClosed = true;
            answerWaiting(context);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        DnsServer.logUnexpected(cause);
        var _ = context.close();
    }

    private void answerWaiting(ChannelHandlerContext context) {
        while (!waiting.isEmpty() && context.channel().isWritable()) {
            ByteBuf query = Unpooled.wrappedBuffer(waiting.remove());
            Optional<ByteBuf> response = responder.respond(query, caller, false, context.alloc());
            if (response.isPresent()) {
                var _ = context.write(response.get());
            }
        }
        context.flush();
        context.channel().config().setAutoRead(waiting.isEmpty());
        if (isInputClosed && waiting.isEmpty()) {
            // Close the connection after all responses are sent. To wait for them, write an empty
            // buffer. The write starts at the first handler, so that the empty buffer gets no
            // length prefix.
            var _ =
                    context.pipeline()
                            .firstContext()
                            .writeAndFlush(Unpooled.EMPTY_BUFFER)
                            .addListener(ChannelFutureListener.CLOSE);
        }
    }
}
