package dev.pharos.server.tls;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The TLS settings with which the command-line tool or another node connects to a node over HTTP.
 *
 * @param trust the trusted certificates, or empty to use the JDK's certificate authorities
 * @param own the client certificate, for nodes that require one
 */
public record ClientTls(Optional<TrustFile> trust, Optional<CertificateFiles> own) {
    /**
     * Returns a socket factory that verifies the node's certificate.
     *
     * @throws IOException with a one-line message that names the option, the file and the problem
     */
    public SSLSocketFactory sockets() throws IOException {
        return sockets(trust.isPresent() ? trusted(trust.get().load()) : new TrustManager[0]);
    }

    /**
     * Returns a socket factory that accepts any certificate. Use it only for a request without
     * secrets, or for a node whose data folder is on this machine. A node's certificate is usually
     * not valid for the loopback address.
     */
    public SSLSocketFactory unverifiedSockets() throws IOException {
        return sockets(new TrustManager[] {new AnyCertificate()});
    }

    private SSLSocketFactory sockets(TrustManager[] trusted) throws IOException {
        return context(own.isPresent() ? keys(own.get().load()) : new KeyManager[0], trusted)
                .getSocketFactory();
    }

    static SSLContext context(KeyManager[] keys, TrustManager[] trusted) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, trusted.length == 0 ? null : trusted, new SecureRandom());
            return context;
        } catch (GeneralSecurityException e) {
            throw failure(new Phrase("this Java runtime does not support TLS: {reason}"), e);
        }
    }

    private static KeyManager[] keys(Credentials credentials) throws IOException {
        try {
            KeyStore store = emptyStore();
            X509Certificate[] chain = credentials.chain().toArray(X509Certificate[]::new);
            store.setKeyEntry("own", credentials.key(), new char[0], chain);
            KeyManagerFactory factory =
                    KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(store, new char[0]);
            return factory.getKeyManagers();
        } catch (GeneralSecurityException e) {
            throw failure(new Phrase("the client certificate cannot be used: {reason}"), e);
        }
    }

    static TrustManager[] trusted(List<X509Certificate> certificates) throws IOException {
        try {
            KeyStore store = emptyStore();
            for (X509Certificate certificate : certificates) {
                store.setCertificateEntry(String.valueOf(store.size()), certificate);
            }
            TrustManagerFactory factory =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return factory.getTrustManagers();
        } catch (GeneralSecurityException e) {
            throw failure(new Phrase("the trusted certificates cannot be used: {reason}"), e);
        }
    }

    /** Returns an exception with this text. Fills {@code {reason}} with the cause's message. */
    static IOException failure(Phrase text, GeneralSecurityException cause) {
        return new PhrasedException(text.with("reason", Phrase.messageOf(cause)), cause);
    }

    private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static final class AnyCertificate extends X509ExtendedTrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
