package dev.pharos.server.oidc;

import dev.pharos.server.tls.TrustFile;
import java.util.Optional;

/**
 * The settings for an OpenID Connect provider.
 *
 * @param secret the client secret, or an empty string for a public client
 * @param trusted the certificates to trust, or empty to use Java's certificate authorities
 */
public record OidcSettings(
        String issuer,
        String clientId,
        String secret,
        String scope,
        String userClaim,
        String rolesClaim,
        Optional<TrustFile> trusted) {
    /** How many seconds the clocks of the provider and the node may differ. */
    static final int SKEW_SECONDS = 60;

    /** Leaves out the secret, because this text may be written to the log file. */
    @Override
    public String toString() {
        return clientId + " at " + issuer;
    }
}
