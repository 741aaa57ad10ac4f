package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.User;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.FailedLogins;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.auth.RecentPasswords;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.service.account.SessionTokens.Session;
import dev.pharos.server.spi.Directory;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Principal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.Lock;

/**
 * Checks the passwords of local accounts, LDAP users and API tokens.
 *
 * <p>Invalid credentials fail with {@code Unauthenticated}. The class is thread-safe and never
 * blocks.
 */
public final class LoginService {
    /** The error for a request without credentials. */
    public static final Fault NO_LOGIN =
            new Fault.Unauthenticated(new Phrase("user not found: log in first"));

    /** The token that Nacos issues when authentication is off. Pharos treats it as no token. */
    public static final String PLACEHOLDER_TOKEN = "AUTH_DISABLED";

    public static final Fault WRONG_PASSWORD =
            new Fault.Unauthenticated(new Phrase("unknown user or wrong password"));

    /**
     * A dummy password hash for unknown users. Checking it makes the login of an unknown user take
     * as long as a login with a wrong password.
     */
    private static final String NO_HASH =
            "$2a$10$7EqJtq98hPqEX7fNZaFWoOhi4BxNNUFnDZ.8hcqTeLMbUJ3OZgXSm";

    private final NodeRuntime runtime;
    private final AccountLog accounts;
    private final SessionTokens sessions;
    private final ApiTokenLogins tokens;
    private final PasswordHasher hasher;
    private final FailedLogins failedLogins;
    private final RecentPasswords passwords = new RecentPasswords();

    private volatile Optional<DirectoryLogins> directory = Optional.empty();

    /**
     * The addresses of a client.
     *
     * @param socketIp the address of the connection. Failed logins are counted for this address,
     *     because a client cannot forge it.
     * @param claimedIp the address that a proxy has reported. The list of API tokens shows this
     *     address.
     */
    public record Origin(String socketIp, String claimedIp) {}

    public LoginService(
            NodeRuntime runtime,
            AccountLog accounts,
            SessionTokens sessions,
            ApiTokenLogins tokens,
            PasswordHasher hasher) {
        this.hasher = hasher;
        this.runtime = runtime;
        this.accounts = accounts;
        this.sessions = sessions;
        this.tokens = tokens;
        this.failedLogins = new FailedLogins(runtime);
    }

    /**
     * Lets the users of a directory log in, in addition to local users.
     *
     * @param keepsCase false if user names are converted to lower case
     */
    public void useDirectory(Directory source, boolean keepsCase) {
        directory = Optional.of(new DirectoryLogins(runtime, accounts, source, keepsCase));
    }

    /**
     * Returns whether the user is a directory (LDAP) user, and the role is mapped to a directory
     * group. Such a user gets the role only through group membership.
     */
    boolean isAssignedByGroups(String role, String user) {
        return DirectoryAccounts.owns(user)
                && directory.filter(one -> one.assigns(role)).isPresent();
    }

    /** Logs in with a password. */
    public CompletionStage<Session> login(Origin from, String user, String password) {
        return tokens.login(from.claimedIp(), user, password)
                .map(sessions::issue)
                .orElseGet(
                        () ->
                                checkNow(from.socketIp(), user, password)
                                        .thenCompose(sessions::issue));
    }

    /** Checks a password and returns the user, without issuing a token. */
    public CompletionStage<Principal> check(Origin from, String name, String password) {
        return tokens.login(from.claimedIp(), name, password)
                .map(tokens::principal)
                .map(CompletableFuture::completedStage)
                .orElseGet(
                        () ->
                                checkUser(from.socketIp(), name, password)
                                        .thenApply(user -> new Principal.Account(user.name())));
    }

    private CompletionStage<User> checkUser(String ip, String name, String password) {
        return directory
                .filter(_ -> local(name).isEmpty())
                .flatMap(one -> one.recent(name, password))
                .map(CompletableFuture::completedStage)
                .orElseGet(() -> checkNow(ip, name, password));
    }

    /**
     * Checks a password against the local account or the directory. A password for a local account
     * is never sent to the directory, even if it is wrong. The same holds for the secret of an API
     * token.
     */
    private CompletionStage<User> checkNow(String ip, String name, String password) {
        if (ApiTokenLogins.isSecret(password) && local(name).isEmpty()) {
            return CompletableFuture.failedStage(tokens.refusal(password));
        }
        if (directory.isEmpty() || local(name).isPresent()) {
            return checkLocal(ip, name, password);
        }
        String spelling = directory.get().spelling(name);
        return !DirectoryAccounts.owns(name) && local(spelling).isPresent()
                ? checkLocal(ip, spelling, password)
                : directory.get().check(ip, name, password);
    }

    /**
     * Returns the local account with this name. Directory accounts are ignored, because their
     * stored password is only a placeholder.
     */
    private Optional<User> local(String name) {
        return DirectoryAccounts.owns(name) ? Optional.empty() : accounts.user(name);
    }

    private CompletionStage<User> checkLocal(String ip, String name, String password) {
        Optional<User> recent = recent(name, password);
        if (recent.isPresent()) {
            return CompletableFuture.completedStage(recent.get());
        }
        Optional<Fault> refusal = failedLogins.refusal(ip, name);
        return refusal.isPresent()
                ? OutcomeStages.refused(refusal.get())
                : CompletableFuture.supplyAsync(
                        () -> compareInTurn(ip, name, password), runtime.tasks());
    }

    /**
     * Returns the user if this password was accepted recently. This avoids computing the slow hash
     * again.
     */
    private Optional<User> recent(String name, String password) {
        return local(name).filter(one -> passwords.isKnown(name, one.passwordHash(), password));
    }

    /** Checks a password while holding the lock for this client address and user name. */
    private User compareInTurn(String ip, String name, String password) {
        Lock turn = failedLogins.turn(ip, name);
        turn.lock();
        try {
            Optional<User> recent = recent(name, password);
            if (recent.isPresent()) {
                return recent.get();
            }
            FaultException.throwIfPresent(failedLogins.refusal(ip, name));
            return compare(ip, name, password);
        } finally {
            turn.unlock();
        }
    }

    private User compare(String ip, String name, String password) {
        Optional<User> user = local(name);
        boolean isRight = hasher.matches(password, user.map(User::passwordHash).orElse(NO_HASH));
        if (user.isEmpty() || !isRight) {
            accounts.requireCaughtUp();
            failedLogins.failed(ip, name);
            throw new FaultException(WRONG_PASSWORD);
        }
        failedLogins.succeeded(ip, name);
        passwords.remember(name, user.get().passwordHash(), password);
        return user.get();
    }

    /** Returns whether this is the user's current password. */
    CompletionStage<Boolean> isSame(String password, User user) {
        return CompletableFuture.supplyAsync(
                () -> hasher.matches(password, user.passwordHash()), runtime.tasks());
    }

    /** Returns the hash of a new password. */
    CompletionStage<String> hash(String password) {
        return CompletableFuture.supplyAsync(() -> hasher.hash(password), runtime.tasks());
    }

    /**
     * Returns whether no account has this name. With a directory, any name can belong to a user who
     * has not logged in yet.
     */
    public boolean isUnknown(String name) {
        AccessView view = accounts.view();
        return directory.isEmpty()
                && view.users().get(name).isEmpty()
                && view.tokens().get(name).isEmpty()
                && view.tokenOfUser(name).isEmpty();
    }

    /** Returns whether an administrator with this name exists. */
    public boolean isAdmin(String name) {
        return accounts.user(name).filter(User::isAdmin).isPresent();
    }

    /**
     * Returns whether a key for signing tokens exists. The cluster generates this key at the first
     * login, so false means that nobody has logged in yet. If the operator has configured a key,
     * the result is always true.
     */
    boolean hasSigned() {
        return sessions.hasKey();
    }
}
