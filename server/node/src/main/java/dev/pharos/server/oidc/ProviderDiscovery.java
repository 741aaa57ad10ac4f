package dev.pharos.server.oidc;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.login.IdentityProvider;
import dev.pharos.server.spi.login.SignInException;
import java.net.URI;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads the provider's endpoints and signing keys. The last loaded values stay in use while the
 * provider is unreachable.
 *
 * <p>The class is thread-safe. Loading blocks.
 */
final class ProviderDiscovery {
    /**
     * The minimum pause between two loads, so that invalid tokens cannot flood the provider with
     * requests.
     */
    private static final long PAUSE_MILLIS = 1_000;

    /** How long a request waits for the keys. Nacos' clients give up after three seconds. */
    private static final long WAIT_MILLIS = 2_000;

    private final NodeRuntime runtime;
    private final OidcSettings settings;
    private final ProviderHttp http;
    private volatile Optional<Published> last = Optional.empty();
    private volatile Optional<SignInException> lastFailure = Optional.empty();
    private final AtomicReference<CountDownLatch> loading =
            new AtomicReference<>(new CountDownLatch(0));
    private long nextLoadMillis = Long.MIN_VALUE;

    /**
     * The endpoints and keys of the provider.
     *
     * @param keysVersion a number that grows whenever the provider withdraws a key
     */
    record Published(OIDCProviderMetadata metadata, JWKSet keys, int keysVersion) {}

    ProviderDiscovery(NodeRuntime runtime, OidcSettings settings, ProviderHttp http) {
        this.runtime = runtime;
        this.settings = settings;
        this.http = http;
    }

    Optional<Published> last() {
        return last;
    }

    /** Returns the last loaded values, and loads them only if there are none. */
    Published get() throws SignInException {
        return last.isPresent() ? last.get() : reload();
    }

    /**
     * Loads the values on another thread, and waits only briefly. Does not wait at all if the last
     * load has failed, so that a hanging provider does not delay clients.
     */
    Published reloadQuickly() throws SignInException {
        CountDownLatch fresh = new CountDownLatch(1);
        CountDownLatch done = loading.updateAndGet(old -> old.getCount() == 0 ? fresh : old);
        if (done.equals(fresh)) {
            runtime.tasks().execute(() -> reloadAndSignal(done));
        }
        try {
            if (lastFailure.isEmpty()
                    && done.await(WAIT_MILLIS, TimeUnit.MILLISECONDS)
                    && lastFailure.isEmpty()) {
                return last.orElseThrow();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw lastFailure.orElseGet(
                () ->
                        new SignInException(
                                FindingKind.SSO_UNREACHABLE
                                        .at(IdentityProvider.PLACE)
                                        .with("address", settings.issuer())
                                        .with("reason", new Phrase("timeout"))));
    }

    private void reloadAndSignal(CountDownLatch done) {
        try {
            reload();
        } catch (SignInException _) {
            // The waiting requests read the failure from lastFailure.
        } finally {
            done.countDown();
        }
    }

    /** Loads the values again. Within the pause after a load, returns the result of that load. */
    synchronized Published reload() throws SignInException {
        if (runtime.steadyMillis() >= nextLoadMillis) {
            try {
                last = Optional.of(load());
                lastFailure = Optional.empty();
            } catch (SignInException e) {
                lastFailure = Optional.of(e);
            }
            nextLoadMillis = runtime.steadyMillis() + PAUSE_MILLIS;
        }
        if (lastFailure.isPresent()) {
            throw lastFailure.get();
        }
        return last.orElseThrow();
    }

    private Published load() throws SignInException {
        OIDCProviderMetadata metadata = loadMetadata();
        JWKSet keys = loadKeys(metadata.getJWKSetURI());
        http.withdraw(FindingKind.SSO_UNREACHABLE);
        boolean hasWithdrawnKey =
                last.filter(old -> !keys.getKeys().containsAll(old.keys().getKeys())).isPresent();
        int version = last.map(Published::keysVersion).orElse(0);
        return new Published(metadata, keys, hasWithdrawnKey ? version + 1 : version);
    }

    private OIDCProviderMetadata loadMetadata() throws SignInException {
        URI address =
                URI.create(withoutSlash(settings.issuer()) + "/.well-known/openid-configuration");
        HTTPResponse response = http.get(address);
        checkClock(response);
        OIDCProviderMetadata metadata;
        try {
            response.ensureStatusCode(HTTPResponse.SC_OK);
            metadata =
                    OIDCProviderMetadata.parse(Objects.requireNonNullElse(response.getBody(), ""));
        } catch (ParseException
                | RuntimeException _) { // Nimbus refuses some values with unchecked exceptions.
            throw wrongIssuer(
                    new Phrase(
                                    "{address} returns no valid OpenID configuration (HTTP"
                                            + " {status})")
                            .with("address", address)
                            .with("status", response.getStatusCode()));
        }
        if (!withoutSlash(metadata.getIssuer().getValue())
                .equals(withoutSlash(settings.issuer()))) {
            throw wrongIssuer(
                    new Phrase("the provider calls itself {issuer}")
                            .with("issuer", metadata.getIssuer()));
        }
        if (!Stream.of(
                        metadata.getJWKSetURI(),
                        metadata.getAuthorizationEndpointURI(),
                        metadata.getTokenEndpointURI())
                .allMatch(this::isUsable)) {
            throw wrongIssuer(
                    new Phrase("an endpoint in {address} is missing or does not use HTTPS")
                            .with("address", address));
        }
        http.withdraw(FindingKind.SSO_WRONG_ISSUER);
        return metadata;
    }

    /**
     * Returns whether the node may call an endpoint. Plain HTTP is accepted only if the issuer uses
     * it too.
     */
    boolean isUsable(@Nullable URI endpoint) {
        return endpoint != null
                && endpoint.toString()
                        .matches(
                                settings.issuer().startsWith("https:")
                                        ? "https://.+"
                                        : "https?://.+");
    }

    private SignInException wrongIssuer(Phrase reason) {
        http.withdraw(FindingKind.SSO_UNREACHABLE);
        return http.report(
                FindingKind.SSO_WRONG_ISSUER
                        .at(IdentityProvider.PLACE)
                        .with("issuer", settings.issuer())
                        .with("reason", reason));
    }

    private JWKSet loadKeys(URI address) throws SignInException {
        HTTPResponse response = http.get(address);
        try {
            return JWKSet.parse(Objects.requireNonNullElse(response.getBody(), ""));
        } catch (java.text.ParseException | RuntimeException e) {
            throw http.unreachable(
                    address,
                    ForeignText.of("HTTP " + response.getStatusCode() + ": " + e.getMessage()));
        }
    }

    /**
     * Compares this node's clock with the header {@code Date}. A response from a cache has the
     * header {@code Age} and an old date, so it is ignored.
     */
    private void checkClock(HTTPResponse response) {
        String date = response.getHeaderValue("Date");
        if (date == null || response.getHeaderValue("Age") != null) {
            return;
        }
        try {
            ZonedDateTime sent = ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME);
            long seconds = Math.abs(sent.toEpochSecond() - runtime.millis() / 1000);
            if (seconds > OidcSettings.SKEW_SECONDS) {
                var _ = http.wrongClock(seconds);
            } else {
                http.withdraw(FindingKind.SSO_CLOCK);
            }
        } catch (DateTimeParseException _) {
            // The next login still detects a wrong clock.
        }
    }

    private static String withoutSlash(String address) {
        return address.replaceFirst("/+$", "");
    }
}
