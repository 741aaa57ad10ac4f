package dev.pharos.server.service.link.side;

import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The users, roles and permissions of a server.
 *
 * @param users the users. The hash of a password is an empty string if the server does not reveal
 *     it.
 * @param permissions the permissions of the roles that have users
 */
public record StoredAccounts(List<User> users, List<Permission> permissions) {
    public StoredAccounts {
        Set<String> roles =
                users.stream().flatMap(user -> user.roles().stream()).collect(Collectors.toSet());
        permissions =
                permissions.stream()
                        .filter(one -> roles.contains(one.role()))
                        .map(Permission::portable)
                        .distinct()
                        .toList();
    }

    public Optional<User> find(String name) {
        return users.stream().filter(user -> user.name().equals(name)).findFirst();
    }

    /**
     * Returns the roles that a user has here, but not on another server. Such a role may only share
     * its name with a role of that server.
     */
    public Set<String> rolesWithOtherUsers(StoredAccounts other) {
        Set<String> roles = new HashSet<>();
        for (User user : users) {
            List<String> there = other.find(user.name()).map(User::roles).orElse(List.of());
            user.roles().stream().filter(role -> !there.contains(role)).forEach(roles::add);
        }
        roles.remove(User.ADMIN_ROLE);
        return roles;
    }

    /** Returns the users of another server who lack their account, a role or a permission here. */
    public List<String> lacking(StoredAccounts other) {
        Set<Permission> granted = Set.copyOf(permissions);
        Set<String> incomplete = new HashSet<>();
        for (Permission one : other.permissions) {
            if (!granted.contains(one)
                    && one.canMatch()
                    && !Permission.isExpression(one.resource())) {
                incomplete.add(one.role());
            }
        }
        List<String> names = new ArrayList<>();
        for (User user : other.users) {
            Optional<User> own = find(user.name());
            boolean hasRoles = own.isPresent() && own.get().roles().containsAll(user.roles());
            if (!hasRoles || !Collections.disjoint(user.roles(), incomplete)) {
                names.add(user.name());
            }
        }
        return names;
    }

    /** Returns the users, roles and permissions that exist here, but not on another server. */
    public List<String> beyond(StoredAccounts other) {
        List<String> names = new ArrayList<>();
        for (User user : users) {
            Optional<User> there = other.find(user.name());
            user.roles().stream()
                    .filter(role -> there.filter(same -> !same.roles().contains(role)).isPresent())
                    .forEach(role -> names.add(user.name() + " " + role));
            if (there.isEmpty()) {
                names.add(user.name());
            }
        }
        permissions.stream()
                .filter(one -> !other.permissions.contains(one))
                .forEach(one -> names.add(one.role() + " " + one.action() + " " + one.resource()));
        return names;
    }

    /** Returns the accounts of these users alone. */
    public StoredAccounts of(Collection<String> names) {
        return new StoredAccounts(
                users.stream().filter(user -> names.contains(user.name())).toList(), permissions);
    }

    /** Returns the users of another server whose password has another hash here. */
    public List<String> withOtherPassword(StoredAccounts other) {
        List<String> names = new ArrayList<>();
        for (User user : other.users) {
            String hash = user.passwordHash();
            if (!hash.isEmpty()
                    && !find(user.name()).map(own -> own.hasPassword(hash)).orElse(true)) {
                names.add(user.name());
            }
        }
        return names;
    }
}
