package dev.pharos.server.service;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.Action;
import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import dev.pharos.core.command.Right;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Checks the permissions of callers. A caller without a user name came through an API that needs no
 * login, and passes every check. In the report-only mode, the checks that such a caller would fail
 * are reported to {@link MissingRights}.
 *
 * <p>A failed check throws a {@code Denied} fault. The class is thread-safe and never blocks.
 */
public final class AccessControl {
    private final Supplier<AccessView> accounts;
    private final AuditTrail audit;
    private final MissingRights missing;
    private final Consumer<Refusal> refusals;
    private final RolePermissions permissions = new RolePermissions();
    private volatile Function<Caller, Optional<Principal>> tokenOwner = _ -> Optional.empty();

    /** Creates an access control that records no audit trail. */
    public AccessControl(Supplier<AccessView> accounts) {
        this(accounts, AuditTrail.NONE, MissingRights.NONE, _ -> {});
    }

    /**
     * Creates an access control that reads the current users and permissions from {@code accounts}.
     */
    public AccessControl(
            Supplier<AccessView> accounts,
            AuditTrail audit,
            MissingRights missing,
            Consumer<Refusal> refusals) {
        this.refusals = refusals;
        this.missing = missing;
        this.accounts = accounts;
        this.audit = audit;
    }

    /** Returns the trail that records what callers have changed. */
    public AuditTrail audit() {
        return audit;
    }

    /** Sets the function that finds the owner of a caller's token, for {@link #identify}. */
    public void findTokenOwnersWith(Function<Caller, Optional<Principal>> owner) {
        tokenOwner = owner;
    }

    /**
     * Returns the caller with the user name from its access token, even if the API needs no login.
     * Returns the caller unchanged if the token is missing or invalid. Check the permissions of an
     * ordinary write with the original caller, because a login must not restrict an open API.
     */
    public Caller identify(Caller caller) {
        return caller.token().isEmpty()
                ? caller
                : tokenOwner.apply(caller).map(caller::with).orElse(caller);
    }

    public AccessView accounts() {
        return accounts.get();
    }

    public void require(Caller caller, Action action, Resource resource) {
        if (!check(caller, action, resource)) {
            refused(
                    caller,
                    MissingRights.Needed.word(action),
                    resource.toString(),
                    one -> suffices(caller.with(one), action, resource));
            Phrase verb = action == Action.READ ? new Phrase("read") : new Phrase("change");
            throw FaultException.denied(verb, resource.toString());
        }
    }

    void require(Caller caller, Right right) {
        switch (right) {
            case Right.Write(Resource resource) -> require(caller, Action.WRITE, resource);
            case Right.WriteAll(List<ConfigKey> keys) ->
                    keys.forEach(key -> requireWrite(caller, key));
            case Right.Admin(Phrase subject) -> requireAdmin(caller, subject);
            case Right.Owner(String user) when !user.equals(caller.user()) ->
                    requireAdmin(caller, new Phrase("users"));
            case Right.Owner _, Right.Anyone _ -> {}
        }
    }

    public void requireRead(Caller caller, ConfigKey key) {
        if (!isUnrestricted(caller)) {
            require(caller, Action.READ, Resource.of(key));
        }
    }

    public void requireWrite(Caller caller, ConfigKey key) {
        if (!isUnrestricted(caller)) {
            require(caller, Action.WRITE, Resource.of(key));
        }
    }

    public void requireRead(Caller caller, ServiceName service) {
        if (!isUnrestricted(caller)) {
            require(caller, Action.READ, Resource.of(service));
        }
    }

    public void requireWrite(Caller caller, ServiceName service) {
        if (!isUnrestricted(caller)) {
            require(caller, Action.WRITE, Resource.of(service));
        }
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
        if (checkWholeList(caller, all)) {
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

    /**
     * Returns whether the caller may read every item within {@code all}. The report-only mode
     * reports a caller who may read no item at all.
     */
    public boolean checkWholeList(Caller caller, Resource all) {
        if (caller.principal() instanceof Principal.Observed login) {
            observe(
                    caller,
                    login,
                    "r",
                    all.toString(),
                    one ->
                            permits(caller.with(one), Action.READ, all)
                                    || permitsPart(caller.with(one), all));
        }
        return permits(caller, Action.READ, all);
    }

    /**
     * Works like {@link #permits}, and also reports a missing right in the report-only mode. Use it
     * for a resource that the request names.
     */
    public boolean check(Caller caller, Action action, Resource resource) {
        if (caller.principal() instanceof Principal.Observed login) {
            observe(
                    caller,
                    login,
                    MissingRights.Needed.word(action),
                    resource.toString(),
                    one -> permits(caller.with(one), action, resource));
        }
        return permits(caller, action, resource);
    }

    /**
     * Returns whether every check of this caller succeeds and records nothing. The check can then
     * skip allocating a {@link Resource}.
     */
    public boolean isUnrestricted(Caller caller) {
        return !(caller.principal() instanceof Principal.Observed) && isAdmin(caller);
    }

    /** Reports a caller without a valid login in the report-only mode. */
    public void observeLogin(Caller caller) {
        if (caller.principal() instanceof Principal.Observed login) {
            observe(caller, login, "", "", _ -> true);
        }
    }

    private void observe(
            Caller caller,
            Principal.Observed login,
            String action,
            String resource,
            Predicate<Principal> isHeldBy) {
        if (login.enforced().filter(isHeldBy).isEmpty()) {
            missing.add(caller, login, new MissingRights.Needed(action, resource, isHeldBy));
        }
    }

    /** Returns whether a refused request would succeed now. A list needs only a part of it. */
    private boolean suffices(Caller caller, Action action, Resource resource) {
        boolean isList = action == Action.READ && resource.group().equals("*");
        return permits(caller, action, resource) || (isList && permitsPart(caller, resource));
    }

    private void refused(
            Caller caller, String action, String resource, Predicate<Principal> isHeldBy) {
        refusals.accept(
                Refusal.ofPermission(caller, new MissingRights.Needed(action, resource, isHeldBy)));
    }

    /** Returns whether the caller may read any configuration or service of a namespace. */
    public boolean mayReadPartOf(Caller caller, Namespace namespace) {
        return isAdmin(caller)
                || permitsPart(caller.inAiApi(), Resource.configs(namespace))
                || permitsPart(caller, Resource.services(namespace));
    }

    private boolean permitsPart(Caller caller, Resource all) {
        return Permission.permitPart(
                effective(caller, permissionsOf(caller.principal())), Action.READ, all);
    }

    /**
     * Adds the permissions that {@code ai/*} stands for in the AI API. That API reaches only the
     * groups of its own configurations. Of the services, only the two groups of endpoints are
     * covered, because an MCP server could otherwise expose any service.
     */
    private static List<Permission> effective(Caller caller, List<Permission> granted) {
        if (!caller.usesAiApi()) {
            return granted;
        }
        List<Permission> all = new ArrayList<>(granted);
        for (Permission one : granted) {
            if (Permission.isForAllAi(one.resource())) {
                all.add(one.withTarget("*", "config/*"));
                all.add(one.withTarget(ServiceName.MCP_GROUP, "naming/*"));
                all.add(one.withTarget(ServiceName.AGENT_GROUP, "naming/*"));
            }
        }
        return all;
    }

    /** Returns the permissions of all roles of a principal. */
    public List<Permission> permissionsOf(Principal principal) {
        return permissions.of(accounts.get(), rolesOf(principal));
    }

    private List<String> rolesOf(Principal principal) {
        return switch (principal) {
            case Principal.Account account ->
                    accounts.get().users().get(account.user()).map(User::roles).orElse(List.of());
            case Principal.Bearer bearer -> bearer.isRevoked() ? List.of() : bearer.roles();
            case Principal.Observed _ -> List.of();
        };
    }

    /** Returns a predicate that tests whether the caller may read a resource. */
    public Predicate<Resource> mayRead(Caller caller) {
        return resource -> permits(caller, Action.READ, resource);
    }

    public boolean permits(Caller caller, Action action, Resource resource) {
        Principal principal = caller.principal();
        if (isTrusted(principal)) {
            return true;
        }
        List<String> roles = rolesOf(principal);
        return roles.contains(User.ADMIN_ROLE)
                || Permission.permit(
                        effective(caller, permissions.of(accounts.get(), roles)), action, resource);
    }

    /**
     * Requires that the caller is an administrator. The error message is "no permission to
     * administer", followed by {@code what}.
     */
    public void requireAdmin(Caller caller, Phrase what) {
        if (caller.principal() instanceof Principal.Observed login) {
            observe(caller, login, "admin", what.english(), this::isAdmin);
        }
        if (!isAdmin(caller)) {
            refused(caller, "admin", what.english(), this::isAdmin);
            throw FaultException.denied(new Phrase("administer"), what);
        }
    }

    /** Returns whether the caller has one of these roles. */
    public boolean hasRole(Caller caller, List<String> roles) {
        return rolesOf(caller.principal()).stream().anyMatch(roles::contains);
    }

    public boolean isKnownRole(String role) {
        return accounts.get().hasRole(role);
    }

    public boolean isAdmin(Caller caller) {
        return isAdmin(caller.principal());
    }

    private boolean isAdmin(Principal principal) {
        return isTrusted(principal) || rolesOf(principal).contains(User.ADMIN_ROLE);
    }

    private static boolean isTrusted(Principal principal) {
        return principal.user().isEmpty() || Caller.BUILT_IN.contains(principal.user());
    }

    /**
     * Requires read permission for a configuration that the caller has requested by a number, such
     * as its id. The error message shows only {@code requested}, because a caller without
     * permission must not learn the name of the configuration.
     */
    public void requireRead(Caller caller, ConfigKey key, Phrase requested) {
        if (!check(caller, Action.READ, Resource.of(key))) {
            throw FaultException.denied(new Phrase("read"), requested);
        }
    }
}
