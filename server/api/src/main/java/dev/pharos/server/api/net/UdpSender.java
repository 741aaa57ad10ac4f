package dev.pharos.server.api.net;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.client.SharedTail;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Sends datagrams and waits for their acknowledgements on the same socket. Thread-safe. Sending
 * never blocks.
 *
 * <p>A datagram that is not acknowledged in time is sent once more. After a second timeout, it is
 * dropped. An acknowledgement is matched to its datagram by the packet number alone. Its source
 * address is ignored, because a NAT may change that address.
 */
public final class UdpSender implements AutoCloseable {
    private static final int ZIPPED_FROM_BYTES = 1024;
    private static final int DATAGRAM_MAX_BYTES = 65_507;
    private static final int HEAP_SHARE = 16;

    /** The memory that an unacknowledged packet takes without its bytes. */
    private static final int PENDING_BYTES = 400;

    /**
     * The limits of the sender.
     *
     * @param timeout how long each of the two attempts waits for an acknowledgement
     * @param pendingMax the maximum number of unacknowledged packets. Further packets are sent only
     *     once. The same happens when the packets take too much memory.
     */
    public record Limits(Duration timeout, int pendingMax) {
        public static Limits standard() {
            return new Limits(Duration.ofSeconds(10), 1 << 16);
        }
    }

    /**
     * Receives the acknowledgement of one packet, on an event loop. A lost packet is not reported.
     */
    public interface DeliveryCallback {
        /**
         * Returns whether a newer packet has replaced this packet. A replaced packet is not sent.
         */
        boolean isOvertaken();

        void acknowledged(Duration took);
    }

    /** An unacknowledged packet. Only the event loop uses it. */
    private record Pending(
            DeliveryCallback callback,
            BufferBudget.Holding holding,
            long sentNanos,
            Future<?> timer) {
        Duration took() {
            return Duration.ofNanos(System.nanoTime() - sentNanos);
        }
    }

    private final Channel channel;
    private final Limits limits;
    private final Map<Long, Pending> pending = new HashMap<>();
    private final BufferBudget budget =
            BufferBudget.ofHeap("udp-pushes", new Phrase("UDP pushes"), HEAP_SHARE);

    /**
     * Opens the socket. This method blocks briefly, so do not call it on an event loop.
     *
     * @param acks a function that reads the packet number from an acknowledgement. Its result is
     *     empty for other datagrams.
     */
    public UdpSender(
            EventLoops loops,
            InetSocketAddress address,
            Limits limits,
            Function<byte[], OptionalLong> acks)
            throws IOException {
        this.limits = limits;
        this.channel = loops.bindUdp(address, "", new Inbound(acks));
    }

    /**
     * Returns the socket address of a receiver. The result is empty if the port is invalid or
     * {@code ip} is not an IP address. Host names are never resolved.
     */
    public static Optional<InetSocketAddress> receiver(String ip, int port) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(ip);
        return address == null || port < 1 || port > 65_535
                ? Optional.empty()
                : Optional.of(new InetSocketAddress(address, port));
    }

    /** Returns the memory limit for unacknowledged packets. */
    public BufferBudget budget() {
        return budget;
    }

    /**
     * Sends a packet. A long packet is compressed.
     *
     * @param id the unique packet number, which the acknowledgement repeats
     */
    public void send(
            InetSocketAddress to,
            long id,
            byte[] head,
            SharedTail tail,
            DeliveryCallback callback) {
        byte[] bytes =
                head.length + tail.bytes().length < ZIPPED_FROM_BYTES
                        ? ByteBufUtil.getBytes(Unpooled.wrappedBuffer(head, tail.bytes()))
                        : tail.gzip(head).joined();
        if (bytes.length <= DATAGRAM_MAX_BYTES) {
            onLoop(() -> begin(to, id, bytes, callback));
        }
    }

    /**
     * Cancels a packet whose content is outdated. The packet is not sent again. Does nothing if the
     * packet was already acknowledged or lost.
     */
    public void withdraw(long id) {
        onLoop(() -> take(id));
    }

    /** Closes the socket without waiting for acknowledgements. Blocks briefly. */
    @Override
    public void close() {
        channel.close().awaitUninterruptibly();
    }

    private void onLoop(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException _) {
            // The event loop has shut down, so no packet can be sent.
        }
    }

    private void begin(InetSocketAddress to, long id, byte[] bytes, DeliveryCallback callback) {
        if (callback.isOvertaken()) {
            return;
        }
        BufferBudget.Holding holding = budget.holding();
        if (pending.size() < limits.pendingMax() && holding.resize(PENDING_BYTES + bytes.length)) {
            Future<?> timer = afterTimeout(() -> sendAgain(to, id, bytes));
            pending.put(id, new Pending(callback, holding, System.nanoTime(), timer));
        }
        write(to, bytes);
    }

    /**
     * Removes an unacknowledged packet and cancels its retry timer. The timer holds the bytes of
     * the packet, so cancelling it frees them.
     */
    private Optional<Pending> take(long id) {
        Pending packet = pending.remove(id);
        if (packet != null) {
            packet.timer.cancel(false);
            packet.holding.close();
        }
        return Optional.ofNullable(packet);
    }

    private void sendAgain(InetSocketAddress to, long id, byte[] bytes) {
        Pending packet = pending.get(id);
        if (packet != null) {
            write(to, bytes);
            Future<?> timer = afterTimeout(() -> take(id));
            pending.put(id, new Pending(packet.callback, packet.holding, packet.sentNanos, timer));
        }
    }

    private Future<?> afterTimeout(Runnable task) {
        return channel.eventLoop().schedule(task, limits.timeout().toNanos(), TimeUnit.NANOSECONDS);
    }

    /**
     * Writes a packet. If the socket buffer is full, the packet is dropped, just as the network
     * might drop it.
     */
    private void write(InetSocketAddress to, byte[] bytes) {
        if (channel.isWritable()) {
            var _ = channel.writeAndFlush(new DatagramPacket(Unpooled.wrappedBuffer(bytes), to));
        }
    }

    private final class Inbound extends SimpleChannelInboundHandler<DatagramPacket> {
        private final Function<byte[], OptionalLong> acks;

        Inbound(Function<byte[], OptionalLong> acks) {
            this.acks = acks;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
            OptionalLong id = acks.apply(ByteBufUtil.getBytes(packet.content()));
            if (id.isPresent()) {
                take(id.getAsLong()).ifPresent(known -> known.callback.acknowledged(known.took()));
            }
        }

        /**
         * Ignores errors such as an unreachable receiver. The packet is dropped anyway when no
         * acknowledgement arrives.
         */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {}
    }
}
