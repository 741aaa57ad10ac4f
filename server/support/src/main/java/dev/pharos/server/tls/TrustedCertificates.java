package dev.pharos.server.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The certificates that a link trusts.
 *
 * @param all the certificates, or an empty list for the JDK's certificate authorities
 */
public record TrustedCertificates(List<X509Certificate> all) {
    /** Parses certificates in PEM format. An empty text gives an empty list. */
    public static TrustedCertificates parse(String pem) throws IOException {
        NamedFile source = new NamedFile("--trust", Path.of("FILE"));
        return new TrustedCertificates(
                pem.isEmpty() ? List.of() : Pem.certificates(source, pem.getBytes(UTF_8)));
    }

    /** Returns the context for connections that verify the server with these certificates. */
    public SSLContext context() throws IOException {
        return ClientTls.context(
                new KeyManager[0], all.isEmpty() ? new TrustManager[0] : ClientTls.trusted(all));
    }

    /** Returns the certificates in PEM format. */
    public String pem() throws IOException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate one : all) {
            try {
                String body = Base64.getMimeEncoder().encodeToString(one.getEncoded());
                text.append("-----BEGIN CERTIFICATE-----\n")
                        .append(body)
                        .append("\n-----END CERTIFICATE-----\n");
            } catch (CertificateEncodingException e) {
                throw ClientTls.failure(new Phrase("a certificate cannot be encoded: {reason}"), e);
            }
        }
        return text.toString();
    }
}
