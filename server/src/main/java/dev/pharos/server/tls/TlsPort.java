package dev.pharos.server.tls;

import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.Findings;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS of a listening port, and of connections that the node makes with the same certificate.
 *
 * <p>Thread: any.
 */
public final class TlsPort implements AutoCloseable {
    /** Name of the handler that encrypts a connection; a plain connection has none. */
    public static final String HANDLER = "tls";

    private static final Logger LOG = LoggerFactory.getLogger(TlsPort.class);

    private final CertificateWatcher certificates;
    private final boolean isPlainAllowed;
    private final boolean trustsOwnChainOnly;

    /** Runs the signatures of handshakes, which would delay the other connections of a thread. */
    private final Executor tasks;

    /** Protocol inside of TLS, as clients negotiate it by ALPN. */
    public enum Protocol {
        HTTP("http/1.1"),
        GRPC("h2"),
        PEER("pharos-peer");

        private final String name;

        Protocol(String name) {
            this.name = name;
        }
    }

    private TlsPort(CertificateWatcher certificates, TlsSettings settings, Executor tasks) {
        this.certificates = certificates;
        this.isPlainAllowed = settings.isPlainAllowed();
        this.trustsOwnChainOnly = settings.trust().isEmpty();
        this.tasks = tasks;
    }

    /**
     * Reads the certificate, and then watches its files. Blocks for a moment.
     *
     * @param findings receives a warning before the certificate expires, and when a new one cannot
     *     be used
     * @throws IOException with one line that names the setting, the file and what is wrong
     */
    public static TlsPort open(
            NodeRuntime runtime, TlsSettings settings, Protocol protocol, Findings findings)
            throws IOException {
        return new TlsPort(
                CertificateWatcher.open(runtime, settings, protocol.name, findings),
                settings,
                runtime.tasks());
    }

    /**
     * Checks that a node could start with these files.
     *
     * @throws IOException as {@link #open}
     */
    public static void check(TlsSettings settings) throws IOException {
        TlsContext.load(settings, Protocol.HTTP.name);
    }

    /** Prepares an accepted connection, before its first byte is read. */
    public void accept(Channel channel) {
        SslContext context = certificates.context().server();
        if (isPlainAllowed) {
            channel.pipeline().addFirst(new PlainOrTls(context), new WriteGate());
        } else {
            channel.pipeline().addFirst(HANDLER, logged(channel, context));
        }
    }

    /**
     * Encrypts a connection that this node makes.
     *
     * @param plain runs when the other end does not speak TLS, and plain connections are allowed
     */
    public void connect(Channel channel, Runnable plain) {
        SslHandler handler = certificates.context().client().newHandler(channel.alloc(), tasks);
        channel.pipeline().addFirst(HANDLER, handler);
        var _ =
                handler.handshakeFuture()
                        .addListener(
                                done -> {
                                    if (isPlainAllowed
                                            && !done.isSuccess()
                                            && isWithoutTls(done.cause())) {
                                        plain.run();
                                    }
                                });
    }

    /**
     * Sends the end of an encrypted connection's output. Without it, clients would suspect that the
     * answer was cut.
     */
    public static ChannelFuture endOutput(Channel channel) {
        return ((SslHandler) channel.pipeline().get(HANDLER)).closeOutbound();
    }

    /**
     * Returns a phrase that says why a connection has failed, if TLS is the reason; else the
     * message of the cause.
     */
    public static String describe(Throwable cause) {
        Throwable reason = cause.getCause() instanceof SSLException inner ? inner : cause;
        return reason instanceof NotSslRecordException
                ? "it does not speak TLS"
                : reason instanceof SSLException
                        ? "no agreement on TLS: " + reason.getMessage()
                        : String.valueOf(reason.getMessage());
    }

    @Override
    public void close() {
        certificates.close();
    }

    /** Returns whether the other end has answered the offer of TLS in plain text, or hung up. */
    private static boolean isWithoutTls(Throwable cause) {
        return cause instanceof NotSslRecordException
                || !(cause instanceof SSLException)
                || isClosed(cause);
    }

    private static boolean isClosed(Throwable cause) {
        return cause instanceof ClosedChannelException
                || cause.getCause() instanceof ClosedChannelException;
    }

    private SslHandler logged(Channel channel, SslContext context) {
        SslHandler handler = context.newHandler(channel.alloc(), tasks);
        var _ =
                handler.handshakeFuture()
                        .addListener(
                                done -> {
                                    if (!done.isSuccess() && !isClosed(done.cause())) {
                                        LOG.info(
                                                "TLS refused remote={} reason=\"{}\"",
                                                channel.remoteAddress(),
                                                reason(done.cause()));
                                    }
                                });
        return handler;
    }

    /** Nacos 3 accepts any certificate while no trusted ones are set, so its users expect that. */
    private String reason(Throwable refusal) {
        String message = String.valueOf(refusal.getMessage());
        // A Java client sends none if no trusted one has signed its own.
        boolean isOfClientCertificate =
                refusal.getCause() instanceof CertificateException
                        || message.contains("Empty client certificate chain");
        return trustsOwnChainOnly && isOfClientCertificate
                ? message
                        + "; no trusted certificates are set (trustCollectionCertFile,"
                        + " server.ssl.trust-certificate), so only those that this node's own chain"
                        + " has signed are accepted"
                : message;
    }

    /** Decides by the first bytes of a connection whether it is encrypted. */
    private final class PlainOrTls extends OptionalSslHandler {
        PlainOrTls(SslContext context) {
            super(context);
        }

        @Override
        protected String newSslHandlerName() {
            return HANDLER;
        }

        @Override
        protected SslHandler newSslHandler(ChannelHandlerContext context, SslContext tls) {
            return logged(context.channel(), tls);
        }
    }
}
