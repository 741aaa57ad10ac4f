package dev.pharos.core.access;

import dev.pharos.core.access.AccessCommand.ChangePassword;
import dev.pharos.core.access.AccessCommand.CreateFirstAdmin;
import dev.pharos.core.access.AccessCommand.CreateToken;
import dev.pharos.core.access.AccessCommand.CreateUser;
import dev.pharos.core.access.AccessCommand.GrantPermission;
import dev.pharos.core.access.AccessCommand.GrantRole;
import dev.pharos.core.access.AccessCommand.LogOut;
import dev.pharos.core.access.AccessCommand.RecordChange;
import dev.pharos.core.access.AccessCommand.RecordTokenUses;
import dev.pharos.core.access.AccessCommand.RemoveUser;
import dev.pharos.core.access.AccessCommand.RevokePermission;
import dev.pharos.core.access.AccessCommand.RevokeRole;
import dev.pharos.core.access.AccessCommand.RevokeToken;
import dev.pharos.core.access.AccessCommand.SetSigningKey;
import dev.pharos.core.access.AccessCommand.TokenUse;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Subject;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.Optional;

/**
 * The state of all accounts. A state machine with a single writer applies committed commands to it.
 * Each change of the accounts adds an entry to the audit trail.
 *
 * <p>The state holds at most {@value #USERS_MAX} users, {@value #TOKENS_MAX} API tokens, {@value
 * #PERMISSIONS_MAX} permissions and {@value #ROLES_MAX} roles per user. It keeps the last {@value
 * #AUDIT_MAX} entries of the audit trail.
 */
public final class AccessState implements Subject.State<AccessCommand, AccessView> {
    public static final Subject<AccessCommand, AccessView> SUBJECT =
            new Subject<>("access", AccessCommand.class, AccessState::new);

    static final int USERS_MAX = 10_000;
    static final int PERMISSIONS_MAX = 20_000;
    static final int TOKENS_MAX = 2_000;
    static final int ROLES_MAX = 100;
    static final int AUDIT_MAX = 5_000;

    /** How long a logout is kept after its token has expired. The clocks of nodes may differ. */
    static final long LOGOUT_MARGIN_MILLIS = 3_600_000;

    private ImmutableTreeMap<String, User> users = ImmutableTreeMap.empty();
    private ImmutableTreeMap<Permission, Permission> permissions = ImmutableTreeMap.empty();
    private ImmutableTreeMap<Long, AuditEntry> audit = ImmutableTreeMap.empty();
    private ImmutableTreeMap<String, ApiToken> tokens = ImmutableTreeMap.empty();
    private ImmutableTreeMap<String, Logouts> logouts = ImmutableTreeMap.empty();
    private Optional<String> signingKey = Optional.empty();
    private boolean isClaimed;
    private long lastEntry;

    @Override
    public Outcome apply(AccessCommand command) {
        return Outcome.of(
                () -> {
                    change(command);
                    if (command.isAudited()) {
                        record(command);
                    }
                });
    }

    @Override
    public AccessView view() {
        return new AccessView(
                users, tokens, permissions, logouts, signingKey, isClaimed, audit, lastEntry);
    }

    @Override
    public void restore(AccessView view) {
        users = view.users();
        tokens = view.tokens();
        permissions = view.permissions();
        logouts = view.logouts();
        signingKey = view.signingKey();
        isClaimed = view.isClaimed();
        audit = view.audit();
        lastEntry = view.lastEntry();
    }

    private void change(AccessCommand command) {
        switch (command) {
            case CreateUser create -> create(create);
            case ChangePassword change ->
                    put(user(change.name()).withPassword(change.passwordHash()));
            case RemoveUser remove -> remove(user(remove.name()));
            case CreateFirstAdmin create -> claim(create);
            case GrantRole grant -> grant(user(grant.user()), grant.role());
            case RevokeRole revoke -> revoke(revoke);
            case GrantPermission grant -> grant(grant.permission());
            case RevokePermission revoke -> permissions = permissions.without(revoke.permission());
            case SetSigningKey set -> setSigningKey(set.key());
            case RecordChange _ -> {}
            case AccessCommand.Coded coded -> change(coded.command());
            case CreateToken create -> createToken(create);
            case RevokeToken revoke -> revokeToken(revoke.name());
            case RecordTokenUses used -> used.uses().forEach(this::recordUse);
            case LogOut out -> logOut(out);
        }
    }

    private void logOut(LogOut out) {
        for (Logouts ended : logouts.values()) {
            Logouts left = ended.since(out.atMillis() - LOGOUT_MARGIN_MILLIS);
            logouts =
                    left.isEmpty() ? logouts.without(left.user()) : logouts.with(left.user(), left);
        }
        logouts = view().with(new Logouts(out.user(), 0, List.of(out.token()))).logouts();
    }

    private void setSigningKey(String key) {
        if (signingKey.isPresent()) {
            throw FaultException.failedPrecondition(
                    new Phrase("signing key"),
                    new Phrase("for tokens"),
                    new Phrase("it exists already"));
        }
        signingKey = Optional.of(key);
    }

    private void record(AccessCommand command) {
        String change =
                AuditEntry.shorten(
                        command instanceof AccessCommand.Coded
                                ? Phrase.of(command.declaration().line().get()).encode()
                                : command.change());
        addEntry(command.atMillis(), command.author(), change);
    }

    void addEntry(long atMillis, Author author, String stored) {
        lastEntry++;
        AuditEntry entry = new AuditEntry(lastEntry, atMillis, author, stored);
        audit = audit.with(lastEntry, entry).without(lastEntry - AUDIT_MAX);
    }

    private void create(CreateUser create) {
        if (users.get(create.name()).isPresent()) {
            throw refusal(create.name(), new Phrase("it exists already"));
        }
        if (view().tokenOfUser(create.name()).isPresent()) {
            throw refusal(create.name(), new Phrase("an API token has this user name"));
        }
        FaultException.requireAtMost(
                Phrase.inContext("limit", "users"), users.size() + 1L, USERS_MAX);
        put(new User(create.name(), create.passwordHash(), List.of()));
    }

    private void put(User user) {
        users = users.with(user.name(), user);
    }

    private void remove(User user) {
        if (user.isAdmin()) {
            throw refusal(user.name(), new Phrase("an administrator cannot be removed"));
        }
        users = users.without(user.name());
    }

    private void claim(CreateFirstAdmin create) {
        if (isClaimed) {
            throw FaultException.failedPrecondition(
                    new Phrase("administrator"),
                    create.name(),
                    new Phrase("the first administrator has already been created"));
        }
        isClaimed = true;
        List<String> roles = users.get(create.name()).map(User::roles).orElse(List.of());
        put(new User(create.name(), create.passwordHash(), roles).with(User.ADMIN_ROLE));
    }

    private void grant(User user, String role) {
        if (user.roles().contains(role)) {
            throw refusal(
                    user.name(), new Phrase("it has the role {role} already").with("role", role));
        }
        if (user.roles().size() >= ROLES_MAX) {
            throw FaultException.tooLarge(new Phrase("roles of a user"), ROLES_MAX + 1L, ROLES_MAX);
        }
        isClaimed |= role.equals(User.ADMIN_ROLE);
        put(user.with(role));
    }

    private void revoke(RevokeRole revoke) {
        String role = revoke.role();
        if (role.equals(User.ADMIN_ROLE) && revoke.user().map(this::isLastAdmin).orElse(false)) {
            throw refusal(
                    revoke.user().get(),
                    new Phrase(
                            "this user is the last administrator; first run `pharos user add NAME"
                                    + " --admin`"));
        }
        for (User user : users.values()) {
            if (revoke.user().map(user.name()::equals).orElse(true)) {
                put(user.without(role));
            }
        }
        if (revoke.user().isEmpty()) {
            for (ApiToken token : tokens.values()) {
                tokens = tokens.with(token.name(), token.without(role));
            }
            for (Permission permission : view().permissions(role)) {
                permissions = permissions.without(permission);
            }
        }
    }

    private boolean isLastAdmin(String name) {
        return users.get(name).map(User::isAdmin).orElse(false)
                && users.values().stream().filter(User::isAdmin).count() == 1;
    }

    private void grant(Permission permission) {
        if (!view().hasRole(permission.role())) {
            throw FaultException.notFound(new Phrase("role"), permission.role());
        }
        if (permissions.size() >= PERMISSIONS_MAX && permissions.get(permission).isEmpty()) {
            throw FaultException.tooLarge(
                    Phrase.inContext("limit", "permissions"),
                    PERMISSIONS_MAX + 1L,
                    PERMISSIONS_MAX);
        }
        permissions = permissions.with(permission, permission);
    }

    private void createToken(CreateToken create) {
        var token =
                new ApiToken(
                        create.name(),
                        create.hash(),
                        create.roles(),
                        new AuditStamp(create.author(), create.atMillis()),
                        create.expiresMillis(),
                        ApiToken.Use.NEVER);
        if (tokens.get(token.name()).isPresent()) {
            throw FaultException.failedPrecondition(
                    new Phrase("API token"),
                    token.name(),
                    new Phrase("it exists already; choose another name"));
        }
        if (users.get(token.user()).isPresent()) {
            throw FaultException.failedPrecondition(
                    new Phrase("API token"),
                    token.name(),
                    new Phrase("the user {user} exists already; choose another name")
                            .with("user", token.user()));
        }
        FaultException.requireAtMost(
                Phrase.inContext("limit", "API tokens"), tokens.size() + 1L, TOKENS_MAX);
        FaultException.requireAtMost(
                Phrase.inContext("limit", "roles"), token.roles().size(), ROLES_MAX);
        tokens = tokens.with(token.name(), token);
    }

    private void revokeToken(String name) {
        if (tokens.get(name).isEmpty()) {
            throw FaultException.notFound(new Phrase("API token"), name);
        }
        tokens = tokens.without(name);
    }

    private void recordUse(TokenUse used) {
        tokens.get(used.name())
                .filter(token -> token.hash().equals(used.hash()))
                .ifPresent(token -> tokens = tokens.with(token.name(), token.with(used.use())));
    }

    private User user(String name) {
        return users.get(name).orElseThrow(() -> FaultException.notFound(new Phrase("user"), name));
    }

    private static FaultException refusal(String user, Phrase reason) {
        return FaultException.failedPrecondition(new Phrase("user"), user, reason);
    }
}
