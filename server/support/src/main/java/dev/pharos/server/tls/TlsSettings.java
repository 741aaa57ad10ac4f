package dev.pharos.server.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The TLS settings of one port.
 *
 * @param trust the trusted certificates, or empty to trust only this node's own certificate chain
 * @param clients whether clients have to present a certificate
 * @param operator the certificate of the command line, which is trusted in addition to {@code
 *     trust}
 * @param isPlainAllowed whether clients may also use the port without TLS
 * @param algorithms the allowed protocols and ciphers
 */
public record TlsSettings(
        CertificateFiles files,
        Optional<TrustFile> trust,
        ClientCertificate clients,
        Optional<X509Certificate> operator,
        boolean isPlainAllowed,
        Algorithms algorithms) {
    /** Whether clients have to authenticate themselves with a certificate. */
    public enum ClientCertificate {
        NONE,
        WANT,
        NEED
    }

    /**
     * The allowed protocol versions and cipher suites. An empty list selects the JDK's defaults.
     */
    public record Algorithms(List<String> protocols, List<String> ciphers) {}

    /**
     * Returns a copy of these settings that also trusts the given client certificate of the
     * command-line tool.
     */
    public TlsSettings with(Optional<X509Certificate> other) {
        return new TlsSettings(files, trust, clients, other, isPlainAllowed, algorithms);
    }

    List<NamedFile> allFiles() {
        return Stream.concat(files.files().stream(), trust.stream().map(TrustFile::file)).toList();
    }
}
