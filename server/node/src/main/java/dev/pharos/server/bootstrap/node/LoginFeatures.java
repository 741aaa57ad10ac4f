package dev.pharos.server.bootstrap.node;

import dev.pharos.core.access.AccessState;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.auth.ApiTokenEndpoints;
import dev.pharos.server.api.auth.LoginReportEndpoints;
import dev.pharos.server.api.auth.SignOnEndpoints;
import dev.pharos.server.api.endpoint.Operation;
import dev.pharos.server.api.rpc.RpcDispatcher;
import dev.pharos.server.bootstrap.services.AccountServices;
import dev.pharos.server.bootstrap.settings.SignOnSettings;
import dev.pharos.server.oidc.OidcProvider;
import dev.pharos.server.service.account.ApiTokenService;
import dev.pharos.server.service.account.LoginReportService;
import dev.pharos.server.service.account.ProviderAccounts;
import dev.pharos.server.service.account.ProviderLogins;
import dev.pharos.server.service.account.TokenExpiryWatch;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Assembles single sign-on, API tokens and the login report. */
final class LoginFeatures {
    private static final Duration PROVIDER_CHECKS = Duration.ofSeconds(30);
    private static final Duration EXPIRY_CHECKS = Duration.ofMinutes(10);
    private static final Duration CONNECTION_CHECKS = Duration.ofSeconds(1);
    private static final Duration KEY_CHECKS = Duration.ofSeconds(1);

    private final NodeCore node;
    private final NodeRuntime runtime;
    private final AccountServices accounts;
    private final RpcDispatcher payloads;
    private final RepeatingTimer timer = new RepeatingTimer();

    /** The time of the last call of {@link #hasNewlyExpiredToken}. */
    private long checkedMillis;

    LoginFeatures(NodeCore node, RpcDispatcher payloads) {
        this.node = node;
        this.runtime = node.runtime();
        this.accounts = node.services().accounts();
        this.payloads = payloads;
    }

    /** Starts the features, and returns their HTTP operations. */
    List<Operation> start(LoginReportService reports) throws IOException, SettingException {
        node.onClose(timer::close);
        var settings = new SignOnSettings(node.settings());
        settings.findings().forEach(node.findings()::report);
        Optional<ProviderLogins> signOn =
                settings.isOn() ? Optional.of(startSignOn(settings)) : Optional.empty();
        watchAccounts(signOn);
        if (!node.settings().of(SettingKeys.SECOND_TOKEN_KEY).isEmpty()) {
            prepareKeyChange();
        }
        timer.start(
                runtime,
                CONNECTION_CHECKS,
                runtime.tasks(),
                this::hasNewlyExpiredToken,
                payloads::closeRevoked);
        return Operation.of(
                "Accounts",
                new SignOnEndpoints(signOn, settings.name()),
                new ApiTokenEndpoints(
                        new ApiTokenService(accounts.accountLog(), accounts.access())),
                new LoginReportEndpoints(reports));
    }

    private void prepareKeyChange() {
        LoggerFactory.getLogger("dev.pharos")
                .warn(
                        "{}",
                        new Phrase(
                                        "{key} is set, so this node accepts the"
                                                + " access tokens of two keys. Remove the"
                                                + " setting when the change of the signing key"
                                                + " is complete")
                                .with("key", SettingKeys.SECOND_TOKEN_KEY));
        var sessions = accounts.sessions();
        timer.start(
                runtime,
                KEY_CHECKS,
                runtime.tasks(),
                sessions::lacksSecondKey,
                () -> {
                    var _ = sessions.generateKey(); // The next check repeats a failed attempt.
                });
    }

    private ProviderLogins startSignOn(SignOnSettings settings)
            throws IOException, SettingException {
        var provider = new OidcProvider(runtime, settings.provider(), node.findings());
        var logins =
                new ProviderLogins(
                        runtime,
                        provider,
                        settings.mapping(),
                        new ProviderAccounts(accounts.accountLog()),
                        accounts.sessions(),
                        node.findings());
        accounts.verifier().useProvider(logins);
        timer.startNow(runtime, PROVIDER_CHECKS, provider::check);
        return logins;
    }

    /**
     * Updates the findings and closes the connections of revoked tokens whenever the accounts
     * change.
     */
    @SuppressWarnings("ReferenceEquality") // An unchanged map is the same object.
    private void watchAccounts(Optional<ProviderLogins> signOn) {
        var expiry = new TokenExpiryWatch(accounts.accountLog()::view, node.findings());
        Runnable checkExpiry = () -> expiry.check(runtime.millis());
        var machine = node.state().of(AccessState.SUBJECT);
        machine.setListener(
                (before, after) -> {
                    if (before.tokens() != after.tokens()) {
                        runtime.tasks().execute(checkExpiry);
                        // A revocation adds an audit entry, but the frequent updates of the
                        // last use do not.
                        if (before.lastEntry() != after.lastEntry()) {
                            runtime.tasks().execute(payloads::closeRevoked);
                        }
                    }
                    if (before.users() != after.users()
                            || before.permissions() != after.permissions()) {
                        signOn.ifPresent(logins -> runtime.tasks().execute(logins::checkRights));
                    }
                });
        timer.startNow(runtime, EXPIRY_CHECKS, checkExpiry);
        signOn.ifPresent(ProviderLogins::checkRights);
    }

    /** Returns whether an API token has expired since the last call. Runs on the timer thread. */
    private boolean hasNewlyExpiredToken() {
        long before = checkedMillis;
        long now = runtime.millis();
        checkedMillis = now;
        return node.state().of(AccessState.SUBJECT).view().tokens().values().stream()
                .anyMatch(token -> token.isExpired(now) && !token.isExpired(before));
    }
}
