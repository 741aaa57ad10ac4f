package dev.pharos.server.storage.dialect;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.sql.SQLException;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.HostAddress;
import org.mariadb.jdbc.client.tls.MariaDbX509DeferredIdentityTrustManager;
import org.mariadb.jdbc.export.ExceptionFactory;
import org.mariadb.jdbc.plugin.tls.main.DefaultTlsSocketPlugin;

/**
 * Ends the TLS handshake if the URL asks for verification and the server's certificate is not
 * trusted, as Connector/J does.
 *
 * <p>By default, the MariaDB driver logs in to such a server, and accepts it if it proves that it
 * knows the password. The driver loads this class as a service.
 */
public final class StrictTlsPlugin extends DefaultTlsSocketPlugin {
    static final String TYPE = "pharos-strict";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public TrustManager[] getTrustManager(
            Configuration conf, ExceptionFactory exceptionFactory, HostAddress hostAddress)
            throws SQLException {
        return Stream.of(super.getTrustManager(conf, exceptionFactory, hostAddress))
                .map(
                        manager ->
                                manager instanceof MariaDbX509DeferredIdentityTrustManager lenient
                                        ? new Strict(lenient)
                                        : manager)
                .toArray(TrustManager[]::new);
    }

    private record Strict(MariaDbX509DeferredIdentityTrustManager lenient)
            implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType)
                throws CertificateException {
            lenient.checkServerTrusted(chain, authType);
            // The driver keeps a fingerprint only if the verification has failed.
            if (lenient.getFingerprint() != null) {
                throw new CertificateException(
                        "the certificate of the server is not trusted; add its issuer to"
                                + " the key store that trustCertificateKeyStoreUrl names");
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType)
                throws CertificateException {
            lenient.checkClientTrusted(chain, authType);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return lenient.getAcceptedIssuers();
        }
    }
}
