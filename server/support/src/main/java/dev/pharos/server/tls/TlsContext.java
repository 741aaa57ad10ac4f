package dev.pharos.server.tls;

import dev.pharos.core.model.Phrase;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;

/**
 * The TLS contexts that were created from one version of the certificate files.
 *
 * @param server the context for incoming connections
 * @param client the context for outgoing connections, which uses the same certificate
 */
record TlsContext(SslContext server, SslContext client, Credentials credentials) {
    /**
     * Reads the files and creates the contexts.
     *
     * @param protocol the protocol that is negotiated by ALPN, such as {@code h2}
     * @throws IOException with a one-line message that names the setting and the problem
     */
    static TlsContext load(TlsSettings settings, String protocol) throws IOException {
        Credentials credentials = settings.files().load();
        List<X509Certificate> chain = credentials.chain();
        List<X509Certificate> trusted =
                settings.trust().isPresent() ? settings.trust().get().load() : chain;
        List<X509Certificate> clients =
                Stream.concat(trusted.stream(), settings.operator().stream()).toList();
        try {
            SslContext server =
                    with(settings, SslContextBuilder.forServer(credentials.key(), chain))
                            .trustManager(clients)
                            .clientAuth(clientAuth(settings.clients()))
                            .applicationProtocolConfig(
                                    new ApplicationProtocolConfig(
                                            Protocol.ALPN,
                                            SelectorFailureBehavior.NO_ADVERTISE,
                                            SelectedListenerFailureBehavior.ACCEPT,
                                            protocol))
                            .build();
            SslContext client =
                    with(settings, SslContextBuilder.forClient())
                            .keyManager(credentials.key(), chain)
                            .trustManager(trusted)
                            // Do not verify host names. Certificates rarely contain the addresses
                            // in the node list.
                            .endpointIdentificationAlgorithm(null)
                            .build();
            return new TlsContext(server, client, credentials);
        } catch (IOException | IllegalArgumentException e) {
            throw settings.files()
                    .certificate()
                    .refused(new Phrase("TLS cannot be set up with this certificate: {reason}"), e);
        }
    }

    private static SslContextBuilder with(TlsSettings settings, SslContextBuilder builder) {
        TlsSettings.Algorithms algorithms = settings.algorithms();
        builder.sslProvider(SslProvider.JDK);
        if (!algorithms.protocols().isEmpty()) {
            builder.protocols(algorithms.protocols());
        }
        if (!algorithms.ciphers().isEmpty()) {
            builder.ciphers(algorithms.ciphers());
        }
        return builder;
    }

    private static ClientAuth clientAuth(TlsSettings.ClientCertificate clients) {
        return switch (clients) {
            case NONE -> ClientAuth.NONE;
            case WANT -> ClientAuth.OPTIONAL;
            case NEED -> ClientAuth.REQUIRE;
        };
    }
}
