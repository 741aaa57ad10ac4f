package dev.pharos.server.service.account;

import dev.pharos.core.access.User;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.FailedLogins;
import dev.pharos.server.auth.RecentPasswords;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.Directory;
import dev.pharos.server.spi.Directory.Person;
import dev.pharos.server.spi.NodeRuntime;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/**
 * Checks passwords against an LDAP directory. This class shares no lock or queue with the logins of
 * local accounts, so they are not delayed when the directory hangs.
 *
 * <p>At most {@value #WAITING_MAX} logins can be in progress. Further logins fail with {@code
 * Busy}. The class is thread-safe and never blocks the caller.
 */
final class DirectoryLogins {
    private static final int WAITING_MAX = 64;
    private static final int RECENT_MAX = 10_000;
    private static final long RECENT_MILLIS = 60_000;

    private final NodeRuntime runtime;
    private final AccountLog accounts;
    private final Directory directory;
    private final boolean keepsCase;
    private final DirectoryAccounts directoryAccounts;
    private final FailedLogins failedLogins;
    private final RecentPasswords passwords = new RecentPasswords();
    private final Semaphore room = new Semaphore(WAITING_MAX);

    /** The last successful login of each user. The key is the user name exactly as it was typed. */
    private final Map<String, Accepted> accepted = new ConcurrentHashMap<>();

    private record Accepted(String account, long steadyMillis) {}

    DirectoryLogins(
            NodeRuntime runtime, AccountLog accounts, Directory directory, boolean keepsCase) {
        this.runtime = runtime;
        this.accounts = accounts;
        this.directory = directory;
        this.keepsCase = keepsCase;
        this.directoryAccounts = new DirectoryAccounts(accounts, directory);
        this.failedLogins = new FailedLogins(runtime);
    }

    /** Returns whether an LDAP group is mapped to this role. */
    boolean assigns(String role) {
        return directory.roles().contains(role);
    }

    /** Converts a name to lower case, unless the settings say that case is kept. */
    String spelling(String name) {
        return keepsCase ? name : name.toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the user if the directory has accepted this password within the last minute. This
     * avoids many directory queries, because some clients send their password with each request.
     */
    Optional<User> recent(String name, String password) {
        return Optional.ofNullable(accepted.get(name))
                .filter(last -> runtime.steadyMillis() - last.steadyMillis() < RECENT_MILLIS)
                .flatMap(last -> accounts.user(last.account()))
                .filter(user -> passwords.isKnown(user.name(), user.passwordHash(), password));
    }

    /**
     * Returns the user if the password is correct. The name may start with {@link
     * DirectoryAccounts#PREFIX}.
     */
    CompletionStage<User> check(String ip, String name, String password) {
        if (!room.tryAcquire()) {
            return OutcomeStages.refused(
                    new Fault.Busy(new Phrase("the queue of directory logins"), WAITING_MAX));
        }
        return CompletableFuture.supplyAsync(() -> askInTurn(ip, name, password), runtime.tasks())
                .whenComplete((_, _) -> room.release());
    }

    private User askInTurn(String ip, String typed, String password) {
        // With outdated accounts, this node could mistake a local user for an LDAP user.
        accounts.requireCaughtUp();
        int start = DirectoryAccounts.owns(typed) ? DirectoryAccounts.PREFIX.length() : 0;
        String name = spelling(typed.substring(start));
        String folded = name.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
        Lock turn = failedLogins.turn(ip, folded);
        await(turn);
        try {
            FaultException.throwIfPresent(failedLogins.refusal(ip, folded));
            Optional<Person> person =
                    !name.isBlank() && AccountService.isName(DirectoryAccounts.PREFIX + name)
                            ? directory.authenticate(name, password)
                            : Optional.empty();
            if (person.isEmpty()) {
                failedLogins.failed(ip, folded);
                throw new FaultException(LoginService.WRONG_PASSWORD);
            }
            failedLogins.succeeded(ip, folded);
            String preferred = spelling(person.get().names().getFirst());
            User user = directoryAccounts.update(person.get(), name, preferred);
            remember(typed, user, password);
            return user;
        } finally {
            turn.unlock();
        }
    }

    private void await(Lock turn) {
        try {
            if (turn.tryLock(directory.timeout().toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw FaultException.unavailable(
                new Phrase(
                        "the LDAP directory cannot be used (it has not answered an earlier login"
                                + " yet)"),
                new Phrase("try again later, or use a local account"));
    }

    private void remember(String typed, User user, String password) {
        if (accepted.size() >= RECENT_MAX) {
            accepted.clear();
        }
        passwords.remember(user.name(), user.passwordHash(), password);
        accepted.put(typed, new Accepted(user.name(), runtime.steadyMillis()));
    }
}
