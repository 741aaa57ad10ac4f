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
 * Identity of the command line at the node of a data folder that its user can read.
 *
 * @param token with which it may do everything
 * @param certificate accepted from it; absent if clients need none
 */
public record OperatorAccess(
        HttpAuthenticator.Secret token, Optional<X509Certificate> certificate) {
    /** Generates new secrets, which are valid until the next start, and writes them. */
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
