package dev.pharos.server.bootstrap.node;

import dev.pharos.server.api.auth.HttpAuthenticator;
import dev.pharos.server.bootstrap.ports.TlsPorts;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.tls.OperatorCertificate;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * The credentials with which the {@code pharos} command logs in to a local node. They are stored in
 * the data folder, so only users who can read that folder can use them.
 *
 * @param token the token that grants all rights
 * @param certificate the command's client certificate, or empty if clients need no certificate
 */
public record OperatorAccess(
        HttpAuthenticator.Secret token, Optional<X509Certificate> certificate) {
    /**
     * Generates new credentials and writes them to the data folder. The credentials are valid until
     * the node restarts.
     */
    public static OperatorAccess generate(DataFolder folder, Settings settings) throws IOException {
        HttpAuthenticator.Secret token = new HttpAuthenticator.Secret(folder.makeOperatorToken());
        if (!new TlsPorts(settings).isClientCertificateNeeded()) {
            return new OperatorAccess(token, Optional.empty());
        }
        OperatorCertificate generated = OperatorCertificate.generate();
        folder.writeOperatorCertificate(generated.pem());
        return new OperatorAccess(token, Optional.of(generated.certificate()));
    }
}
