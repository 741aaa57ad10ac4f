package dev.pharos.server.api.dns;

import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.api.net.TcpListener;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves DNS over UDP and TCP on the same port, on the event loops of the node. */
public final class DnsServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DnsServer.class);

    /**
     * The maximum size of a DNS query over TCP. Netty has the same limit for UDP datagrams. Real
     * queries have only a few hundred bytes.
     */
    private static final int QUERY_MAX_BYTES = 2048;

    private final TcpListener tcp;
    private final Channel udp;

    /**
     * The limits for TCP connections.
     *
     * @param idleTimeout the time after which a connection is closed if no response was sent on it
     * @param connectionsMax the maximum number of connections. Further connections are closed
     *     immediately.
     */
    public record Limits(Duration idleTimeout, int connectionsMax) {
        public static Limits standard() {
            return new Limits(Duration.ofSeconds(10), 256);
        }
    }

    /**
     * The address to listen on.
     *
     * @param key the name of the setting for the port, which appears in error messages
     */
    public record Port(InetSocketAddress address, String key) {}

    private DnsServer(TcpListener tcp, Channel udp) {
        this.tcp = tcp;
        this.udp = udp;
    }

    /**
     * Opens the UDP and TCP sockets. This method blocks briefly, so do not call it on an event
     * loop.
     *
     * @param isTrusted tests whether a caller's address is in the trusted networks
     * @param meter the consumer that counts the result of each query
     * @throws IOException if the port cannot be bound. The message gives the reason.
     */
    public static DnsServer start(
            EventLoops loops,
            Port port,
            Limits limits,
            Zone zone,
            Predicate<InetAddress> isTrusted,
            Consumer<String> meter)
            throws IOException {
        Responder responder = new Responder(zone, isTrusted, meter);
        Semaphore free = new Semaphore(limits.connectionsMax());
        Consumer<Channel> greeting = channel -> accept(channel, responder, limits, free);
        TcpListener tcp = TcpListener.bind(loops, port.address(), port.key(), greeting);
        try {
            Channel udp = loops.bindUdp(port.address(), port.key(), new Datagrams(responder));
            LOG.info("listening for DNS queries port={}", tcp.port());
            return new DnsServer(tcp, udp);
        } catch (IOException e) {
            tcp.close();
            throw e;
        }
    }

    /** Frees the port. Open connections stay open until the event loops stop. Blocks briefly. */
    @Override
    public void close() {
        udp.close().awaitUninterruptibly();
        tcp.close();
    }

    /** Logs a failure, unless the network or a client has caused it. */
    static void logUnexpected(Throwable cause) {
        if (!(cause instanceof IOException || cause instanceof TooLongFrameException)) {
            LOG.error("a DNS query failed with an unexpected error", cause);
        }
    }

    private static void accept(
            Channel channel, Responder responder, Limits limits, Semaphore free) {
        if (!free.tryAcquire()) {
            LOG.warn(
                    "refused a DNS connection, because this node is overloaded with DNS"
                            + " connections: open={}",
                    limits.connectionsMax());
            var _ = channel.close();
            return;
        }
        var _ = channel.closeFuture().addListener(_ -> free.release());
        // Reads little at a time, which limits the queries that wait for an unread response.
        channel.config()
                .setRecvByteBufAllocator(
                        new FixedRecvByteBufAllocator(QUERY_MAX_BYTES).maxMessagesPerRead(1));
        long idleMillis = limits.idleTimeout().toMillis();
        channel.pipeline()
                .addLast(
                        // Only a response resets the idle timer, so a client cannot keep a
                        // connection open by sending single bytes.
                        new IdleStateHandler(0, idleMillis, 0, TimeUnit.MILLISECONDS),
                        new LengthFieldBasedFrameDecoder(QUERY_MAX_BYTES, 0, 2, 0, 2),
                        new LengthFieldPrepender(2),
                        new TcpConnection(
                                responder,
                                ((InetSocketAddress) channel.remoteAddress()).getAddress()));
    }

    private static final class Datagrams extends SimpleChannelInboundHandler<DatagramPacket> {
        private final Responder responder;

        Datagrams(Responder responder) {
            this.responder = responder;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
            if (!context.channel().isWritable()) {
                // Drops the query because the send buffer is full. The client will retry.
                responder.meter().accept(Responder.DROPPED);
                return;
            }
            Optional<ByteBuf> response =
                    responder.respond(
                            packet.content(), packet.sender().getAddress(), true, context.alloc());
            if (response.isPresent()) {
                var _ = context.writeAndFlush(new DatagramPacket(response.get(), packet.sender()));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            logUnexpected(cause);
        }
    }
}
