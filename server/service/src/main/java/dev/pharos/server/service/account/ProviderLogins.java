package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.User;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.Secrets;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Principal;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.login.IdentityProvider;
import dev.pharos.server.spi.login.IdentityProvider.Attempt;
import dev.pharos.server.spi.login.IdentityProvider.Identity;
import dev.pharos.server.spi.login.SignInException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs in people and programs that the identity provider has authenticated. Thread-safe. */
public final class ProviderLogins {
    private static final Logger LOG = LoggerFactory.getLogger(ProviderLogins.class);
    private static final int VERIFYING_MAX = 2_000;

    private final NodeRuntime runtime;
    private final IdentityProvider provider;
    private final RoleMapping mapping;
    private final ProviderAccounts accounts;
    private final SessionTokens sessions;
    private final Findings findings;
    private final Semaphore room = new Semaphore(VERIFYING_MAX);
    private volatile boolean hasSeenRolesClaim;

    /**
     * The address of the provider's login page, and the secret that the browser needs to finish the
     * login.
     */
    public record Begun(URI page, String secret) {}

    public ProviderLogins(
            NodeRuntime runtime,
            IdentityProvider provider,
            RoleMapping mapping,
            ProviderAccounts accounts,
            SessionTokens sessions,
            Findings findings) {
        this.runtime = runtime;
        this.provider = provider;
        this.mapping = mapping;
        this.accounts = accounts;
        this.sessions = sessions;
        this.findings = findings;
    }

    /**
     * Begins the login of a browser. The node stores nothing, so any node can finish the login.
     * Blocks.
     */
    public Begun begin(URI callback) throws SignInException {
        String secret = Secrets.random();
        return new Begun(provider.begin(new Attempt(secret, callback)), secret);
    }

    /** Finishes the login of a browser, and updates the person's account. Blocks. */
    public SessionTokens.Session finish(Attempt attempt, String response) throws SignInException {
        Identity identity = provider.finish(attempt, response);
        List<String> roles = rolesOf(identity);
        if (identity.doubt().isPresent() && !keepsRoles(identity, roles)) {
            throw identity.doubt().get();
        }
        if (identity.groups().isEmpty()) {
            accounts.find(identity).ifPresent(user -> accounts.setRoles(user, roles));
            throw new SignInException(claimMissing(identity));
        }
        User user = accounts.setRoles(accounts.forPerson(identity), roles);
        LOG.info(
                "signed in through the identity provider: user={} subject={} roles={}",
                user.name(),
                identity.subject(),
                roles);
        return StageFailures.await(sessions.issue(user));
    }

    /** Returns whether roles were found, and an existing account has exactly these roles. */
    private boolean keepsRoles(Identity identity, List<String> roles) {
        return identity.groups().isPresent()
                && accounts.find(identity)
                        .map(user -> Set.copyOf(user.roles()).equals(Set.copyOf(roles)))
                        .orElse(true);
    }

    /** Returns the address of the provider's logout page, if it is known. */
    public Optional<URI> logoutPage() {
        return provider.logoutPage();
    }

    /** Verifies the JWT of a program on another thread. */
    CompletionStage<VerifiedToken> verify(String token) {
        if (!room.tryAcquire()) {
            return OutcomeStages.refused(
                    new Fault.Busy(new Phrase("the queue of new JWTs"), VERIFYING_MAX));
        }
        Supplier<VerifiedToken> check =
                () -> {
                    try {
                        return verifyNow(token);
                    } catch (SignInException e) {
                        throw new FaultException(e.fault());
                    } finally {
                        room.release();
                    }
                };
        return CompletableFuture.supplyAsync(check, runtime.tasks());
    }

    private VerifiedToken verifyNow(String token) throws SignInException {
        int keysVersion = provider.keysVersion();
        Identity identity = provider.verify(token);
        if (keysVersion != provider.keysVersion()) {
            // A key was withdrawn during the check, and it may be the key of this token.
            return verifyNow(token);
        }
        List<String> roles = rolesOf(identity);
        User user = accounts.forToken(identity);
        // A JWT never changes a person's account, because an old JWT could return a lost role to
        // the person's sessions.
        if (ProviderAccounts.isProgram(user)
                && identity.doubt().isEmpty()
                && !user.roles().equals(roles)) {
            // The request has the roles of its JWT, so it need not wait for the account. If the
            // update fails, the next JWT repeats it.
            var _ =
                    CompletableFuture.runAsync(
                            () -> accounts.setRoles(user, roles), runtime.tasks());
        }
        Principal principal = new Principal.Bearer(user.name(), roles, () -> false);
        long untilMillis = identity.validUntilMillis();
        return _ ->
                runtime.millis() > untilMillis || provider.keysVersion() != keysVersion
                        ? Optional.empty()
                        : accounts.current(user).map(_ -> principal);
    }

    /**
     * Returns the roles of an identity. A missing roles claim is reported only until some token has
     * the claim, because providers also omit the claim for a person without groups.
     */
    private List<String> rolesOf(Identity identity) {
        if (identity.groups().isPresent()) {
            hasSeenRolesClaim = true;
            findings.withdraw(FindingKind.SSO_CLAIM_MISSING, IdentityProvider.PLACE.english());
        } else if (!hasSeenRolesClaim && identity.doubt().isEmpty()) {
            findings.report(claimMissing(identity));
        }
        return mapping.roles(identity.groups().orElse(List.of()), accounts.accounts().view());
    }

    private Findings.Finding claimMissing(Identity identity) {
        return FindingKind.SSO_CLAIM_MISSING
                .at(IdentityProvider.PLACE)
                .with("claim", mapping.claim())
                .with("claims", Phrase.list(identity.claimNames()));
    }

    /**
     * Warns if provider accounts have no rights and no role mapping is set. Nacos would let them
     * read and write everything.
     */
    public synchronized void checkRights() {
        AccessView view = accounts.accounts().view();
        List<User> users = view.users().values().stream().filter(ProviderAccounts::owns).toList();
        long withRights =
                users.stream()
                        .filter(user -> user.isAdmin() || !view.permissions(user.roles()).isEmpty())
                        .count();
        findings.update(
                mapping.rules().isEmpty() && (withRights == 0 || withRights < users.size()),
                FindingKind.SSO_NO_RIGHTS
                        .at(IdentityProvider.PLACE)
                        .with("count", withRights)
                        .with("total", users.size()));
    }
}
