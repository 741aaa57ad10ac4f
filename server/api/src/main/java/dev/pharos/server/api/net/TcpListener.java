package dev.pharos.server.api.net;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.files.SystemError;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.StageFailures;
import io.netty.bootstrap.AbstractBootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.function.Consumer;

/** A listening socket. */
public final class TcpListener implements AutoCloseable {
    private static final int BACKLOG = 4096;

    private final Channel channel;

    private TcpListener(Channel channel) {
        this.channel = channel;
    }

    /**
     * Binds the address and starts to accept connections. This method blocks briefly, so do not
     * call it on an event loop.
     *
     * @param key the setting for the port, as a name or a {@link Phrase}. It appears in the error
     *     message
     * @param greeting sets up each accepted connection
     * @throws IOException if the address cannot be bound. The message gives the reason and the
     *     setting to change.
     */
    public static TcpListener bind(
            EventLoops loops, InetSocketAddress address, Object key, Consumer<Channel> greeting)
            throws IOException {
        ChannelHandler initializer =
                new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        greeting.accept(channel);
                    }
                };
        ServerBootstrap socket =
                new ServerBootstrap()
                        .group(loops.group())
                        .channelFactory(NioServerSocketChannel::new)
                        .option(ChannelOption.SO_BACKLOG, BACKLOG)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                        .childHandler(initializer);
        return new TcpListener(bound(socket, address, key));
    }

    static Channel bound(AbstractBootstrap<?, ?> socket, InetSocketAddress address, Object key)
            throws IOException {
        ChannelFuture bound = socket.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw refused(address, key, Objects.requireNonNull(bound.cause()));
        }
        return bound.channel();
    }

    /**
     * Returns an exception that explains to the operator why an address cannot be bound. Servers
     * that bind their own sockets also use this method.
     */
    public static IOException refused(InetSocketAddress address, Object key, Throwable cause) {

        int port = address.getPort();
        Phrase line;
        if (SystemError.ADDRESS_IN_USE.hasCaused(cause)) {
            line = new Phrase("port {port} is taken by another program").with("port", port);
        } else if (SystemError.ACCESS_DENIED.hasCaused(cause)) {
            line =
                    new Phrase("port {port} needs privileges that this user does not have")
                            .with("port", port);
        } else if (SystemError.ADDRESS_NOT_AVAILABLE.hasCaused(cause) || address.isUnresolved()) {
            return new PhrasedException(
                    new Phrase("{host} is not an address of this machine")
                            .with("host", address.getHostString()),
                    cause);
        } else {
            line =
                    new Phrase("port {port} cannot be opened: {reason}")
                            .with("port", port)
                            .with("reason", Phrase.messageOf(StageFailures.root(cause)));
        }
        return new PhrasedException(
                Phrase.of(key).isEmpty()
                        ? line
                        : new Phrase("{problem}; choose another port with {key}")
                                .with("problem", line)
                                .with("key", key),
                cause);
    }

    /** Returns the port that the socket listens on. */
    public int port() {
        return ((InetSocketAddress) channel.localAddress()).getPort();
    }

    /**
     * Stops accepting connections and frees the port. Accepted connections stay open. This method
     * blocks briefly, so do not call it on an event loop.
     */
    @Override
    public void close() {
        channel.close().awaitUninterruptibly();
        awaitSelection(channel.eventLoop());
    }

    /**
     * Waits until the event loop has polled its selector once more. Java frees the port of a closed
     * socket only during such a poll.
     *
     * <p>Netty has no callback for a poll. So this method runs a task on the loop, and the task
     * starts a 1 ms timer. When the timer fires, the loop has polled at least once.
     */
    private static void awaitSelection(EventLoop loop) {
        if (loop.isShuttingDown()) {
            return;
        }
        Promise<Void> selected = loop.newPromise();
        loop.execute(
                () -> {
                    var _ = loop.schedule(() -> selected.trySuccess(null), 1, MILLISECONDS);
                });
        selected.awaitUninterruptibly(1, SECONDS);
    }
}
