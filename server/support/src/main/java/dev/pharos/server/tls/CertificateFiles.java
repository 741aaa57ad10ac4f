package dev.pharos.server.tls;

import dev.pharos.core.model.Phrase;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files with a certificate and its private key. They can be PEM files, or a PKCS12 or JKS key
 * store. The format is detected from the content.
 *
 * @param certificate the certificate chain in PEM, or the key store
 * @param key the private key in PEM, or empty if the key is in the certificate file
 * @param passwords the passwords of the key store and of the key
 * @param alias the key store entry to use, or an empty string for the first entry with a key
 */
public record CertificateFiles(
        NamedFile certificate, Optional<NamedFile> key, Passwords passwords, String alias) {
    /** The passwords of the key store and of the key. An empty string means no password. */
    public record Passwords(String store, String key) {
        public static final Passwords NONE = new Passwords("", "");

        @Override
        public String toString() {
            return "******";
        }
    }

    List<NamedFile> files() {
        return Stream.concat(Stream.of(certificate), key.stream()).toList();
    }

    /**
     * Reads the files.
     *
     * @throws IOException with a one-line message that names the setting, the file and the problem
     */
    Credentials load() throws IOException {
        byte[] content = certificate.read();
        Credentials loaded = Pem.isPem(content) ? pem(content) : store(content);
        if (!loaded.match()) {
            throw key.orElse(certificate)
                    .refused(
                            new Phrase(
                                            "the private key does not match the certificate"
                                                    + " {certificate}")
                                    .with("certificate", loaded));
        }
        return loaded;
    }

    private Credentials pem(byte[] content) throws IOException {
        List<X509Certificate> chain = Pem.certificates(certificate, content);
        NamedFile source = key.orElse(certificate);
        byte[] keyContent = key.isPresent() ? source.read() : content;
        String algorithm = chain.getFirst().getPublicKey().getAlgorithm();
        return new Credentials(Pem.key(source, keyContent, passwords.key(), algorithm), chain);
    }

    private Credentials store(byte[] content) throws IOException {
        KeyStore store = open(certificate, content, passwords.store());
        String password = passwords.key().isEmpty() ? passwords.store() : passwords.key();
        try {
            for (String name : Collections.list(store.aliases())) {
                if ((alias.isEmpty() || name.equalsIgnoreCase(alias))
                        && store.getKey(name, password.toCharArray()) instanceof PrivateKey found) {
                    return new Credentials(found, x509(store.getCertificateChain(name)));
                }
            }
            throw certificate.refused(
                    alias.isEmpty()
                            ? new Phrase("the key store has no private key")
                            : new Phrase(
                                            "the key store has no private key with the alias"
                                                    + " {alias}")
                                    .with("alias", alias));
        } catch (UnrecoverableKeyException _) {
            throw certificate.refused(new Phrase("the password of the private key is wrong"));
        } catch (GeneralSecurityException e) {
            throw certificate.refused(new Phrase("the key store is damaged: {reason}"), e);
        }
    }

    /** Opens a key store. The JDK detects from the content whether it is PKCS12 or JKS. */
    static KeyStore open(NamedFile file, byte[] content, String password) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(new ByteArrayInputStream(content), password.toCharArray());
            return store;
        } catch (IOException e) {
            throw file.refused(
                    e.getCause() instanceof UnrecoverableKeyException
                            ? new Phrase("the password of the key store is wrong")
                            : new Phrase("it is neither PEM nor a PKCS12 or JKS key store"));
        } catch (GeneralSecurityException e) {
            throw file.refused(new Phrase("the key store cannot be read: {reason}"), e);
        }
    }

    private static List<X509Certificate> x509(Certificate[] chain) {
        return Arrays.stream(chain).map(X509Certificate.class::cast).toList();
    }
}
