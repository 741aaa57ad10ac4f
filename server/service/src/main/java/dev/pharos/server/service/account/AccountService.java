package dev.pharos.server.service.account;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessCommand.ChangePassword;
import dev.pharos.core.access.AccessCommand.CreateFirstAdmin;
import dev.pharos.core.access.AccessCommand.CreateUser;
import dev.pharos.core.access.AccessCommand.GrantPermission;
import dev.pharos.core.access.AccessCommand.GrantRole;
import dev.pharos.core.access.AccessCommand.RemoveUser;
import dev.pharos.core.access.AccessCommand.RevokePermission;
import dev.pharos.core.access.AccessCommand.RevokeRole;
import dev.pharos.core.access.ApiToken;
import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import dev.pharos.core.config.Author;
import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.Secrets;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.finding.Findings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages users, roles and permissions. Users may change their own password and read their own
 * rights. Everything else requires an administrator.
 *
 * <p>Errors are reported as a {@code FaultException}, which is either thrown or fails the returned
 * stage. The class is thread-safe, and methods do not block unless they say so.
 */
public final class AccountService {
    private static final Logger LOG = LoggerFactory.getLogger(AccountService.class);

    private static final int NAME_MAX = 128;
    private static final int RESOURCE_MAX = 512;
    private static final int PASSWORD_MAX = 1024;
    private static final int RANDOM_LENGTH = 20;

    /** The characters of random passwords. Characters that look alike are left out. */
    private static final String ALPHABET =
            "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";

    private final AccountLog accounts;
    private final AccessControl access;
    private final LoginService logins;
    private volatile boolean isAwaitingNacosAccounts;

    /** The assignment of a role to a user. */
    public record Membership(String role, String user) {}

    public AccountService(AccountLog accounts, AccessControl access, LoginService logins) {
        this.accounts = accounts;
        this.access = access;
        this.logins = logins;
    }

    /**
     * Sets whether the accounts in Nacos' database still have to be imported. Until they are
     * imported, the first administrator cannot be created.
     */
    public void awaitNacosAccounts(boolean waits) {
        isAwaitingNacosAccounts = waits;
    }

    /** Returns whether the accounts in Nacos' database still have to be imported. */
    public boolean awaitsNacosAccounts() {
        return isAwaitingNacosAccounts;
    }

    /** Returns whether the cluster has ever had an administrator. */
    public boolean isClaimed() {
        return accounts.view().isClaimed();
    }

    /** Returns whether the first administrator is still to be created. */
    public boolean awaitsFirstAdmin() {
        return accounts.view().awaitsFirstAdmin();
    }

    /**
     * Creates the first administrator. Anybody may call this, but it succeeds only once in the life
     * of a cluster.
     *
     * @param password the password, or an empty string to generate a random password
     * @return the password that was set
     */
    public CompletionStage<String> createFirstAdmin(Caller caller, String password) {
        if (isClaimed()) {
            return refuseFirstAdmin(new Phrase("the first administrator has already been created"));
        }
        if (isAwaitingNacosAccounts) {
            return OutcomeStages.refused(
                    new Fault.Unavailable(
                            new Phrase("the accounts in the database have not been read yet"),
                            new Phrase("try again when the database is reachable")));
        }
        if (!awaitsFirstAdmin()) {
            return refuseFirstAdmin(
                    new Phrase(
                            "a user with this name already exists; to create an administrator, run"
                                    + " `pharos user add NAME --admin` on the machine of a node"));
        }
        String chosen = password.isEmpty() ? randomPassword() : password;
        return appendWithHash(caller, User.FIRST_ADMIN, chosen, CreateFirstAdmin::new)
                .thenApply(
                        _ -> {
                            LOG.info(
                                    "created the first administrator: user={} (to set a new"
                                            + " password, run `pharos user reset {}` on the machine"
                                            + " of a node)",
                                    User.FIRST_ADMIN,
                                    User.FIRST_ADMIN);
                            return chosen;
                        });
    }

    /**
     * Returns whether the first administrator has this password. Blocks while the password is
     * hashed.
     */
    public boolean isPasswordOfFirstAdmin(String password) {
        return accounts.user(User.FIRST_ADMIN)
                .map(user -> logins.isSame(password, user).toCompletableFuture().join())
                .orElse(false);
    }

    /**
     * Returns true if nobody has logged in to the cluster yet. This may mean that nobody knows the
     * password of the first administrator.
     */
    public boolean isUnused() {
        return !logins.hasSigned();
    }

    public static String randomPassword() {
        return Secrets.randomText(ALPHABET, RANDOM_LENGTH);
    }

    public CompletionStage<Void> createUser(Caller caller, String name, String password) {
        access.requireAdmin(caller, new Phrase("users"));
        checkName("username", name);
        if (DirectoryAccounts.isReserved(name)) {
            throw reserved(name);
        }
        if (accounts.user(name).isPresent()) {
            throw refusedUser(name, new Phrase("it exists already"));
        }
        return appendWithHash(caller, name, password, CreateUser::new);
    }

    private static FaultException reserved(String name) {
        return refusedUser(
                name,
                new Phrase(
                        "names with LDAP_ are for users of the directory (the LDAP server)."
                                + " Pharos creates their accounts when they first log in"));
    }

    /** The result of {@link #importUser}. */
    public enum Imported {
        ADDED,
        UPDATED,
        UNCHANGED,
        KEPT
    }

    /**
     * Creates a user with the password hash of another server, so that its password keeps working.
     *
     * @param overwrites whether to replace another password of an existing user
     */
    public CompletionStage<Imported> importUser(
            Caller caller, String name, String hash, boolean overwrites) {
        access.requireAdmin(caller, new Phrase("users"));
        checkName("username", name);
        if (DirectoryAccounts.isReserved(name) && !DirectoryAccounts.owns(name)) {
            throw reserved(name);
        }
        if (!User.isHash(hash) || ProviderAccounts.owns(new User(name, hash, List.of()))) {
            throw FaultException.invalid(
                    "passwordHash", Findings.HIDDEN, new Phrase("a bcrypt hash"));
        }
        Optional<User> present = accounts.user(name);
        if (present.isEmpty()) {
            return append(caller, (by, at) -> new CreateUser(name, hash, by, at))
                    .thenApply(_ -> Imported.ADDED);
        }
        if (present.get().hasPassword(hash)) {
            return CompletableFuture.completedStage(Imported.UNCHANGED);
        }
        return overwrites && !isOfProvider(name)
                ? append(caller, (by, at) -> new ChangePassword(name, hash, by, at))
                        .thenApply(_ -> Imported.UPDATED)
                : CompletableFuture.completedStage(Imported.KEPT);
    }

    /**
     * Changes a user's password, which invalidates the user's existing tokens. Users may change
     * their own password.
     */
    public CompletionStage<Void> changePassword(Caller caller, String name, String password) {
        if (!caller.user().equals(name)) {
            access.requireAdmin(caller, new Phrase("users"));
        }
        if (isOfProvider(name)) {
            throw refusedUser(
                    name, new Phrase("it has no password, because it uses single sign-on"));
        }
        if (DirectoryAccounts.owns(name)) {
            throw refusedUser(
                    name,
                    new Phrase(
                            "its password is kept in the directory; change it on the LDAP server"));
        }
        Optional<User> user = accounts.user(name);
        if (user.isEmpty()) {
            // The user does not exist. That is an error, with one exception: an operator can create
            // the first administrator by setting the password of that account.
            return name.equals(User.FIRST_ADMIN)
                            && caller.user().equals(Caller.OPERATOR)
                            && !isClaimed()
                    ? createFirstAdmin(caller, password).thenApply(_ -> null)
                    : OutcomeStages.refused(new Fault.NotFound(new Phrase("user"), name));
        }
        return logins.isSame(password, user.get())
                .thenCompose(
                        same ->
                                same
                                        ? CompletableFuture.completedStage(null)
                                        : appendWithHash(
                                                caller, name, password, ChangePassword::new));
    }

    /**
     * Removes a user. Succeeds if the user does not exist.
     *
     * <p>Only an operator with access to the data folder can remove an administrator. The last
     * administrator cannot be removed.
     */
    public CompletionStage<Void> removeUser(Caller caller, String name) {
        access.requireAdmin(caller, new Phrase("users"));
        requireNoToken(name);
        Optional<User> user = accounts.user(name);
        if (user.isEmpty()) {
            return CompletableFuture.completedStage(null);
        }
        CompletionStage<Void> ready =
                user.get().isAdmin() && caller.user().equals(Caller.OPERATOR)
                        ? revokeRole(caller, User.ADMIN_ROLE, name)
                        : CompletableFuture.completedStage(null);
        return ready.thenCompose(_ -> append(caller, (by, at) -> new RemoveUser(name, by, at)));
    }

    /**
     * Grants a role to a user. Only an operator with access to the data folder can grant the
     * administrator role.
     */
    public CompletionStage<Void> grantRole(Caller caller, String role, String user) {
        access.requireAdmin(caller, new Phrase("roles"));
        checkName("role", role);
        requireNoToken(user);
        if (role.equals(User.ADMIN_ROLE) && !caller.user().equals(Caller.OPERATOR)) {
            throw refusedRole(
                    role,
                    new Phrase(
                            "it cannot be granted through this API; run `pharos user add --admin`"
                                    + " on the machine of a node"));
        }
        if (isOfProvider(user)) {
            throw refusedUser(
                    user,
                    new Phrase(
                            "it gets all its roles from the identity provider; assign the role"
                                    + " there"));
        }
        if (logins.isAssignedByGroups(role, user)) {
            throw refusedRole(
                    role, new Phrase("users of the directory get this role through their groups"));
        }
        return append(caller, (by, at) -> new GrantRole(role, user, by, at));
    }

    /**
     * Revokes a role from a user. Succeeds if the user does not have the role.
     *
     * <p>The administrator role cannot be revoked from the last administrator, or from the last
     * administrator with a local account.
     */
    public CompletionStage<Void> revokeRole(Caller caller, String role, String user) {
        access.requireAdmin(caller, new Phrase("roles"));
        requireNoToken(user);
        if (role.equals(User.ADMIN_ROLE) && isLastLocalAdmin(user)) {
            throw refusedUser(
                    user,
                    new Phrase(
                            "it is the last administrator with a local account; create another"
                                    + " local administrator first"));
        }
        return revokeRole(caller, role, Optional.of(user));
    }

    private boolean isLastLocalAdmin(String user) {
        List<String> admins =
                accounts.view().users().values().stream()
                        .filter(User::isAdmin)
                        .map(User::name)
                        .toList();
        return admins.size() > 1
                && admins.stream()
                        .filter(name -> !DirectoryAccounts.owns(name) && !isOfProvider(name))
                        .toList()
                        .equals(List.of(user));
    }

    /**
     * Revokes a role from all users and removes its permissions. Succeeds if the role does not
     * exist. The administrator role cannot be removed.
     */
    public CompletionStage<Void> removeRole(Caller caller, String role) {
        if (role.equals(User.ADMIN_ROLE)) {
            access.requireAdmin(caller, new Phrase("roles"));
            throw refusedRole(
                    role,
                    new Phrase(
                            "it cannot be removed from all users at once; revoke it from each user"
                                    + " separately"));
        }
        return revokeRole(caller, role, Optional.empty());
    }

    private CompletionStage<Void> revokeRole(Caller caller, String role, Optional<String> user) {
        return append(caller, (by, at) -> new RevokeRole(role, user, by, at));
    }

    /** Grants a permission, unless it can match nothing. */
    public CompletionStage<Void> grant(Caller caller, Permission permission) {
        access.requireAdmin(caller, new Phrase("permissions"));
        check("resource", permission.resource(), RESOURCE_MAX);
        check("action", permission.action(), NAME_MAX);
        if (!permission.hasTarget()) {
            throw FaultException.invalid(
                    "resource",
                    permission.resource(),
                    new Phrase(
                            "NAMESPACE:GROUP:*, NAMESPACE:GROUP:config/DATA_ID,"
                                    + " NAMESPACE:GROUP:naming/SERVICE or NAMESPACE:*:ai/*,"
                                    + " such as dev:*:* for a whole namespace; the only"
                                    + " wildcard is *"));
        }
        if (!permission.hasAction()) {
            throw FaultException.invalid("action", permission.action(), new Phrase("r, w or rw"));
        }
        return append(caller, (by, at) -> new GrantPermission(permission, by, at));
    }

    /**
     * Removes a permission in all its spellings, such as {@code :*:*} and {@code public:*:*}.
     * Succeeds if the permission does not exist.
     */
    public CompletionStage<Void> revoke(Caller caller, Permission permission) {
        CompletionStage<Void> revoked = revokeAsWritten(caller, permission);
        for (Permission other : permission.spellings()) {
            if (!other.equals(permission) && accounts.view().permissions().get(other).isPresent()) {
                revoked = revoked.thenCompose(_ -> revokeAsWritten(caller, other));
            }
        }
        return revoked;
    }

    private CompletionStage<Void> revokeAsWritten(Caller caller, Permission permission) {
        return append(caller, (by, at) -> new RevokePermission(permission, by, at));
    }

    /** Returns all users, sorted by name. */
    public List<User> users(Caller caller) {
        access.requireAdmin(caller, new Phrase("users"));
        return accounts.view().users().values();
    }

    /** Returns all roles with their users. */
    public List<Membership> roles(Caller caller) {
        access.requireAdmin(caller, new Phrase("roles"));
        return accounts.view().users().values().stream()
                .flatMap(
                        user ->
                                user.roles().stream()
                                        .map(role -> new Membership(role, user.name())))
                .toList();
    }

    /** Returns all permissions, sorted by role. */
    public List<Permission> permissions(Caller caller) {
        access.requireAdmin(caller, new Phrase("permissions"));
        return accounts.view().permissions().values();
    }

    /**
     * The rights of a user.
     *
     * @param permissions the permissions of all roles that the user has
     */
    public record Rights(
            @JsonProperty("username") String user, boolean isAdmin, List<Permission> permissions) {}

    /** Returns the caller's own rights. */
    public Rights rights(Caller caller) {
        return new Rights(
                caller.user(), access.isAdmin(caller), access.permissionsOf(caller.principal()));
    }

    /**
     * Refuses to change an API token as if it were a user, because the change would have no effect.
     */
    private void requireNoToken(String user) {
        Optional<String> name = accounts.view().tokenOfUser(user).map(ApiToken::name);
        if (name.isPresent()) {
            throw FaultException.failedPrecondition(
                    new Phrase("API token"),
                    name.get(),
                    new Phrase(
                                    "a token cannot be changed; to remove it, run `pharos token"
                                            + " revoke {name}`")
                            .with("name", name.get()));
        }
    }

    private boolean isOfProvider(String name) {
        return accounts.user(name).filter(ProviderAccounts::owns).isPresent();
    }

    /** Builds a command from the author and the current time, and appends it. */
    private CompletionStage<Void> append(
            Caller caller, BiFunction<Author, Long, AccessCommand> command) {
        return accounts.append(caller, command.apply(AccountLog.author(caller), accounts.millis()));
    }

    private CompletionStage<Void> appendWithHash(
            Caller caller, String name, String password, WithHash command) {
        return hashed(password)
                .thenCompose(hash -> append(caller, (by, at) -> command.of(name, hash, by, at)));
    }

    private interface WithHash {
        AccessCommand of(String name, String passwordHash, Author author, long atMillis);
    }

    private CompletionStage<String> hashed(String password) {
        if (password.isEmpty() || password.length() > PASSWORD_MAX) {
            return OutcomeStages.refused(
                    new Fault.Invalid(
                            "password",
                            "",
                            new Phrase("1 to {max} characters").with("max", PASSWORD_MAX)));
        }
        return logins.hash(password);
    }

    /** Returns whether this is a valid name for a user or a role. */
    public static boolean isName(String name) {
        return !name.isBlank()
                && !Caller.BUILT_IN.contains(name)
                && AllowedCharacters.PRINTED.expected(name, NAME_MAX).isEmpty();
    }

    private static void checkName(String field, String name) {
        check(field, name, NAME_MAX);
        if (Caller.BUILT_IN.contains(name)) {
            throw FaultException.invalid(field, name, new Phrase("a name that is not reserved"));
        }
    }

    private static void check(String field, String value, int max) {
        if (value.isBlank()) {
            throw FaultException.invalid(field, "", new Phrase("a value"));
        }
        Optional<Phrase> expected = AllowedCharacters.PRINTED.expected(value, max);
        FaultException.throwIfPresent(expected.map(one -> new Fault.Invalid(field, value, one)));
    }

    private static CompletionStage<String> refuseFirstAdmin(Phrase reason) {
        return OutcomeStages.refused(
                new Fault.FailedPrecondition(
                        new Phrase("administrator"), User.FIRST_ADMIN, reason));
    }

    private static FaultException refusedUser(String name, Phrase reason) {
        return FaultException.failedPrecondition(new Phrase("user"), name, reason);
    }

    private static FaultException refusedRole(String role, Phrase reason) {
        return FaultException.failedPrecondition(new Phrase("role"), role, reason);
    }
}
