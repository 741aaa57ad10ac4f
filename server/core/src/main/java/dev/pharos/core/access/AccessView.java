package dev.pharos.core.access;

import dev.pharos.core.memory.ImmutableTreeMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An immutable view of the users, the permissions and the audit trail.
 *
 * @param users the users by name
 * @param tokens the API tokens by name
 * @param logouts the ended access tokens by user name
 * @param signingKey the key that signs tokens, in Base64, or empty until a key is generated
 * @param isClaimed whether an administrator has ever existed. If so, nobody can create an
 *     administrator without logging in.
 * @param audit the entries of the audit trail by number
 * @param lastEntry the number of the newest entry of the audit trail, or 0 if the trail is empty
 */
public record AccessView(
        ImmutableTreeMap<String, User> users,
        ImmutableTreeMap<String, ApiToken> tokens,
        ImmutableTreeMap<Permission, Permission> permissions,
        ImmutableTreeMap<String, Logouts> logouts,
        Optional<String> signingKey,
        boolean isClaimed,
        ImmutableTreeMap<Long, AuditEntry> audit,
        long lastEntry) {
    /** The state before the first command. */
    public static final AccessView EMPTY =
            new AccessView(
                    ImmutableTreeMap.empty(),
                    ImmutableTreeMap.empty(),
                    ImmutableTreeMap.empty(),
                    ImmutableTreeMap.empty(),
                    Optional.empty(),
                    false,
                    ImmutableTreeMap.empty(),
                    0);

    /** Returns a copy with one more user. Used to load a snapshot. */
    public AccessView with(User user) {
        return new AccessView(
                users.with(user.name(), user),
                tokens,
                permissions,
                logouts,
                signingKey,
                isClaimed,
                audit,
                lastEntry);
    }

    /** Returns a copy with one more permission. Used to load a snapshot. */
    public AccessView with(Permission permission) {
        return new AccessView(
                users,
                tokens,
                permissions.with(permission, permission),
                logouts,
                signingKey,
                isClaimed,
                audit,
                lastEntry);
    }

    /** Returns a copy with one more audit trail entry. Used to load a snapshot. */
    public AccessView with(AuditEntry entry) {
        return new AccessView(
                users,
                tokens,
                permissions,
                logouts,
                signingKey,
                isClaimed,
                audit.with(entry.number(), entry),
                lastEntry);
    }

    /** Returns a copy with one more API token. Used to load a snapshot. */
    public AccessView with(ApiToken token) {
        return new AccessView(
                users,
                tokens.with(token.name(), token),
                permissions,
                logouts,
                signingKey,
                isClaimed,
                audit,
                lastEntry);
    }

    /** Returns a copy that also has these logouts of a user. */
    public AccessView with(Logouts ended) {
        Logouts all = logouts.get(ended.user()).map(ended::and).orElse(ended);
        return new AccessView(
                users,
                tokens,
                permissions,
                logouts.with(all.user(), all),
                signingKey,
                isClaimed,
                audit,
                lastEntry);
    }

    /** Returns a copy without an API token. */
    AccessView without(ApiToken token) {
        return new AccessView(
                users,
                tokens.without(token.name()),
                permissions,
                logouts,
                signingKey,
                isClaimed,
                audit,
                lastEntry);
    }

    /** Returns whether a logout has ended this access token of a user. */
    public boolean isLoggedOut(String user, Logouts.Token token) {
        return logouts.get(user).filter(ended -> ended.ends(token)).isPresent();
    }

    /** Returns the API token that has this user name, such as {@code token:deploy}. */
    public Optional<ApiToken> tokenOfUser(String user) {
        return user.startsWith(ApiToken.USER_PREFIX)
                ? tokens.get(user.substring(ApiToken.USER_PREFIX.length()))
                : Optional.empty();
    }

    /** Returns the permissions of all these roles. */
    public List<Permission> permissions(List<String> roles) {
        return roles.stream().flatMap(role -> permissions(role).stream()).toList();
    }

    /** Returns whether any user or API token has this role. */
    public boolean hasRole(String role) {
        return users.values().stream().anyMatch(user -> user.roles().contains(role))
                || tokens.values().stream().anyMatch(token -> token.roles().contains(role));
    }

    /** Returns the permissions of a role. */
    public List<Permission> permissions(String role) {
        List<Permission> found = new ArrayList<>();
        Optional<Permission> next = permissions.ceiling(new Permission(role, "", ""));
        while (next.isPresent() && next.get().role().equals(role)) {
            Permission one = next.get();
            found.add(one);
            next = permissions.ceiling(new Permission(role, one.resource(), one.action() + '\0'));
        }
        return found;
    }

    /** Leaves out the signing key, because this text may be written to the log file. */
    @Override
    public String toString() {
        return users.size() + " users, " + permissions.size() + " permissions";
    }

    /**
     * Returns whether the first administrator can still be created. This requires that no
     * administrator has ever existed, and that no user is named {@link User#FIRST_ADMIN}.
     */
    public boolean awaitsFirstAdmin() {
        return !isClaimed && users.get(User.FIRST_ADMIN).isEmpty();
    }
}
