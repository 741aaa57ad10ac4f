package dev.pharos.server.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationResponse;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.Secrets;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.login.IdentityProvider;
import dev.pharos.server.spi.login.SignInException;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the authorization code flow of OpenID Connect.
 *
 * <p>The state, the nonce and the PKCE verifier are hashes of a secret that only the browser keeps.
 * So no other browser can finish the login, and the nodes need no shared session.
 */
public final class OidcProvider implements IdentityProvider {
    private static final Logger LOG = LoggerFactory.getLogger(OidcProvider.class);
    private static final Pattern NAMES_REDIRECT =
            Pattern.compile("(?i)redirect.ur[il]|callback url");
    private static final Phrase OTHER_LOGIN =
            new Phrase(
                    "the provider's response does not belong to the login in this browser tab. Sign"
                            + " in again");
    private static final Phrase REFUSED =
            new Phrase("the identity provider has refused the login: {reason}");
    private static final Phrase NO_ID_TOKEN =
            new Phrase(
                    "the identity provider has sent no valid ID token. Allow the scope openid for"
                            + " this client at the provider");
    private static final Phrase NO_USER_INFO =
            new Phrase(
                    "your roles are unknown, because {address} of the identity provider has not"
                            + " returned your claims as JSON (HTTP {status}). Your account is"
                            + " unchanged. Sign in again. If the error remains, ask an operator to"
                            + " set nacos.core.auth.plugin.oidc.roles-claim to a claim of the ID"
                            + " token");

    private final OidcSettings settings;
    private final ProviderHttp http;
    private final ProviderDiscovery discovery;
    private final JwtChecks checks;
    private final ClaimReader claims;
    private volatile boolean isClientAccepted;

    /** The redirect address of the last successful login. It needs no further check. */
    private volatile Optional<URI> workingCallback = Optional.empty();

    /** Reads the trusted certificates, but does not contact the provider yet. */
    public OidcProvider(NodeRuntime runtime, OidcSettings settings, Findings findings)
            throws IOException {
        this.settings = settings;
        this.http = new ProviderHttp(settings.trusted(), findings);
        this.discovery = new ProviderDiscovery(runtime, settings, http);
        this.checks = new JwtChecks(runtime, settings.clientId(), discovery, http);
        this.claims = new ClaimReader(settings, http);
    }

    /**
     * Loads the keys again and updates the findings. Blocks.
     *
     * <p>Until the provider has accepted the client secret, this method also redeems an invented
     * code. The provider's error then shows whether the secret is wrong.
     */
    public void check() {
        try {
            discovery.reload();
            if (!isClientAccepted) {
                redeem(
                        new AuthorizationCode("pharos-checks-its-client-secret"),
                        new Attempt(Secrets.random(), URI.create("http://127.0.0.1/")));
            }
        } catch (SignInException _) {
            // The problem has been reported as a finding.
        } catch (RuntimeException e) { // a strange response must not stop the node
            LOG.warn("cannot check the identity provider {}", settings.issuer(), e);
        }
    }

    @Override
    public URI begin(Attempt attempt) throws SignInException {
        Scope scope = Scope.parse("openid " + settings.scope());
        var request =
                new AuthenticationRequest.Builder(
                                ResponseType.CODE,
                                scope,
                                new ClientID(settings.clientId()),
                                attempt.callback())
                        .endpointURI(discovery.reload().metadata().getAuthorizationEndpointURI())
                        .state(state(attempt))
                        .nonce(nonce(attempt))
                        .codeChallenge(verifier(attempt), CodeChallengeMethod.S256);
        URI page = request.build().toURI();
        if (!workingCallback.equals(Optional.of(attempt.callback()))) {
            checkCallback(request.prompt(new Prompt(Prompt.Type.NONE)).build().toURI());
        }
        return page;
    }

    /**
     * Asks the provider whether it accepts the redirect address. The provider would not send the
     * browser back with this error, so the login page could not explain it.
     */
    private void checkCallback(URI page) throws SignInException {
        try {
            HTTPResponse response = http.sendQuietly(new HTTPRequest(HTTPRequest.Method.GET, page));
            if (response.getStatusCode() == HTTPResponse.SC_BAD_REQUEST
                    && NAMES_REDIRECT.matcher(String.valueOf(response.getBody())).find()) {
                // After a successful login, the settings are known to work. A visitor who uses
                // another address must not alarm the operator.
                Findings.Finding refused = FindingKind.SSO_REDIRECT_REFUSED.at(PLACE);
                throw workingCallback.isEmpty()
                        ? http.report(refused)
                        : new SignInException(refused);
            }
            http.withdraw(FindingKind.SSO_REDIRECT_REFUSED);
        } catch (IOException _) {
            // The login page may be reachable only for browsers.
        }
    }

    @Override
    public Identity finish(Attempt attempt, String response) throws SignInException {
        OIDCTokens tokens = tokensIn(redeem(codeIn(response, attempt), attempt));
        JWTClaimsSet idToken = checks.idToken(tokens.getIDTokenString(), nonce(attempt));
        workingCallback = Optional.of(attempt.callback());
        http.withdraw(FindingKind.SSO_REDIRECT_REFUSED);

        List<Map<String, Object>> further = new ArrayList<>();
        Optional<SignInException> failure = Optional.empty();
        try {
            further.add(accessClaims(tokens, idToken.getSubject()));
        } catch (SignInException e) {
            failure = Optional.of(e);
        }
        try {
            further.add(userInfo(tokens, idToken.getSubject()));
        } catch (SignInException e) {
            failure = Optional.of(e);
        }
        return claims.read(idToken, further, failure);
    }

    private AuthorizationCode codeIn(String query, Attempt attempt) throws SignInException {
        AuthorizationResponse response;
        try {
            response =
                    AuthorizationResponse.parse(
                            attempt.callback(), URLUtils.parseParameters(query));
        } catch (ParseException | IllegalArgumentException _) {
            throw new SignInException(OTHER_LOGIN);
        }
        if (!state(attempt).equals(response.getState())
                || (response.getIssuer() != null
                        && !response.getIssuer().equals(discovery.get().metadata().getIssuer()))) {
            throw new SignInException(OTHER_LOGIN);
        }
        if (!response.indicatesSuccess()) {
            throw new SignInException(
                    REFUSED.with("reason", describe(response.toErrorResponse().getErrorObject())));
        }
        return Optional.ofNullable(response.toSuccessResponse().getAuthorizationCode())
                .orElseThrow(() -> new SignInException(OTHER_LOGIN));
    }

    /**
     * Sends a code to the token endpoint. Fails if the provider refuses the client id or the client
     * secret.
     */
    private HTTPResponse redeem(AuthorizationCode code, Attempt attempt) throws SignInException {
        var grant = new AuthorizationCodeGrant(code, attempt.callback(), verifier(attempt));
        HTTPResponse response = http.send(tokenRequest(grant).build().toHTTPRequest());
        ErrorObject error = ErrorObject.parse(response);
        if (response.getStatusCode() == HTTPResponse.SC_UNAUTHORIZED
                || "invalid_client".equals(error.getCode())) {
            isClientAccepted = false;
            throw http.report(
                    FindingKind.SSO_CLIENT_REFUSED
                            .at(IdentityProvider.PLACE)
                            .with("client", settings.clientId())
                            .with("reason", describe(error)));
        }
        isClientAccepted = true;
        http.withdraw(FindingKind.SSO_CLIENT_REFUSED);
        return response;
    }

    private TokenRequest.Builder tokenRequest(AuthorizationCodeGrant grant) throws SignInException {
        OIDCProviderMetadata metadata = discovery.get().metadata();
        ClientID id = new ClientID(settings.clientId());
        if (settings.secret().isEmpty()) {
            return new TokenRequest.Builder(metadata.getTokenEndpointURI(), id, grant);
        }
        Secret secret = new Secret(settings.secret());
        List<ClientAuthenticationMethod> methods = metadata.getTokenEndpointAuthMethods();
        boolean takesBasic =
                methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC);
        return new TokenRequest.Builder(
                metadata.getTokenEndpointURI(),
                takesBasic ? new ClientSecretBasic(id, secret) : new ClientSecretPost(id, secret),
                grant);
    }

    private static OIDCTokens tokensIn(HTTPResponse response) throws SignInException {
        if (!response.indicatesSuccess()) {
            throw new SignInException(
                    REFUSED.with("reason", describe(ErrorObject.parse(response))));
        }
        try {
            return Optional.of(OIDCTokenResponse.parse(response).getOIDCTokens())
                    .filter(tokens -> tokens.getIDTokenString() != null)
                    .orElseThrow(() -> new SignInException(NO_ID_TOKEN));
        } catch (ParseException _) {
            throw new SignInException(NO_ID_TOKEN);
        }
    }

    /**
     * Returns the claims of the access token if it is a JWT for this client. Keycloak puts the
     * roles only there. Fails if the provider's keys cannot be loaded.
     */
    private Map<String, Object> accessClaims(OIDCTokens tokens, String subject)
            throws SignInException {
        try {
            JWTClaimsSet access = checks.accessToken(tokens.getAccessToken().getValue());
            return subject.equals(access.getSubject()) ? access.getClaims() : Map.of();
        } catch (SignInException e) {
            if (e.fault() instanceof Fault.Unavailable) {
                throw e;
            }
            return Map.of();
        }
    }

    /**
     * Returns the claims of the UserInfo endpoint, or no claims if the provider has no such
     * endpoint. Fails if the answer is anything but the claims of this subject.
     */
    private Map<String, Object> userInfo(OIDCTokens tokens, String subject) throws SignInException {
        URI endpoint = discovery.get().metadata().getUserInfoEndpointURI();
        if (!discovery.isUsable(endpoint)) {
            return Map.of();
        }
        HTTPResponse response =
                http.send(new UserInfoRequest(endpoint, tokens.getAccessToken()).toHTTPRequest());
        try {
            Map<String, Object> sent =
                    response.indicatesSuccess() ? response.getBodyAsJSONObject() : Map.of();
            if (subject.equals(sent.get("sub"))) {
                return sent;
            }
        } catch (ParseException _) {
            // The error below covers this case too.
        }
        LOG.info(
                "the provider has sent no UserInfo: endpoint={} status={}",
                endpoint,
                response.getStatusCode());
        throw new SignInException(
                NO_USER_INFO.with("address", endpoint).with("status", response.getStatusCode()));
    }

    @Override
    public Identity verify(String token) throws SignInException {
        return claims.read(checks.accessToken(token), List.of(), Optional.empty());
    }

    @Override
    public int keysVersion() {
        return discovery.last().map(ProviderDiscovery.Published::keysVersion).orElse(0);
    }

    @Override
    public Optional<URI> logoutPage() {
        return discovery.last().map(published -> published.metadata().getEndSessionEndpointURI());
    }

    private static Phrase describe(ErrorObject error) {
        return ForeignText.of(
                Objects.requireNonNullElse(error.getCode(), "HTTP " + error.getHTTPStatusCode())
                        + (error.getDescription() == null ? "" : ", " + error.getDescription()));
    }

    private static State state(Attempt attempt) {
        return new State(Secrets.hash("state " + attempt.secret()));
    }

    private static Nonce nonce(Attempt attempt) {
        return new Nonce(Secrets.hash("nonce " + attempt.secret()));
    }

    private static CodeVerifier verifier(Attempt attempt) {
        return new CodeVerifier(Secrets.hash("verifier " + attempt.secret()));
    }
}
