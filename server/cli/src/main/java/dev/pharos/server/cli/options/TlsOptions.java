package dev.pharos.server.cli.options;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.tls.CertificateFiles;
import dev.pharos.server.tls.ClientTls;
import dev.pharos.server.tls.NamedFile;
import dev.pharos.server.tls.TrustFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The TLS options for a node that is selected with {@code --server}. They have the same names as in
 * curl.
 */
public final class TlsOptions {
    private static final String CA = "--cacert";
    private static final String CERTIFICATE = "--cert";
    private static final String KEY = "--key";

    @Option(
            names = CA,
            paramLabel = "FILE",
            description =
                    "The CA certificates that are used to verify the node's certificate over"
                            + " HTTPS.")
    private Optional<Path> ca = Optional.empty();

    @Option(
            names = CERTIFICATE,
            paramLabel = "FILE",
            description =
                    "Your client certificate, as a PEM file or a key store, if the node requires"
                            + " one. Its password is read from PHAROS_KEY_PASSWORD.")
    private Optional<Path> certificate = Optional.empty();

    @Option(
            names = KEY,
            paramLabel = "FILE",
            description = "The private key for --cert, if the key is in a separate file.")
    private Optional<Path> key = Optional.empty();

    /**
     * Returns a client for a node's address. With a TLS option, the default scheme is HTTPS.
     *
     * @param source the option or the variable that gave the address, for error messages
     */
    public NodeClient client(String source, String server) throws IOException {
        if (key.isPresent() && certificate.isEmpty()) {
            throw new PhrasedException(
                    new Phrase(
                                    "{key} was given without a client certificate (add"
                                            + " {certificate})")
                            .with("key", KEY)
                            .with("certificate", CERTIFICATE));
        }
        if (ca.isEmpty() && certificate.isEmpty()) {
            return NodeClient.forAddress(source, server);
        }
        String password = System.getenv().getOrDefault("PHAROS_KEY_PASSWORD", "");
        var trusted = ca.map(file -> new TrustFile(new NamedFile(CA, file), password));
        return NodeClient.forAddress(source, server.contains("://") ? server : "https://" + server)
                .withTls(new ClientTls(trusted, certificate.map(file -> own(file, password))));
    }

    private CertificateFiles own(Path file, String password) {
        return new CertificateFiles(
                new NamedFile(CERTIFICATE, file),
                key.map(other -> new NamedFile(KEY, other)),
                new CertificateFiles.Passwords(password, password),
                "");
    }

    /**
     * Returns the TLS settings for the node that runs on a data folder. They use the client
     * certificate that the node has written into that folder.
     */
    static ClientTls ofOwnNode(Path folder) {
        Optional<Path> certificate = DataFolder.operatorCertificate(folder);
        return new ClientTls(Optional.empty(), certificate.map(TlsOptions::issued));
    }

    private static CertificateFiles issued(Path file) {
        NamedFile named = new NamedFile(new Phrase("the node's data folder"), file);
        return new CertificateFiles(named, Optional.empty(), CertificateFiles.Passwords.NONE, "");
    }
}
