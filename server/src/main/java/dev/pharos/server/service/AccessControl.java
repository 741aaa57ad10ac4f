package dev.pharos.server.service;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.Action;
import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import dev.pharos.core.command.Right;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Checks the permissions of callers. A caller without a user name came through an API that needs no
 * login, and passes every check.
 *
 * <p>A failed check throws a {@code Denied} fault. The class is thread-safe and never blocks.
 */
public final class AccessControl {
    private final Supplier<AccessView> accounts;
    private final AuditTrail audit;
    private final UserPermissions permissions = new UserPermissions();

    /** Creates an access control that records no audit trail. */
    public AccessControl(Supplier<AccessView> accounts) {
        this(accounts, AuditTrail.NONE);
    }

    /**
     * Creates an access control that reads the current users and permissions from {@code accounts}.
     */
    public AccessControl(Supplier<AccessView> accounts, AuditTrail audit) {
        this.accounts = accounts;
        this.audit = audit;
    }

    /** Returns the trail that records what callers have changed. */
    public AuditTrail audit() {
        return audit;
    }

    public void require(Caller caller, Action action, Resource resource) {
        if (!permits(caller, action, resource)) {
            String verb = action == Action.READ ? "read" : "change";
            throw FaultException.denied(verb, resource.toString());
        }
    }

    void require(Caller caller, Right right) {
        switch (right) {
            case Right.Write(Resource resource) -> require(caller, Action.WRITE, resource);
            case Right.WriteAll(List<ConfigKey> keys) ->
                    keys.forEach(key -> requireWrite(caller, key));
            case Right.Admin(String subject) -> requireAdmin(caller, subject);
            case Right.Owner(String user) when !user.equals(caller.user()) ->
                    requireAdmin(caller, "users");
            case Right.Owner _, Right.Anyone _ -> {}
        }
    }

    public void requireRead(Caller caller, ConfigKey key) {
        require(caller, Action.READ, Resource.of(key));
    }

    public void requireWrite(Caller caller, ConfigKey key) {
        require(caller, Action.WRITE, Resource.of(key));
    }

    public void requireRead(Caller caller, ServiceName service) {
        require(caller, Action.READ, Resource.of(service));
    }

    public void requireWrite(Caller caller, ServiceName service) {
        require(caller, Action.WRITE, Resource.of(service));
    }

    /**
     * Returns the items that a caller may read.
     *
     * <p>If the caller may read nothing at all within {@code all}, this throws a {@code Denied}
     * fault instead of returning an empty list.
     *
     * @param all the resource that contains all items, such as all configurations of a namespace
     */
    public <T> List<T> readable(
            Caller caller, Resource all, List<T> items, Function<T, Resource> resource) {
        if (permits(caller, Action.READ, all)) {
            return items;
        }
        List<T> permitted =
                items.stream()
                        .filter(one -> permits(caller, Action.READ, resource.apply(one)))
                        .toList();
        if (permitted.isEmpty() && !permitsPart(caller, all)) {
            require(caller, Action.READ, all);
        }
        return permitted;
    }

    private boolean permitsPart(Caller caller, Resource all) {
        AccessView view = accounts.get();
        return view.users()
                .get(caller.user())
                .filter(user -> Permission.permitPart(permissions.of(view, user), Action.READ, all))
                .isPresent();
    }

    /** Returns a predicate that tests whether the caller may read a resource. */
    public Predicate<Resource> mayRead(Caller caller) {
        return resource -> permits(caller, Action.READ, resource);
    }

    public boolean permits(Caller caller, Action action, Resource resource) {
        if (isTrusted(caller)) {
            return true;
        }
        AccessView view = accounts.get();
        Optional<User> user = view.users().get(caller.user());
        return user.isPresent()
                && (user.get().isAdmin()
                        || Permission.permit(permissions.of(view, user.get()), action, resource));
    }

    /**
     * Requires that the caller is an administrator. The error message is "no permission to
     * administer", followed by {@code what}.
     */
    public void requireAdmin(Caller caller, String what) {
        if (!isAdmin(caller)) {
            throw FaultException.denied("administer", what);
        }
    }

    /** Returns whether the caller has an account with one of these roles. */
    public boolean hasRole(Caller caller, List<String> roles) {
        return accounts.get()
                .users()
                .get(caller.user())
                .filter(user -> user.roles().stream().anyMatch(roles::contains))
                .isPresent();
    }

    public boolean isKnownRole(String role) {
        return accounts.get().hasRole(role);
    }

    public boolean isAdmin(Caller caller) {
        return isTrusted(caller) || isAdmin(accounts.get(), caller.user());
    }

    public static boolean isAdmin(AccessView view, String user) {
        Optional<User> known = view.users().get(user);
        return known.isPresent() && known.get().isAdmin();
    }

    private static boolean isTrusted(Caller caller) {
        return caller.user().isEmpty() || Caller.BUILT_IN.contains(caller.user());
    }

    /**
     * Requires read permission for a configuration that the caller has requested by a number, such
     * as its id. The error message shows only {@code requested}, because a caller without
     * permission must not learn the name of the configuration.
     */
    public void requireRead(Caller caller, ConfigKey key, String requested) {
        if (!permits(caller, Action.READ, Resource.of(key))) {
            throw FaultException.denied("read", requested);
        }
    }
}
