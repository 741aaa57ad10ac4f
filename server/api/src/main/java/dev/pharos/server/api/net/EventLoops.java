package dev.pharos.server.api.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/** The event loops of this node. All protocols share them, so the node needs only a few threads. */
public final class EventLoops implements AutoCloseable {
    private static final int THREADS_MIN = 2;
    private static final int THREADS_MAX = 4;
    private static final int CLOSE_SECONDS = 5;

    private final EventLoopGroup group;

    /**
     * Creates the event loops. A thread starts only when its loop gets its first connection.
     *
     * @param threads the number of threads, which must be at least 1
     */
    public EventLoops(int threads) {
        this(newGroup(threads));
    }

    /**
     * Lets tests supply loops with a virtual clock. The timeouts of connections follow that clock.
     */
    EventLoops(EventLoopGroup group) {
        this.group = group;
    }

    private static EventLoopGroup newGroup(int threads) {
        if (threads < 1) {
            throw new IllegalArgumentException(
                    "event loop threads: " + threads + " (expected: at least 1)");
        }
        return new MultiThreadIoEventLoopGroup(
                threads, new DefaultThreadFactory("pharos-loop", true), NioIoHandler.newFactory());
    }

    /** Creates one event loop for each core, but at least two and at most four. */
    public static EventLoops standard() {
        int cores = Runtime.getRuntime().availableProcessors();
        return new EventLoops(Math.clamp(cores, THREADS_MIN, THREADS_MAX));
    }

    /** Returns the event loops that accept and serve connections. */
    public EventLoopGroup group() {
        return group;
    }

    /**
     * Opens a UDP socket. This method blocks briefly, so do not call it on an event loop.
     *
     * @param key the setting for the port, which appears in the error message
     */
    public Channel bindUdp(InetSocketAddress address, String key, ChannelHandler handler)
            throws IOException {
        Bootstrap socket = new Bootstrap().group(group).channelFactory(NioDatagramChannel::new);
        return TcpListener.bound(socket.handler(handler), address, key);
    }

    /**
     * Runs the queued tasks, stops the threads, and waits up to five seconds for them. This closes
     * all open connections, so drain the servers first.
     */
    @Override
    public void close() {
        group.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
