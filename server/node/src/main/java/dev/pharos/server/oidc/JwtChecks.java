package dev.pharos.server.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.validators.IDTokenClaimsVerifier;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.login.SignInException;
import java.text.ParseException;
import java.util.Optional;
import java.util.Set;

/**
 * Verifies the provider's tokens with Nimbus. Thread-safe. The methods block if the keys must be
 * loaded.
 */
record JwtChecks(
        NodeRuntime runtime, String clientId, ProviderDiscovery discovery, ProviderHttp http) {
    private static final int LENGTH_MAX = 32 << 10;

    /**
     * Contains only asymmetric algorithms. With HMAC, everybody who can verify a token could also
     * forge it.
     */
    private static final Set<JWSAlgorithm> ALGORITHMS =
            Set.of(
                    JWSAlgorithm.RS256,
                    JWSAlgorithm.RS384,
                    JWSAlgorithm.RS512,
                    JWSAlgorithm.PS256,
                    JWSAlgorithm.PS384,
                    JWSAlgorithm.PS512,
                    JWSAlgorithm.ES256,
                    JWSAlgorithm.ES384,
                    JWSAlgorithm.ES512);

    private static final Phrase REFUSED =
            new Phrase("the token of the identity provider is not accepted: {reason}");
    private static final Phrase NOT_SIGNED =
            new Phrase("it must be a JWT of at most 32 KB, signed with RSA or ECDSA");
    private static final Phrase WRONG_CLAIMS =
            new Phrase(
                    "{reason} (expected: a current token from {issuer} with the audience"
                            + " {client})");

    /**
     * Verifies an access token. As in Nacos, the client id must be in the claim {@code aud} or
     * {@code azp}.
     */
    JWTClaimsSet accessToken(String token) throws SignInException {
        JWTClaimsSet claims = signedClaims(token);
        String issuer = discovery.get().metadata().getIssuer().getValue();
        String audience = clientId.equals(claims.getClaim("azp")) ? null : clientId;
        var verifier =
                new DefaultJWTClaimsVerifier<SecurityContext>(
                        audience,
                        new JWTClaimsSet.Builder().issuer(issuer).build(),
                        Set.of("sub", "exp", "iat"));
        verifier.setMaxClockSkew(OidcSettings.SKEW_SECONDS);
        try {
            // The conversion drops claims with the value null, which Nimbus would count as present.
            verifier.verify(JWTClaimsSet.parse(claims.toJSONObject(false)), null);
            return claims;
        } catch (BadJWTException | ParseException e) {
            throw wrongClaims(e);
        }
    }

    /** Verifies the ID token that the provider has just issued for a login. */
    JWTClaimsSet idToken(String token, Nonce nonce) throws SignInException {
        JWTClaimsSet claims = signedClaims(token);
        try {
            new IDTokenClaimsVerifier(
                            discovery.get().metadata().getIssuer(),
                            new ClientID(clientId),
                            nonce,
                            OidcSettings.SKEW_SECONDS)
                    .verify(claims, null);
            return claims;
        } catch (BadJWTException e) {
            if (claims.getIssueTime() == null) {
                throw wrongClaims(e);
            }
            long issuedSeconds = claims.getIssueTime().toInstant().getEpochSecond();
            long seconds = Math.abs(issuedSeconds - runtime.millis() / 1000);
            throw seconds >= OidcSettings.SKEW_SECONDS ? http.wrongClock(seconds) : wrongClaims(e);
        }
    }

    private SignInException wrongClaims(Exception failure) throws SignInException {
        return refused(
                WRONG_CLAIMS
                        .with("reason", Phrase.messageOf(failure))
                        .with("issuer", discovery.get().metadata().getIssuer())
                        .with("client", clientId));
    }

    /**
     * Verifies the signature. After a failure, the keys are loaded again, because the provider may
     * have a new key.
     */
    private JWTClaimsSet signedClaims(String token) throws SignInException {
        SignedJWT jwt =
                parse(token)
                        .filter(one -> ALGORITHMS.contains(one.getHeader().getAlgorithm()))
                        .orElseThrow(() -> refused(NOT_SIGNED));
        Optional<ProviderDiscovery.Published> known = discovery.last();
        try {
            if (known.isPresent()) {
                return verifySignature(jwt, known.get());
            }
        } catch (SignInException _) {
            // The second attempt reports the failure.
        }
        return verifySignature(jwt, discovery.reloadQuickly());
    }

    private static Optional<SignedJWT> parse(String token) {
        try {
            return token.length() > LENGTH_MAX
                    ? Optional.empty()
                    : Optional.of(SignedJWT.parse(token));
        } catch (ParseException
                | RuntimeException _) { // Nimbus refuses some headers with unchecked exceptions.
            return Optional.empty();
        }
    }

    private static JWTClaimsSet verifySignature(
            SignedJWT jwt, ProviderDiscovery.Published published) throws SignInException {
        var processor = new DefaultJWTProcessor<SecurityContext>();
        processor.setJWSTypeVerifier(
                new DefaultJOSEObjectTypeVerifier<>(
                        JOSEObjectType.JWT,
                        new JOSEObjectType("at+jwt"),
                        new JOSEObjectType("application/at+jwt"),
                        null));
        processor.setJWSKeySelector(
                new JWSVerificationKeySelector<>(
                        ALGORITHMS, new ImmutableJWKSet<>(published.keys())));
        // The callers verify the claims, because wrong claims are no reason to load the keys again.
        processor.setJWTClaimsSetVerifier(null);
        try {
            return processor.process(jwt, null);
        } catch (BadJOSEException | JOSEException | RuntimeException e) {
            throw refused(Phrase.messageOf(e));
        }
    }

    private static SignInException refused(Object reason) {
        return new SignInException(REFUSED.with("reason", reason));
    }
}
