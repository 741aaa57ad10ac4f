package dev.pharos.core.access;

import static dev.pharos.core.command.FeatureLevel.BASE;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.Declaration.Audit;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Right;
import dev.pharos.core.config.Author;
import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.Optional;

/**
 * A command that changes users, roles, permissions, API tokens or the signing key, ends an access
 * token, or adds an entry to the audit trail.
 *
 * <p>The {@code toString} of a command never shows a secret, because commands are written to the
 * log file.
 */
public sealed interface AccessCommand extends Command<Outcome> {
    Author author();

    long atMillis();

    /**
     * Returns a description of the change without secrets. {@link RecordChange} returns its code.
     */
    default String change() {
        return line().toString();
    }

    /** Returns whether the command adds an entry to the audit trail. */
    default boolean isAudited() {
        return !(this instanceof RecordTokenUses || this instanceof LogOut);
    }

    /** Requests no audit trail entry, because {@link AccessState} adds that entry itself. */
    @Override
    default Declaration declaration() {
        return new Declaration(level(), right(), Audit.LOG_FILE, this::line);
    }

    private FeatureLevel level() {
        return switch (this) {
            case CreateUser _,
                    ChangePassword _,
                    RemoveUser _,
                    CreateFirstAdmin _,
                    GrantRole _,
                    RevokeRole _,
                    GrantPermission _,
                    RevokePermission _,
                    SetSigningKey _,
                    RecordChange _,
                    CreateToken _,
                    RevokeToken _,
                    RecordTokenUses _ ->
                    BASE;
            case LogOut _ -> FeatureLevel.LOGOUTS;
            case Coded(AccessCommand command) -> command.level();
        };
    }

    private Right right() {
        return switch (this) {
            case CreateFirstAdmin _ -> new Right.Anyone();
            case ChangePassword change -> new Right.Owner(change.name());
            case LogOut out -> new Right.Owner(out.user());
            case CreateUser _, RemoveUser _ -> new Right.Admin(new Phrase("users"));
            case GrantRole _, RevokeRole _ -> new Right.Admin(new Phrase("roles"));
            case GrantPermission _, RevokePermission _ ->
                    new Right.Admin(new Phrase("permissions"));
            case SetSigningKey _ -> new Right.Admin(new Phrase("the signing key"));
            case RecordChange _ -> new Right.Admin(new Phrase("the audit trail"));
            case CreateToken _, RevokeToken _, RecordTokenUses _ ->
                    new Right.Admin(new Phrase("API tokens"));
            case Coded(AccessCommand command) -> command.right();
        };
    }

    private Object line() {
        return switch (this) {
            case CreateUser create -> new Phrase("create user {name}").with("name", create.name());
            case ChangePassword change ->
                    new Phrase("change the password of user {name}").with("name", change.name());
            case RemoveUser remove -> new Phrase("remove user {name}").with("name", remove.name());
            case CreateFirstAdmin create ->
                    new Phrase("create the first administrator {name}").with("name", create.name());
            case GrantRole grant ->
                    new Phrase("grant role {role} to user {user}")
                            .with("role", grant.role())
                            .with("user", grant.user());
            case RevokeRole revoke when revoke.user().isEmpty() ->
                    new Phrase("remove role {role}").with("role", revoke.role());
            case RevokeRole revoke ->
                    new Phrase("revoke role {role} from user {user}")
                            .with("role", revoke.role())
                            .with("user", revoke.user().orElseThrow());
            case GrantPermission grant ->
                    describe(
                            new Phrase("allow role {role} {action} on {resource}"),
                            grant.permission());
            case RevokePermission revoke ->
                    describe(
                            new Phrase("no longer allow role {role} {action} on {resource}"),
                            revoke.permission());
            case SetSigningKey _ -> new Phrase("generate the key that signs tokens");
            case RecordChange entry -> Phrase.decode(entry.change());
            case Coded(AccessCommand command) -> command.line();
            case CreateToken create ->
                    new Phrase("create API token {name} with roles {roles}")
                            .with("name", create.name())
                            .with("roles", Phrase.list(create.roles()));
            case RevokeToken revoke ->
                    new Phrase("revoke API token {name}").with("name", revoke.name());
            case RecordTokenUses _ -> "record the use of API tokens";
            case LogOut out -> "log out user " + out.user();
        };
    }

    /** Creates a user without roles. */
    record CreateUser(String name, String passwordHash, Author author, long atMillis)
            implements AccessCommand {
        @Override
        public String toString() {
            return change();
        }
    }

    /** Replaces the password of a user. */
    record ChangePassword(String name, String passwordHash, Author author, long atMillis)
            implements AccessCommand {
        @Override
        public String toString() {
            return change();
        }
    }

    /** Removes a user who is not an administrator. */
    record RemoveUser(String name, Author author, long atMillis) implements AccessCommand {}

    /**
     * Creates the first administrator. The command is refused if an administrator has ever existed.
     */
    record CreateFirstAdmin(String name, String passwordHash, Author author, long atMillis)
            implements AccessCommand {
        @Override
        public String toString() {
            return change();
        }
    }

    /** Gives a role to a user. */
    record GrantRole(String role, String user, Author author, long atMillis)
            implements AccessCommand {}

    /**
     * Revokes a role from one user or from all users. The command is refused if {@code user} is the
     * last administrator and would lose the administrator role.
     *
     * @param user the user who loses the role. If empty, all users lose the role, and the
     *     permissions of the role are removed too. For the administrator role, only the logs of
     *     releases up to 0.7.0 contain such a command.
     */
    record RevokeRole(String role, Optional<String> user, Author author, long atMillis)
            implements AccessCommand {}

    /**
     * Adds a permission to a role. The command also succeeds if the role already has the
     * permission.
     */
    record GrantPermission(Permission permission, Author author, long atMillis)
            implements AccessCommand {}

    /**
     * Removes a permission from a role. The command also succeeds if the role does not have the
     * permission.
     */
    record RevokePermission(Permission permission, Author author, long atMillis)
            implements AccessCommand {}

    /**
     * Sets the key that signs tokens. The command is refused if a key already exists. So if several
     * nodes generate a key at the same time, only the first key is used.
     *
     * @param key the key in Base64
     */
    record SetSigningKey(String key, Author author, long atMillis) implements AccessCommand {
        @Override
        public String toString() {
            return change();
        }
    }

    /**
     * Adds an audit trail entry for a change that another command has made, such as the creation of
     * a namespace. No permission is checked for this command, because the node itself appends it
     * after an authorized change.
     *
     * @param change the code of a {@link Phrase}, or an English text
     */
    record RecordChange(String change, Author author, long atMillis) implements AccessCommand {}

    /**
     * Applies another command, and stores its audit entry as a code. A command without this wrapper
     * stores the English text, as in data of format 4 or older.
     */
    record Coded(AccessCommand command) implements AccessCommand {
        @Override
        public Author author() {
            return command.author();
        }

        @Override
        public long atMillis() {
            return command.atMillis();
        }
    }

    /** Creates an API token. {@link ApiToken} describes the fields. */
    record CreateToken(
            String name,
            String hash,
            List<String> roles,
            long expiresMillis,
            Author author,
            long atMillis)
            implements AccessCommand {
        @Override
        public String toString() {
            return change();
        }
    }

    /** Removes an API token. */
    record RevokeToken(String name, Author author, long atMillis) implements AccessCommand {}

    /** Ends one access token of a user. Like a login, it adds no entry to the audit trail. */
    record LogOut(String user, Logouts.Token token, Author author, long atMillis)
            implements AccessCommand {}

    /** Stores the last use of some API tokens. This command adds no entry to the audit trail. */
    record RecordTokenUses(List<TokenUse> uses, Author author, long atMillis)
            implements AccessCommand {
        @Override
        public String toString() {
            return change();
        }
    }

    /**
     * A use of an API token. The hash distinguishes the token from a later token with the same
     * name.
     */
    record TokenUse(String name, String hash, ApiToken.Use use) {}

    private static Phrase describe(Phrase template, Permission one) {
        return template.with("role", one.role())
                .with("action", one.action())
                .with("resource", one.resource());
    }
}
