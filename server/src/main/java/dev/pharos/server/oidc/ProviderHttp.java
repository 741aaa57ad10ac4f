package dev.pharos.server.oidc;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.login.IdentityProvider;
import dev.pharos.server.spi.login.SignInException;
import dev.pharos.server.tls.TrustFile;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/** Sends requests to the provider, and reports its problems as findings. Thread-safe. */
final class ProviderHttp {
    private static final int TIMEOUT_MILLIS = 5_000;

    private final Findings findings;
    private final Optional<SSLSocketFactory> tls;

    ProviderHttp(Optional<TrustFile> trusted, Findings findings) throws IOException {
        this.findings = findings;
        this.tls =
                trusted.isPresent() ? Optional.of(trusted.get().socketFactory()) : Optional.empty();
    }

    HTTPResponse get(URI address) throws SignInException {
        try {
            return send(new HTTPRequest(HTTPRequest.Method.GET, address));
        } catch (RuntimeException e) { // the address is not a valid URL
            throw unreachable(address, Phrase.of(e));
        }
    }

    /**
     * Sends a request and waits for the response. Redirects are not followed, because a request can
     * contain secrets.
     */
    HTTPResponse send(HTTPRequest request) throws SignInException {
        try {
            HTTPResponse response = sendQuietly(request);
            if (response.getStatusCode() >= HTTPResponse.SC_SERVER_ERROR) {
                throw unreachable(request.getURI(), Phrase.of("HTTP " + response.getStatusCode()));
            }
            return response;
        } catch (IOException | RuntimeException e) {
            throw unreachable(
                    request.getURI(),
                    ForeignText.of(e.getClass().getSimpleName() + ": " + e.getMessage(), e));
        }
    }

    /** Works like {@link #send}, but reports no finding. */
    HTTPResponse sendQuietly(HTTPRequest request) throws IOException {
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        request.setFollowRedirects(false);
        tls.ifPresent(request::setSSLSocketFactory);
        return request.send();
    }

    SignInException unreachable(URI address, Phrase reason) {
        return report(FindingKind.SSO_UNREACHABLE, address, reason);
    }

    /** Reports a finding, and returns the exception that explains it to the caller. */
    SignInException report(FindingKind kind, Object... values) {
        Findings.Finding finding = kind.at(IdentityProvider.PLACE, values);
        findings.report(finding);
        return new SignInException(finding);
    }

    void withdraw(FindingKind kind) {
        findings.withdraw(kind, IdentityProvider.PLACE.english());
    }
}
