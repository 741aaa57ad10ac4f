package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import dev.pharos.core.config.Author;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The smallest part of the accounts that can change on its own: a login, a role membership or a
 * permission.
 *
 * <p>The accounts are represented as a map from items to strings. The value is the password hash
 * for a login, and empty for all other items.
 */
sealed interface AccountItem {
    /**
     * The login of a user. In the map of account items, its value is the user's password hash.
     *
     * <p>For an LDAP user, the value is empty. Nacos stores the hash of a well-known dummy password
     * for LDAP users. Never copy that hash to the cluster, because older Pharos releases would let
     * anybody log in with the dummy password.
     */
    record Login(String user) implements AccountItem {}

    record Membership(String user, String role) implements AccountItem {}

    /**
     * A permission. In it, the public namespace is always written as an empty string (see {@link
     * Permission#portable}).
     */
    record Right(Permission permission) implements AccountItem {}

    /**
     * An account change that must be copied from the cluster to the database, or from the database
     * to the cluster.
     *
     * @param value the new value, or empty if the item was removed
     * @param isOfTables true if the change was made in the database, false if it was made in the
     *     cluster
     */
    record Change(AccountItem item, Optional<String> value, boolean isOfTables) {
        /**
         * Returns a sort key that orders changes by their dependencies. For example, a user is
         * created before the user gets a role.
         */
        int rank() {
            int rank =
                    switch (item) {
                        case Login _ -> 1;
                        case Membership _ -> 2;
                        case Right _ -> 3;
                    };
            return value.isPresent() ? rank : -rank;
        }

        /** Returns the command that makes this change in {@code accounts}. */
        AccessCommand command(AccessView accounts, long nowMillis) {
            Author author = AccountLog.NODE;
            boolean isRemoved = value.isEmpty();
            return switch (item) {
                case Login(String user) when isRemoved ->
                        new AccessCommand.RemoveUser(user, author, nowMillis);
                case Login(String user) -> {
                    Optional<String> present = accounts.users().get(user).map(User::passwordHash);
                    String hash =
                            DirectoryAccounts.owns(user)
                                    ? present.orElseGet(DirectoryAccounts::unusableHash)
                                    : value.get();
                    yield present.isPresent()
                            ? new AccessCommand.ChangePassword(user, hash, author, nowMillis)
                            : new AccessCommand.CreateUser(user, hash, author, nowMillis);
                }
                case Membership(String user, String role) ->
                        isRemoved
                                ? new AccessCommand.RevokeRole(
                                        role, Optional.of(user), author, nowMillis)
                                : new AccessCommand.GrantRole(role, user, author, nowMillis);
                case Right(var permission) ->
                        isRemoved
                                ? new AccessCommand.RevokePermission(permission, author, nowMillis)
                                : new AccessCommand.GrantPermission(permission, author, nowMillis);
            };
        }
    }

    static Map<AccountItem, String> of(Collection<User> users, Collection<Permission> permissions) {
        Map<AccountItem, String> items = new HashMap<>();
        for (User user : users) {
            String hash = DirectoryAccounts.owns(user.name()) ? "" : user.passwordHash();
            items.put(new Login(user.name()), hash);
            user.roles().forEach(role -> items.put(new Membership(user.name(), role), ""));
        }
        permissions.forEach(one -> items.put(new Right(one.portable()), ""));
        return items;
    }

    /** Builds accounts from these items. Role memberships of unknown users are left out. */
    static AccessView toView(Map<AccountItem, String> items) {
        Map<String, List<String>> roles = new HashMap<>();
        AccessView view = AccessView.EMPTY;
        for (AccountItem item : items.keySet()) {
            switch (item) {
                case Login _ -> {}
                case Membership(String user, String role) ->
                        roles.computeIfAbsent(user, _ -> new ArrayList<>()).add(role);
                case Right(Permission permission) -> view = view.with(permission);
            }
        }
        for (Map.Entry<AccountItem, String> one : items.entrySet()) {
            if (one.getKey() instanceof Login(String user)) {
                List<String> sortedRoles =
                        roles.getOrDefault(user, List.of()).stream().sorted().toList();
                view = view.with(new User(user, one.getValue(), sortedRoles));
            }
        }
        return view;
    }

    /**
     * Returns the changes that bring the accounts of the cluster and of the database in sync. Both
     * sides are compared with {@code common}, the last state in which they agreed. If both sides
     * have changed the same item, the cluster wins. The list is sorted so that the changes can be
     * applied in order.
     */
    static List<Change> changes(
            Map<AccountItem, String> common,
            Map<AccountItem, String> cluster,
            Map<AccountItem, String> tables) {
        Set<AccountItem> all = new HashSet<>(cluster.keySet());
        all.addAll(tables.keySet());
        List<Change> changes = new ArrayList<>();
        for (AccountItem item : all) {
            String here = cluster.get(item);
            String there = tables.get(item);
            if (!Objects.equals(here, there)) {
                boolean isOfTables = Objects.equals(here, common.get(item));
                changes.add(
                        new Change(
                                item, Optional.ofNullable(isOfTables ? there : here), isOfTables));
            }
        }
        changes.sort(
                Comparator.comparing((Change one) -> one.value().isEmpty())
                        .thenComparingInt(Change::rank));
        return changes;
    }
}
