package dev.pharos.core.access;

import static dev.pharos.core.command.FeatureLevel.ACCOUNTS;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.Declaration.Audit;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Right;
import dev.pharos.core.config.Author;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Change of users, roles, permissions or the signing key, or an entry of the audit trail.
 *
 * <p>No command shows its secrets as text, because commands end up in log lines.
 */
public sealed interface AccessCommand extends Command<AccessOutcome> {
    Author author();

    long atMillis();

    /** Returns the change in words, without secrets. */
    default String change() {
        return declaration().line().get();
    }

    /** Creates a user without roles. */
    record CreateUser(String name, String passwordHash, Author author, long atMillis)
            implements AccessCommand {
        @Override
        public String toString() {
            return change();
        }

        @Override
        public Declaration declaration() {
            return admin(ACCOUNTS, "users", () -> "create user " + name);
        }
    }

    /** Replaces the password of a user. */
    record ChangePassword(String name, String passwordHash, Author author, long atMillis)
            implements AccessCommand {
        @Override
        public String toString() {
            return change();
        }

        @Override
        public Declaration declaration() {
            return declare(
                    ACCOUNTS, new Right.Owner(name), () -> "change the password of user " + name);
        }
    }

    /** Removes a user who is not an administrator. */
    record RemoveUser(String name, Author author, long atMillis) implements AccessCommand {
        @Override
        public Declaration declaration() {
            return admin(ACCOUNTS, "users", () -> "remove user " + name);
        }
    }

    /** Creates the first administrator. Refused once there has been any. */
    record CreateFirstAdmin(String name, String passwordHash, Author author, long atMillis)
            implements AccessCommand {
        @Override
        public String toString() {
            return change();
        }

        @Override
        public Declaration declaration() {
            return declare(
                    ACCOUNTS, new Right.Anyone(), () -> "create the first administrator " + name);
        }
    }

    /** Gives a role to a user. */
    record GrantRole(String role, String user, Author author, long atMillis)
            implements AccessCommand {
        @Override
        public Declaration declaration() {
            return admin(ACCOUNTS, "roles", () -> "grant role " + role + " to user " + user);
        }
    }

    /**
     * Takes a role away. The last administrator keeps its role, unless all lose it.
     *
     * @param user absent: from all users, and its permissions are removed too
     */
    record RevokeRole(String role, Optional<String> user, Author author, long atMillis)
            implements AccessCommand {
        @Override
        public Declaration declaration() {
            return admin(
                    ACCOUNTS,
                    "roles",
                    () ->
                            user.map(one -> "revoke role " + role + " from user " + one)
                                    .orElse("remove role " + role));
        }
    }

    /** Adds a permission to a role; one that it has already is no fault. */
    record GrantPermission(Permission permission, Author author, long atMillis)
            implements AccessCommand {
        @Override
        public Declaration declaration() {
            return admin(ACCOUNTS, "permissions", () -> allow(permission));
        }
    }

    /** Removes a permission; an absent one is no fault. */
    record RevokePermission(Permission permission, Author author, long atMillis)
            implements AccessCommand {
        @Override
        public Declaration declaration() {
            return admin(ACCOUNTS, "permissions", () -> "no longer " + allow(permission));
        }
    }

    /**
     * Sets the key that signs tokens. Refused once there is one, so that of several nodes that
     * generate a key at the same time one wins.
     *
     * @param key in Base64
     */
    record SetSigningKey(String key, Author author, long atMillis) implements AccessCommand {
        @Override
        public String toString() {
            return change();
        }

        @Override
        public Declaration declaration() {
            return admin(ACCOUNTS, "the signing key", () -> "generate the key that signs tokens");
        }
    }

    /**
     * Adds an entry to the audit trail, for a change of another kind that has been made. The node
     * appends it for any user, past the check of rights.
     */
    record RecordChange(String change, Author author, long atMillis) implements AccessCommand {
        @Override
        public Declaration declaration() {
            return admin(ACCOUNTS, "the audit trail", () -> change);
        }
    }

    private static Declaration admin(FeatureLevel level, String subject, Supplier<String> line) {
        return declare(level, new Right.Admin(subject), line);
    }

    /** {@link AccessState} itself adds each of these commands to the audit trail. */
    private static Declaration declare(FeatureLevel level, Right right, Supplier<String> line) {
        return new Declaration(level, right, Audit.LOG_FILE, line);
    }

    private static String allow(Permission one) {
        return "allow role " + one.role() + " " + one.action() + " on " + one.resource();
    }
}
