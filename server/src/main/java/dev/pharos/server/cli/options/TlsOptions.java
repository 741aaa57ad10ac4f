package dev.pharos.server.cli.options;

import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.tls.CertificateFiles;
import dev.pharos.server.tls.ClientTls;
import dev.pharos.server.tls.NamedFile;
import dev.pharos.server.tls.TrustFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Certificates for a node that {@code --server} names; curl has the same options. */
public final class TlsOptions {
    private static final String CA = "--cacert";
    private static final String CERTIFICATE = "--cert";
    private static final String KEY = "--key";

    @Option(
            names = CA,
            paramLabel = "FILE",
            description = "Certificates that have signed that of the node, for https://.")
    private Optional<Path> ca = Optional.empty();

    @Option(
            names = CERTIFICATE,
            paramLabel = "FILE",
            description =
                    "Own certificate, for a node that requires one: PEM, or a key store. A password"
                            + " is read from PHAROS_KEY_PASSWORD.")
    private Optional<Path> certificate = Optional.empty();

    @Option(
            names = KEY,
            paramLabel = "FILE",
            description = "Private key of that certificate, if it is in another file.")
    private Optional<Path> key = Optional.empty();

    /** Returns the TLS for a node; empty if no option is given. */
    Optional<ClientTls> read() throws IOException {
        if (key.isPresent() && certificate.isEmpty()) {
            throw new IOException(KEY + " needs its certificate (expected: " + CERTIFICATE + ")");
        }
        if (ca.isEmpty() && certificate.isEmpty()) {
            return Optional.empty();
        }
        String password = TargetNode.variable("PHAROS_KEY_PASSWORD").orElse("");
        return Optional.of(
                new ClientTls(
                        ca.map(file -> new TrustFile(new NamedFile(CA, file), password)),
                        certificate.map(file -> own(file, password))));
    }

    private CertificateFiles own(Path file, String password) {
        return new CertificateFiles(
                new NamedFile(CERTIFICATE, file),
                key.map(other -> new NamedFile(KEY, other)),
                new CertificateFiles.Passwords(password, password),
                "");
    }

    /** Returns the TLS for the node of a data folder, with the certificate that it has issued. */
    static ClientTls ofOwnNode(Path folder) {
        return new ClientTls(
                Optional.empty(),
                DataFolder.operatorCertificate(folder)
                        .map(
                                file ->
                                        new CertificateFiles(
                                                new NamedFile("the node's data folder", file),
                                                Optional.empty(),
                                                CertificateFiles.Passwords.NONE,
                                                "")));
    }
}
