package dev.pharos.server.service;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import dev.pharos.core.memory.ImmutableTreeMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the permissions that each user has through all roles, because every authenticated request
 * needs them. The cache is reset when users or permissions change.
 *
 * <p>The class is thread-safe and never blocks.
 */
final class UserPermissions {
    private volatile Collected collected = new Collected(AccessView.EMPTY);

    private record Collected(
            ImmutableTreeMap<String, User> users,
            ImmutableTreeMap<Permission, Permission> permissions,
            Map<String, List<Permission>> byUser) {
        Collected(AccessView view) {
            this(view.users(), view.permissions(), new ConcurrentHashMap<>());
        }

        /**
         * Returns whether the cached permissions are still valid for {@code view}. Only the users
         * and the permissions are compared, because every new audit entry creates a new {@link
         * AccessView}.
         */
        boolean isOf(AccessView view) {
            return users == view.users() && permissions == view.permissions();
        }
    }

    List<Permission> of(AccessView view, User user) {
        Collected current = collected;
        if (!current.isOf(view)) {
            current = new Collected(view);
            collected = current;
        }
        return current.byUser().computeIfAbsent(user.name(), _ -> view.permissions(user));
    }
}
