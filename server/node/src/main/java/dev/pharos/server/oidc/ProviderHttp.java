package dev.pharos.server.oidc;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.httpclient.HttpSender;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.login.IdentityProvider;
import dev.pharos.server.spi.login.SignInException;
import dev.pharos.server.tls.TrustFile;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Sends requests to the provider, and reports its problems as findings. Thread-safe.
 *
 * <p>Each answer is limited in size and in time, and is never decompressed. The callers limit the
 * number of answers: a node runs a few logins and one load of the keys at a time.
 */
final class ProviderHttp {
    /** The time for a whole exchange, from connecting to the last byte of the answer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final int ANSWER_MAX_KB = 256;

    private final Findings findings;
    private final Optional<SSLContext> tls;

    ProviderHttp(Optional<TrustFile> trusted, Findings findings) throws IOException {
        this.findings = findings;
        this.tls = trusted.isPresent() ? Optional.of(trusted.get().context()) : Optional.empty();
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
        } catch (PhrasedException e) {
            throw unreachable(request.getURI(), e.phrase());
        }
    }

    /** Works like {@link #send}, but reports no finding. */
    HTTPResponse sendQuietly(HTTPRequest request) throws PhrasedException {
        // Nimbus' own client reads answers without a limit, and its timeout restarts with each
        // byte.
        try (var sender = new HttpSender(/* usesProxy= */ true, tls, TIMEOUT, TIMEOUT)) {
            return converted(sender.send(converted(request), ProviderHttp::checkSize));
        } catch (IOException | RuntimeException e) {
            throw new PhrasedException(reason(e));
        }
    }

    private static HttpRequest converted(HTTPRequest request) {
        HttpRequest.Builder builder =
                HttpRequest.newBuilder(request.getURI())
                        .header("Accept", "application/json, */*;q=0.5")
                        .method(
                                request.getMethod().name(),
                                request.getBody() == null
                                        ? BodyPublishers.noBody()
                                        : BodyPublishers.ofString(request.getBody()));
        request.getHeaderMap()
                .forEach((name, values) -> values.forEach(one -> builder.header(name, one)));
        return builder.build();
    }

    private static HTTPResponse converted(HttpResponse<String> answer) {
        var response = new HTTPResponse(answer.statusCode());
        for (var header : answer.headers().map().entrySet()) {
            response.setHeader(header.getKey(), header.getValue().toArray(String[]::new));
        }
        response.setBody(answer.body());
        return response;
    }

    private static void checkSize(long bytes) throws PhrasedException {
        if (bytes > ANSWER_MAX_KB << 10) {
            throw new PhrasedException(
                    new Phrase("the answer is larger than {size} KB").with("size", ANSWER_MAX_KB));
        }
    }

    private static Phrase reason(Exception failure) {
        return switch (failure) {
            case PhrasedException own -> own.phrase();
            case HttpTimeoutException _ ->
                    new Phrase("no complete answer within {seconds} seconds")
                            .with("seconds", TIMEOUT.toSeconds());
            case ConnectException _ when failure.getMessage() == null ->
                    StageFailures.root(failure) instanceof UnresolvedAddressException
                            ? new Phrase("the host name cannot be resolved")
                            : new Phrase("the connection was refused");
            default ->
                    ForeignText.of(
                            failure.getClass().getSimpleName() + ": " + failure.getMessage(),
                            failure);
        };
    }

    SignInException unreachable(URI address, Phrase reason) {
        return report(
                FindingKind.SSO_UNREACHABLE
                        .at(IdentityProvider.PLACE)
                        .with("address", address)
                        .with("reason", reason));
    }

    /** Reports that the clocks of the provider and this node differ by this many seconds. */
    SignInException wrongClock(long seconds) {
        return report(FindingKind.SSO_CLOCK.at(IdentityProvider.PLACE).with("seconds", seconds));
    }

    /** Reports a finding, and returns the exception that explains it to the caller. */
    SignInException report(Findings.Finding finding) {
        findings.report(finding);
        return new SignInException(finding);
    }

    void withdraw(FindingKind kind) {
        findings.withdraw(kind, IdentityProvider.PLACE.english());
    }
}
