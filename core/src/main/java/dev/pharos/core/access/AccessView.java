package dev.pharos.core.access;

import dev.pharos.core.memory.ImmutableTreeMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Users, permissions and the audit trail at one moment.
 *
 * @param users by name
 * @param signingKey in Base64; absent until one was generated
 * @param isClaimed whether there has been an administrator, so that nobody can make another one
 *     without a login
 * @param audit by number
 * @param lastEntry number of the newest entry of the audit trail; 0 before the first
 */
public record AccessView(
        ImmutableTreeMap<String, User> users,
        ImmutableTreeMap<Permission, Permission> permissions,
        Optional<String> signingKey,
        boolean isClaimed,
        ImmutableTreeMap<Long, AuditEntry> audit,
        long lastEntry) {
    /** State before the first command. */
    public static final AccessView EMPTY =
            new AccessView(
                    ImmutableTreeMap.empty(),
                    ImmutableTreeMap.empty(),
                    Optional.empty(),
                    false,
                    ImmutableTreeMap.empty(),
                    0);

    /** Returns a copy with one more user, read from a snapshot. */
    public AccessView with(User user) {
        return new AccessView(
                users.with(user.name(), user),
                permissions,
                signingKey,
                isClaimed,
                audit,
                lastEntry);
    }

    /** Returns a copy with one more permission, read from a snapshot. */
    public AccessView with(Permission permission) {
        return new AccessView(
                users,
                permissions.with(permission, permission),
                signingKey,
                isClaimed,
                audit,
                lastEntry);
    }

    /** Returns a copy with one more entry of the audit trail, read from a snapshot. */
    public AccessView with(AuditEntry entry) {
        return new AccessView(
                users,
                permissions,
                signingKey,
                isClaimed,
                audit.with(entry.number(), entry),
                lastEntry);
    }

    /** Returns the permissions of all roles of a user. */
    public List<Permission> permissions(User user) {
        return user.roles().stream().flatMap(role -> permissions(role).stream()).toList();
    }

    /** Returns whether any user has this role. */
    public boolean hasRole(String role) {
        return users.values().stream().anyMatch(user -> user.roles().contains(role));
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

    /** Compares the values of the maps, which contain their keys. */
    @Override
    public boolean equals(Object other) {
        return other instanceof AccessView view
                && users.values().equals(view.users.values())
                && permissions.values().equals(view.permissions.values())
                && signingKey.equals(view.signingKey)
                && isClaimed == view.isClaimed
                && audit.values().equals(view.audit.values())
                && lastEntry == view.lastEntry;
    }

    @Override
    public int hashCode() {
        return Objects.hash(users.size(), permissions.size(), signingKey, lastEntry);
    }

    /** Does not show the key, because values end up in log lines. */
    @Override
    public String toString() {
        return users.size() + " users, " + permissions.size() + " permissions";
    }

    /** Returns whether there has been no administrator, and the name of the first one is free. */
    public boolean awaitsFirstAdmin() {
        return !isClaimed && users.get(User.FIRST_ADMIN).isEmpty();
    }
}
