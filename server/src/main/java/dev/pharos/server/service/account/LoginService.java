package dev.pharos.server.service.account;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.access.AccessCommand.SetSigningKey;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.User;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.auth.FailedLogins;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.auth.RecentPasswords;
import dev.pharos.server.auth.TokenKey;
import dev.pharos.server.auth.TokenSigner;
import dev.pharos.server.auth.TokenSigner.Claims;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Directory;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.state.SubjectMachine;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Logs users in and recognizes them by their tokens. A token is valid on all nodes until it
 * expires, the user is removed, or the password is changed.
 *
 * <p>Up to {@value #VERIFIED_MAX} verified tokens are cached, so that most requests need no
 * signature check. Invalid credentials fail with {@code Unauthenticated}. The class is thread-safe
 * and never blocks.
 */
public final class LoginService {
    static final Fault WRONG_PASSWORD = new Fault.Unauthenticated("unknown user or wrong password");

    private static final int VERIFIED_MAX = 10_000;
    private static final int MARK_BYTES = 9;
    private static final int TURNS = 256;

    /**
     * How long a token is still accepted after it expires, because the clocks of nodes may differ.
     */
    private static final long SKEW_MILLIS = 30_000;

    /**
     * A dummy password hash for unknown users. Checking it makes the login of an unknown user take
     * as long as a login with a wrong password.
     */
    private static final String NO_HASH =
            "$2a$10$7EqJtq98hPqEX7fNZaFWoOhi4BxNNUFnDZ.8hcqTeLMbUJ3OZgXSm";

    private final NodeRuntime runtime;
    private final SubjectMachine<?, AccessView> accounts;
    private final AccessWriter writer;
    private final Settings settings;
    private final PasswordHasher hasher = new PasswordHasher();
    private final FailedLogins failedLogins;
    private final RecentPasswords passwords = new RecentPasswords();

    /**
     * Striped locks, chosen by address and user name. A login holds its lock while its password is
     * checked.
     */
    private final List<Lock> turns =
            Stream.<Lock>generate(ReentrantLock::new).limit(TURNS).toList();

    private final Map<String, Verified> verified = new ConcurrentHashMap<>();
    private volatile @Nullable KeyedSigner signer;
    private volatile Optional<DirectoryLogins> directory = Optional.empty();

    /**
     * The settings for tokens.
     *
     * @param key the key that signs tokens, or empty to let the cluster generate a key
     * @param life the time until a token expires
     */
    public record Settings(Optional<TokenKey> key, Duration life) {}

    /** The result of a successful login. */
    public record Session(String user, String token, long seconds, boolean isAdmin) {}

    /** A verified token, with the password hash that the user had when the token was issued. */
    private record Verified(String user, String passwordHash, long expiresMillis) {}

    private record KeyedSigner(String key, TokenSigner signer) {}

    public LoginService(
            NodeRuntime runtime,
            SubjectMachine<?, AccessView> accounts,
            AccessWriter writer,
            Settings settings) {
        this.runtime = runtime;
        this.accounts = accounts;
        this.writer = writer;
        this.settings = settings;
        this.failedLogins = new FailedLogins(runtime);
    }

    /**
     * Lets the users of a directory log in, in addition to local users.
     *
     * @param keepsCase false if user names are converted to lower case
     */
    public void useDirectory(Directory source, boolean keepsCase) {
        directory = Optional.of(new DirectoryLogins(runtime, accounts, writer, source, keepsCase));
    }

    /**
     * Returns whether the user is a directory (LDAP) user, and the role is mapped to a directory
     * group. Such a user gets the role only through group membership.
     */
    boolean isAssignedByGroups(String role, String user) {
        return DirectoryAccounts.owns(user)
                && directory.filter(one -> one.assigns(role)).isPresent();
    }

    /** Logs in with a password. {@code ip} is the address of the client. */
    public CompletionStage<Session> login(String ip, String user, String password) {
        return checkNow(ip, user, password)
                .thenCompose(found -> signer().thenApply(keyed -> session(keyed, found)));
    }

    /** Checks a password and returns the user, without issuing a token. */
    public CompletionStage<User> check(String ip, String name, String password) {
        return directory
                .filter(_ -> local(name).isEmpty())
                .flatMap(one -> one.recent(name, password))
                .map(CompletableFuture::completedStage)
                .orElseGet(() -> checkNow(ip, name, password));
    }

    /**
     * Checks a password against the local account or the directory. A password for a local account
     * is never sent to the directory, even if it is wrong.
     */
    private CompletionStage<User> checkNow(String ip, String name, String password) {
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
        return DirectoryAccounts.owns(name) ? Optional.empty() : accounts.view().users().get(name);
    }

    private CompletionStage<User> checkLocal(String ip, String name, String password) {
        Optional<User> recent = recent(name, password);
        if (recent.isPresent()) {
            return CompletableFuture.completedStage(recent.get());
        }
        Optional<Fault> refusal = failedLogins.refusal(ip, name);
        return refusal.isPresent()
                ? OutcomeStages.refused(refusal.get())
                : onTask(runtime, () -> compareInTurn(ip, name, password));
    }

    /**
     * Returns the user if this password was accepted recently. This avoids computing the slow hash
     * again.
     */
    private Optional<User> recent(String name, String password) {
        return local(name).filter(one -> passwords.isKnown(name, one.passwordHash(), password));
    }

    /**
     * Checks a password while holding the lock for this client address and user name. Without the
     * lock, an attacker could avoid the delay after failed logins by guessing passwords in
     * parallel.
     */
    private User compareInTurn(String ip, String name, String password) {
        Lock turn = turns.get(Math.floorMod(Objects.hash(ip, name), turns.size()));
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
        return onTask(runtime, () -> hasher.matches(password, user.passwordHash()));
    }

    /** Returns the hash of a new password. */
    CompletionStage<String> hash(String password) {
        return onTask(runtime, () -> hasher.hash(password));
    }

    static <T> CompletionStage<T> onTask(NodeRuntime runtime, Supplier<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        runtime.tasks()
                .execute(
                        () -> {
                            try {
                                result.complete(work.get());
                            } catch (RuntimeException e) {
                                // Pass the exception to the caller. If it escaped from the task,
                                // the node would stop.
                                result.completeExceptionally(e);
                            }
                        });
        return result;
    }

    private Session session(KeyedSigner keyed, User user) {
        long seconds = settings.life().toSeconds();
        Claims claims =
                new Claims(
                        user.name(),
                        runtime.millis() / 1000 + seconds,
                        Optional.of(mark(user.passwordHash())));
        return new Session(user.name(), keyed.signer().sign(claims), seconds, user.isAdmin());
    }

    /** Returns whether an administrator with this name exists. */
    public boolean isAdmin(String name) {
        return accounts.view().users().get(name).filter(User::isAdmin).isPresent();
    }

    /**
     * Returns whether a key for signing tokens exists. The cluster generates this key at the first
     * login, so false means that nobody has logged in yet. If the operator has configured a key,
     * the result is always true.
     */
    boolean hasSigned() {
        return currentSigner(accounts.view()).isPresent();
    }

    /**
     * Returns the name of the user to whom a token belongs. Throws an {@code Unauthenticated} fault
     * if the token is not valid.
     */
    public String userOf(String token) {
        AccessView view = accounts.view();
        Verified known = verified.get(token);
        if (known == null) {
            known = verify(view, token);
            if (verified.size() >= VERIFIED_MAX) {
                verified.clear();
            }
            verified.put(token, known);
        }
        if (known.expiresMillis() + SKEW_MILLIS < runtime.millis()) {
            verified.remove(token);
            throw invalid("the token has expired; log in again");
        }
        Optional<User> user = view.users().get(known.user());
        if (user.isEmpty() || !user.get().passwordHash().equals(known.passwordHash())) {
            verified.remove(token);
            throw invalid("the user of the token was removed or has a new password; log in again");
        }
        return known.user();
    }

    private Verified verify(AccessView view, String token) {
        Optional<KeyedSigner> keyed = currentSigner(view);
        Claims claims =
                keyed.flatMap(one -> one.signer().verify(token))
                        .orElseThrow(() -> invalid("the token is invalid; log in again"));
        String hash =
                view.users()
                        .get(claims.user())
                        .map(User::passwordHash)
                        .filter(one -> claims.mark().map(mark(one)::equals).orElse(true))
                        .orElseThrow(
                                () ->
                                        invalid(
                                                "the user of the token was removed or has a new"
                                                        + " password; log in again"));
        return new Verified(claims.user(), hash, claims.expiresSeconds() * 1000);
    }

    /**
     * Returns the error for an invalid token. If this node has not caught up with the cluster,
     * throws a "not caught up" error instead, because the token may belong to an account that this
     * node does not know yet.
     */
    private FaultException invalid(String reason) {
        accounts.requireCaughtUp();
        return new FaultException(new Fault.Unauthenticated(reason));
    }

    /**
     * Returns the token signer. It uses the configured key, or else the cluster's key, which is
     * generated on first use.
     */
    private CompletionStage<KeyedSigner> signer() {
        Optional<KeyedSigner> current = currentSigner(accounts.view());
        if (current.isPresent()) {
            return CompletableFuture.completedStage(current.get());
        }
        byte[] key = new byte[TokenSigner.KEY_MIN];
        new SecureRandom().nextBytes(key);
        SetSigningKey command =
                new SetSigningKey(
                        Base64.getEncoder().encodeToString(key),
                        AccessWriter.author(Caller.NODE),
                        runtime.millis());
        return writer.append(Caller.NODE, command)
                .handle(
                        (_, failure) ->
                                currentSigner(accounts.view())
                                        .<CompletionStage<KeyedSigner>>map(
                                                CompletableFuture::completedStage)
                                        .orElseGet(() -> CompletableFuture.failedStage(failure)))
                .thenCompose(stage -> stage);
    }

    private Optional<KeyedSigner> currentSigner(AccessView view) {
        Optional<String> key =
                settings.key().isPresent()
                        ? settings.key().map(TokenKey::base64)
                        : view.signingKey();
        if (key.isEmpty()) {
            return Optional.empty();
        }
        KeyedSigner now = signer;
        if (now == null || !now.key().equals(key.get())) {
            now =
                    new KeyedSigner(
                            key.get(), new TokenSigner(Base64.getDecoder().decode(key.get())));
            signer = now;
            verified.clear();
        }
        return Optional.of(now);
    }

    /**
     * Returns a short digest that changes whenever the password changes, but does not reveal the
     * password.
     */
    private static String mark(String passwordHash) {
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-256").digest(passwordHash.getBytes(UTF_8));
            return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(digest, MARK_BYTES));
        } catch (NoSuchAlgorithmException impossible) { // every JDK supports SHA-256
            throw new IllegalStateException(impossible);
        }
    }
}
