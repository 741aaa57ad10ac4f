package dev.pharos.server.spi.login;

import dev.pharos.core.model.Phrase;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The company's login service, such as Keycloak. Thread-safe. The methods that throw {@link
 * SignInException} may block.
 */
public interface IdentityProvider {
    /** The place of all findings about the provider. */
    Phrase PLACE = new Phrase("single sign-on");

    /**
     * The content of a verified token.
     *
     * @param subject the id of the person or program at the issuer. Unlike the name, it never
     *     changes.
     * @param groups the values of the roles claim, or empty if the token has no such claim
     * @param doubt the problem because of which {@code groups} may be wrong, such as an error of
     *     the provider. The roles of an existing account must then stay as they are.
     * @param claimNames the names of all claims, for error messages
     * @param validUntilMillis the time until which the token is accepted
     */
    record Identity(
            String issuer,
            String subject,
            String name,
            Optional<List<String>> groups,
            Optional<SignInException> doubt,
            List<String> claimNames,
            long validUntilMillis) {}

    /**
     * A login that a browser has begun.
     *
     * @param secret a random value that only this browser knows
     * @param callback the redirect address, to which the provider sends the browser after the login
     */
    record Attempt(String secret, URI callback) {
        /** Leaves out the secret, because this text may be written to the log file. */
        @Override
        public String toString() {
            return callback.toString();
        }
    }

    /** Returns the address of the provider's login page. */
    URI begin(Attempt attempt) throws SignInException;

    /**
     * Finishes a login. {@code response} is the query string with which the browser has returned.
     */
    Identity finish(Attempt attempt, String response) throws SignInException;

    /** Verifies a JWT that a program has sent. */
    Identity verify(String token) throws SignInException;

    /**
     * Returns a number that changes when the provider withdraws a signing key. Cached tokens must
     * then be verified again.
     */
    int keysVersion();

    /** Returns the address of the provider's logout page, if it is known. */
    Optional<URI> logoutPage();
}
