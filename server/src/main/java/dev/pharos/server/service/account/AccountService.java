package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessCommand.ChangePassword;
import dev.pharos.core.access.AccessCommand.CreateFirstAdmin;
import dev.pharos.core.access.AccessCommand.CreateUser;
import dev.pharos.core.access.AccessCommand.GrantPermission;
import dev.pharos.core.access.AccessCommand.GrantRole;
import dev.pharos.core.access.AccessCommand.RemoveUser;
import dev.pharos.core.access.AccessCommand.RevokePermission;
import dev.pharos.core.access.AccessCommand.RevokeRole;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import dev.pharos.core.config.Author;
import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.state.SubjectMachine;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Users, roles and permissions. All but the own password is for administrators.
 *
 * <p>Fails: every stage with {@code FaultException}, and what is only read, thrown. Thread: any;
 * never blocks.
 */
public final class AccountService {
    private static final Logger LOG = LoggerFactory.getLogger(AccountService.class);

    private static final int NAME_MAX = 128;
    private static final int RESOURCE_MAX = 512;
    private static final int PASSWORD_MAX = 1024;
    private static final int RANDOM_LENGTH = 20;

    /** Without characters that look alike. */
    private static final String ALPHABET =
            "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";

    private final SubjectMachine<?, AccessView> accounts;
    private final AccessWriter writer;
    private final AccessControl access;
    private final LoginService logins;
    private volatile boolean isAwaitingNacosAccounts;

    /** Role of a user. */
    public record Membership(String role, String user) {}

    public AccountService(
            SubjectMachine<?, AccessView> accounts,
            AccessWriter writer,
            AccessControl access,
            LoginService logins) {
        this.accounts = accounts;
        this.writer = writer;
        this.access = access;
        this.logins = logins;
    }

    /** Refuses to create the first administrator while those of a database may be missing here. */
    public void awaitNacosAccounts(boolean waits) {
        isAwaitingNacosAccounts = waits;
    }

    /** Returns whether accounts of a database may still be missing here. */
    public boolean awaitsNacosAccounts() {
        return isAwaitingNacosAccounts;
    }

    /** Returns whether there can be no accounts yet, as a member runs an earlier release. */
    public boolean awaitsUpgrade() {
        return writer.isUpgrading();
    }

    /** Returns whether there has been an administrator. */
    public boolean isClaimed() {
        return accounts.view().isClaimed();
    }

    /** Returns whether the first administrator is still to be created. */
    public boolean awaitsFirstAdmin() {
        return accounts.view().awaitsFirstAdmin();
    }

    /**
     * Creates the first administrator; anybody may, but only once in the life of a cluster.
     *
     * @param password a random one if empty
     * @return the password
     */
    public CompletionStage<String> createFirstAdmin(Caller caller, String password) {
        if (isClaimed()) {
            return OutcomeStages.refused(
                    new Fault.FailedPrecondition(
                            "administrator", User.FIRST_ADMIN, "there has been one already"));
        }
        if (isAwaitingNacosAccounts) {
            return OutcomeStages.refused(
                    new Fault.Unavailable(
                            "the accounts in the database are not read yet",
                            "try again as soon as the database answers"));
        }
        if (!awaitsFirstAdmin()) {
            return OutcomeStages.refused(
                    new Fault.FailedPrecondition(
                            "administrator",
                            User.FIRST_ADMIN,
                            "a user has this name already (`pharos user add NAME --admin`, on the"
                                    + " machine of a node)"));
        }
        Optional<Fault> refusal = writer.refusal();
        if (refusal.isPresent()) {
            return OutcomeStages.refused(refusal.get());
        }
        String chosen = password.isEmpty() ? randomPassword() : password;
        return appendWithHash(caller, User.FIRST_ADMIN, chosen, CreateFirstAdmin::new)
                .thenApply(
                        _ -> {
                            LOG.info(
                                    "created the first administrator: user={} (if nobody knows the"
                                            + " password: pharos user reset {}, on the machine of a"
                                            + " node)",
                                    User.FIRST_ADMIN,
                                    User.FIRST_ADMIN);
                            return chosen;
                        });
    }

    /** Returns whether the first administrator has this password. Blocks for a moment. */
    public boolean isPasswordOfFirstAdmin(String password) {
        return accounts.view()
                .users()
                .get(User.FIRST_ADMIN)
                .map(user -> logins.isSame(password, user).toCompletableFuture().join())
                .orElse(false);
    }

    /**
     * Returns whether nobody has logged in yet, so that operators may not know the password of the
     * first administrator.
     */
    public boolean isUnused() {
        return writer.refusal().isEmpty() && !logins.hasSigned();
    }

    /** Returns a password that nobody can guess. */
    public static String randomPassword() {
        SecureRandom random = new SecureRandom();
        StringBuilder password = new StringBuilder();
        for (int i = 0; i < RANDOM_LENGTH; i++) {
            password.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return password.toString();
    }

    public CompletionStage<Void> createUser(Caller caller, String name, String password) {
        access.requireAdmin(caller, "users");
        checkName("username", name);
        if (DirectoryAccounts.isReserved(name)) {
            return OutcomeStages.refused(
                    new Fault.FailedPrecondition(
                            "user",
                            name,
                            "names with LDAP_ are for users of the directory, whose first"
                                    + " login creates them"));
        }
        if (accounts.view().users().get(name).isPresent()) {
            return OutcomeStages.refused(
                    new Fault.FailedPrecondition("user", name, "it exists already"));
        }
        return appendWithHash(caller, name, password, CreateUser::new);
    }

    /** Changes a password; users may change their own. Tokens of the old one become invalid. */
    public CompletionStage<Void> changePassword(Caller caller, String name, String password) {
        if (!caller.user().equals(name)) {
            access.requireAdmin(caller, "users");
        }
        if (DirectoryAccounts.owns(name)) {
            return OutcomeStages.refused(
                    new Fault.FailedPrecondition(
                            "user", name, "its password is kept in the directory"));
        }
        Optional<User> user = accounts.view().users().get(name);
        if (user.isEmpty()) {
            // Operators get a login, also if no node could create the first administrator.
            return name.equals(User.FIRST_ADMIN)
                            && caller.user().equals(Caller.OPERATOR)
                            && !isClaimed()
                    ? createFirstAdmin(caller, password).thenApply(_ -> null)
                    : OutcomeStages.refused(new Fault.NotFound("user", name));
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
     * Removes a user; an absent one is no fault. Only the owner of the data folder can remove
     * administrators, but not the last one.
     */
    public CompletionStage<Void> removeUser(Caller caller, String name) {
        access.requireAdmin(caller, "users");
        Optional<User> user = accounts.view().users().get(name);
        if (user.isEmpty()) {
            return CompletableFuture.completedStage(null);
        }
        CompletionStage<Void> ready =
                user.get().isAdmin() && caller.user().equals(Caller.OPERATOR)
                        ? revokeRole(caller, User.ADMIN_ROLE, name)
                        : CompletableFuture.completedStage(null);
        return ready.thenCompose(_ -> append(caller, (by, at) -> new RemoveUser(name, by, at)));
    }

    /** Gives a role to a user. Only the owner of the data folder can make administrators. */
    public CompletionStage<Void> grantRole(Caller caller, String role, String user) {
        access.requireAdmin(caller, "roles");
        checkName("role", role);
        if (role.equals(User.ADMIN_ROLE) && !caller.user().equals(Caller.OPERATOR)) {
            return OutcomeStages.refused(
                    new Fault.FailedPrecondition(
                            "role",
                            role,
                            "it cannot be granted here (pharos user add --admin, on the machine"
                                    + " of a node)"));
        }
        if (logins.isAssignedByGroups(role, user)) {
            return OutcomeStages.refused(
                    new Fault.FailedPrecondition(
                            "role", role, "users of the directory get it through their groups"));
        }
        return append(caller, (by, at) -> new GrantRole(role, user, by, at));
    }

    /**
     * Takes a role from a user; an absent one is no fault. The last administrator keeps it, and so
     * does the last local one.
     */
    public CompletionStage<Void> revokeRole(Caller caller, String role, String user) {
        if (role.equals(User.ADMIN_ROLE) && leavesOnlyDirectoryAdmins(user)) {
            access.requireAdmin(caller, "roles");
            return OutcomeStages.refused(
                    new Fault.FailedPrecondition(
                            "user",
                            user,
                            "it is the last administrator that needs no directory (make"
                                    + " another one first)"));
        }
        return revokeRole(caller, role, Optional.of(user));
    }

    private boolean leavesOnlyDirectoryAdmins(String user) {
        List<String> admins =
                accounts.view().users().values().stream()
                        .filter(User::isAdmin)
                        .map(User::name)
                        .toList();
        return admins.size() > 1
                && admins.stream()
                        .filter(name -> !DirectoryAccounts.owns(name))
                        .toList()
                        .equals(List.of(user));
    }

    /**
     * Takes a role from all users, with its permissions; an absent one is no fault.
     *
     * @param isAdminRoleAllowed whether this may leave the cluster without an administrator
     */
    public CompletionStage<Void> removeRole(
            Caller caller, String role, boolean isAdminRoleAllowed) {
        if (role.equals(User.ADMIN_ROLE) && !isAdminRoleAllowed) {
            access.requireAdmin(caller, "roles");
            return OutcomeStages.refused(
                    new Fault.FailedPrecondition(
                            "role", role, "it can only be taken from single users"));
        }
        return revokeRole(caller, role, Optional.empty());
    }

    private CompletionStage<Void> revokeRole(Caller caller, String role, Optional<String> user) {
        return append(caller, (by, at) -> new RevokeRole(role, user, by, at));
    }

    public CompletionStage<Void> grant(Caller caller, Permission permission) {
        access.requireAdmin(caller, "permissions");
        check("resource", permission.resource(), RESOURCE_MAX);
        check("action", permission.action(), NAME_MAX);
        return append(caller, (by, at) -> new GrantPermission(permission, by, at));
    }

    /** Removes a permission in all its spellings; an absent one is no fault. */
    public CompletionStage<Void> revoke(Caller caller, Permission permission) {
        CompletionStage<Void> revoked = revokeAsWritten(caller, permission);
        for (Permission other : permission.spellings()) {
            if (!other.equals(permission) && view().permissions().get(other).isPresent()) {
                revoked = revoked.thenCompose(_ -> revokeAsWritten(caller, other));
            }
        }
        return revoked;
    }

    private CompletionStage<Void> revokeAsWritten(Caller caller, Permission permission) {
        return append(caller, (by, at) -> new RevokePermission(permission, by, at));
    }

    /** Returns all users by name. */
    public List<User> users(Caller caller) {
        access.requireAdmin(caller, "users");
        return view().users().values();
    }

    /** Returns all roles with their users. */
    public List<Membership> roles(Caller caller) {
        access.requireAdmin(caller, "roles");
        return view().users().values().stream()
                .flatMap(
                        user ->
                                user.roles().stream()
                                        .map(role -> new Membership(role, user.name())))
                .toList();
    }

    /** Returns all permissions, by role. */
    public List<Permission> permissions(Caller caller) {
        access.requireAdmin(caller, "permissions");
        return view().permissions().values();
    }

    /**
     * Rights of a user.
     *
     * @param permissions of all roles of the user
     */
    public record Rights(String user, boolean isAdmin, List<Permission> permissions) {}

    /** Returns the caller's own rights. */
    public Rights rights(Caller caller) {
        AccessView view = view();
        List<Permission> permissions =
                view.users().get(caller.user()).stream()
                        .flatMap(user -> view.permissions(user).stream())
                        .toList();
        return new Rights(caller.user(), access.isAdmin(caller), permissions);
    }

    private AccessView view() {
        return accounts.view();
    }

    /** {@code command} gets the author and the time. */
    private CompletionStage<Void> append(
            Caller caller, BiFunction<Author, Long, AccessCommand> command) {
        return writer.append(caller, command.apply(AccessWriter.author(caller), writer.millis()));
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
                    new Fault.Invalid("password", "", "1 to " + PASSWORD_MAX + " characters"));
        }
        return logins.hash(password);
    }

    /** Returns whether a user or a role can have this name. */
    public static boolean isName(String name) {
        return !name.isBlank()
                && !Caller.BUILT_IN.contains(name)
                && AllowedCharacters.PRINTED.expected(name, NAME_MAX).isEmpty();
    }

    private static void checkName(String field, String name) {
        check(field, name, NAME_MAX);
        if (Caller.BUILT_IN.contains(name)) {
            throw FaultException.invalid(field, name, "another name");
        }
    }

    private static void check(String field, String value, int max) {
        if (value.isBlank()) {
            throw FaultException.invalid(field, "", "a value");
        }
        AllowedCharacters.PRINTED
                .expected(value, max)
                .ifPresent(
                        expected -> {
                            throw FaultException.invalid(field, value, expected);
                        });
    }
}
