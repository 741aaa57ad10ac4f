package dev.pharos.server.service;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.Permission;
import dev.pharos.core.memory.ImmutableTreeMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the permissions of each combination of roles, because every authenticated request needs
 * them. The cache is reset when the permissions change.
 *
 * <p>The class is thread-safe and never blocks.
 */
final class RolePermissions {
    private static final int COMBINATIONS_MAX = 20_000;

    private volatile Collected collected = new Collected(AccessView.EMPTY);

    private record Collected(
            ImmutableTreeMap<Permission, Permission> permissions,
            Map<List<String>, List<Permission>> byRoles) {
        Collected(AccessView view) {
            this(view.permissions(), new ConcurrentHashMap<>());
        }
    }

    List<Permission> of(AccessView view, List<String> roles) {
        Collected current = collected;
        if (!current.permissions().isKnownSame(view.permissions())
                || current.byRoles().size() > COMBINATIONS_MAX) {
            current = new Collected(view);
            collected = current;
        }
        return current.byRoles().computeIfAbsent(roles, view::permissions);
    }
}
