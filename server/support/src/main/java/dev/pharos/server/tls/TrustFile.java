package dev.pharos.server.tls;

import dev.pharos.core.model.Phrase;
import java.io.IOException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;

/**
 * A PEM file or key store with trusted certificates. Certificates that are signed by them are
 * trusted too.
 *
 * @param password the password of the key store, or an empty string if it has none
 */
public record TrustFile(NamedFile file, String password) {
    /**
     * Reads the file.
     *
     * @throws IOException with a one-line message that names the setting, the file and the problem
     */
    public List<X509Certificate> load() throws IOException {
        byte[] content = file.read();
        if (Pem.isPem(content)) {
            return Pem.certificates(file, content);
        }
        KeyStore store = CertificateFiles.open(file, content, password);
        List<X509Certificate> trusted = new ArrayList<>();
        try {
            for (String name : Collections.list(store.aliases())) {
                if (store.getCertificate(name) instanceof X509Certificate one) {
                    trusted.add(one);
                }
            }
        } catch (KeyStoreException e) {
            throw file.refused(new Phrase("the key store cannot be read: {reason}"), e);
        }
        if (trusted.isEmpty()) {
            throw file.refused(new Phrase("the key store contains no certificate"));
        }
        return trusted;
    }

    /** Returns a context for clients that trust only the certificates in this file. */
    public SSLContext context() throws IOException {
        TrustedCertificates trusted = new TrustedCertificates(load());
        try {
            return trusted.context();
        } catch (IOException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw file.refused(new Phrase("the certificates cannot be used: {reason}"), cause);
        }
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
