package dev.pharos.server.tls;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.Findings;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides TLS for a listening port, and for outgoing connections that use the same certificate.
 *
 * <p>The class is thread-safe.
 */
public final class TlsPort implements AutoCloseable {
    /**
     * The name of the handler that encrypts a connection. A plain connection has no such handler.
     */
    public static final String HANDLER = "tls";

    private static final Logger LOG = LoggerFactory.getLogger(TlsPort.class);

    private final CertificateWatcher certificates;
    private final boolean isPlainAllowed;
    private final boolean trustsOwnChainOnly;

    /**
     * Runs the expensive steps of handshakes, which would otherwise delay the other connections on
     * an event loop.
     */
    private final Executor tasks;

    /** The application protocol inside TLS, which is negotiated by ALPN. */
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
     * Reads the certificate, and starts watching its files. Blocks while it reads them.
     *
     * @param findings receives a finding before the certificate expires, and when a new certificate
     *     cannot be used
     * @throws IOException with a one-line message that names the setting, the file and the problem
     */
    public static TlsPort open(
            NodeRuntime runtime, TlsSettings settings, Protocol protocol, Findings findings)
            throws IOException {
        var certificates = new CertificateWatcher(runtime, settings, protocol.name, findings);
        return new TlsPort(certificates, settings, runtime.tasks());
    }

    /**
     * Checks that a node could start with these files.
     *
     * @throws IOException in the same cases as {@link #open}
     */
    public static void check(TlsSettings settings) throws IOException {
        TlsContext.load(settings, Protocol.HTTP.name);
    }

    /** Adds the TLS handlers to an incoming connection. Call this before the first byte is read. */
    public void accept(Channel channel) {
        SslContext context = certificates.context().server();
        if (isPlainAllowed) {
            channel.pipeline().addFirst(new PlainOrTls(context), new WriteGate());
        } else {
            channel.pipeline().addFirst(HANDLER, logged(channel, context));
        }
    }

    /**
     * Adds TLS to an outgoing connection.
     *
     * @param plain runs if the other end does not support TLS and plain connections are allowed
     */
    public void connect(Channel channel, Runnable plain) {
        SslHandler handler = certificates.context().client().newHandler(channel.alloc(), tasks);
        channel.pipeline().addFirst(HANDLER, handler);
        var _ = handler.handshakeFuture().addListener(done -> fallBackIfPlain(done, plain));
    }

    private void fallBackIfPlain(Future<?> handshake, Runnable plain) {
        if (isPlainAllowed && !handshake.isSuccess() && isWithoutTls(handshake.cause())) {
            plain.run();
        }
    }

    /**
     * Sends the TLS close notification. Without it, clients would treat the response as truncated.
     */
    public static ChannelFuture endOutput(Channel channel) {
        return ((SslHandler) channel.pipeline().get(HANDLER)).closeOutbound();
    }

    /**
     * Returns a short description of why a connection failed. TLS errors get a special text, and
     * other errors keep their own message.
     */
    public static Phrase describe(Throwable cause) {
        Throwable reason = cause.getCause() instanceof SSLException inner ? inner : cause;
        return reason instanceof NotSslRecordException
                ? new Phrase("the other side does not use TLS")
                : reason instanceof SSLException
                        ? new Phrase("the TLS handshake failed: {reason}")
                                .with("reason", Phrase.messageOf(reason))
                        : Phrase.messageOf(reason);
    }

    @Override
    public void close() {
        certificates.close();
    }

    /**
     * Returns whether the other end answered the TLS handshake in plain text, or closed the
     * connection.
     */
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
        var _ = handler.handshakeFuture().addListener(done -> logRefusal(done, channel));
        return handler;
    }

    private void logRefusal(Future<?> handshake, Channel channel) {
        if (!handshake.isSuccess() && !isClosed(handshake.cause())) {
            String reason = reason(handshake.cause());
            LOG.info("TLS refused remote={} reason=\"{}\"", channel.remoteAddress(), reason);
        }
    }

    /**
     * Describes why a handshake was refused.
     *
     * <p>If no trusted certificates are configured, this node accepts only client certificates from
     * its own certificate chain. The text then points this out, because Nacos 3 accepts any client
     * certificate with the same settings.
     */
    private String reason(Throwable refusal) {
        String message = String.valueOf(refusal.getMessage());
        // A Java client sends no certificate at all if the server does not trust the certificate's
        // issuer. So treat a missing certificate as a refused certificate.
        boolean isOfClientCertificate =
                refusal.getCause() instanceof CertificateException
                        || message.contains("Empty client certificate chain");
        return trustsOwnChainOnly && isOfClientCertificate
                ? message
                        + "; no trusted certificates are set (trustCollectionCertFile,"
                        + " server.ssl.trust-certificate), so this node accepts only client"
                        + " certificates that are signed by its own certificate chain"
                : message;
    }

    /** Detects from the first bytes of a connection whether it uses TLS. */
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
