package dev.pharos.server.api.auth;

import static dev.pharos.server.api.auth.LoginRoutes.required;
import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import dev.pharos.core.access.Wildcard;
import dev.pharos.core.model.Fault;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.service.account.AccountService.Membership;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Users, roles and permissions: the same endpoints for v1 and v3, with their paths and envelopes.
 *
 * <p>Source: auth.md §6 and console-auth-v1.md §4 of the reference, golden 61 and 62. Unlike Nacos,
 * no list shows the hashes of passwords.
 */
final class AccountRoutes {
    private static final String HIDDEN = "********";

    private final AccountService accounts;
    private final boolean isOpen;
    private final Envelope envelope;

    /** {@code isOpen}: whether the first caller may create the first administrator. */
    AccountRoutes(AccountService accounts, boolean isOpen, Envelope envelope) {
        this.accounts = accounts;
        this.isOpen = isOpen;
        this.envelope = envelope;
    }

    /** Returns the routes of v1. {@code root} ends in {@code /v1/auth}. */
    List<Route> v1(String root) {
        return Stream.of(
                        changes(root + "/users", root + "/roles", root + "/permissions"),
                        List.of(
                                prompt("GET", root + "/users", searching(this::users)),
                                prompt("GET", root + "/roles", searching(this::roles)),
                                prompt("GET", root + "/permissions", this::permissionsOrExists)))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the routes of v3. {@code root} ends in {@code /v3/auth}. */
    List<Route> v3(String root) {
        return Stream.of(
                        changes(root + "/user", root + "/role", root + "/permission"),
                        List.of(
                                prompt("GET", root + "/user/list", this::users)
                                        .taking("username, search, pageNo*, pageSize*"),
                                prompt("GET", root + "/role/list", this::roles)
                                        .taking("username, role, search, pageNo*, pageSize*"),
                                prompt("GET", root + "/permission/list", this::permissions)
                                        .taking("role, search, pageNo*, pageSize*"),
                                prompt("GET", root + "/permission", this::exists)
                                        .taking("role*, resource*, action*")))
                .flatMap(List::stream)
                .toList();
    }

    private static Route.Endpoint searching(Route.Endpoint list) {
        return call -> {
            required(call, "search");
            return list.serve(call);
        };
    }

    private List<Route> changes(String users, String roles, String permissions) {
        return List.of(
                prompt("POST", users + "/admin", this::createFirstAdmin).taking("password"),
                prompt("POST", users, this::createUser).taking("username*, password*"),
                prompt("PUT", users, this::changePassword).taking("username*, newPassword*"),
                prompt("DELETE", users, this::removeUser).taking("username*"),
                prompt("GET", users + "/search", this::searchUsers).taking("username*"),
                prompt("POST", roles, this::grantRole).taking("role*, username*"),
                prompt("DELETE", roles, this::revokeRole).taking("role*, username"),
                prompt("GET", roles + "/search", this::searchRoles).taking("role*"),
                prompt("POST", permissions, this::grant).taking("role*, resource*, action*"),
                prompt("DELETE", permissions, this::revoke).taking("role*, resource*, action*"));
    }

    private CompletionStage<HttpResponse> createFirstAdmin(HttpCall call) {
        if (!isOpen) { // the cluster creates it
            return now(envelope.hasAdmin());
        }
        return accounts.createFirstAdmin(caller(call), call.parameter("password").orElse(""))
                .thenApply(
                        password ->
                                envelope.object(
                                        json ->
                                                json.text("username", User.FIRST_ADMIN)
                                                        .text("password", password)))
                .exceptionallyCompose(this::conflict);
    }

    /** Consoles expect this refusal with status 200. */
    private CompletionStage<HttpResponse> conflict(Throwable failure) {
        return StageFailures.fault(failure).orElse(null) instanceof Fault.FailedPrecondition
                ? CompletableFuture.completedStage(envelope.hasAdmin())
                : CompletableFuture.failedStage(failure);
    }

    private CompletionStage<HttpResponse> createUser(HttpCall call) {
        String name = required(call, "username");
        return done(
                accounts.createUser(caller(call), name, required(call, "password")),
                "create user ok!");
    }

    private CompletionStage<HttpResponse> changePassword(HttpCall call) {
        String name = required(call, "username");
        return done(
                accounts.changePassword(caller(call), name, required(call, "newPassword")),
                "update user ok!");
    }

    private CompletionStage<HttpResponse> removeUser(HttpCall call) {
        return done(
                accounts.removeUser(caller(call), required(call, "username")), "delete user ok!");
    }

    private CompletionStage<HttpResponse> grantRole(HttpCall call) {
        return done(
                accounts.grantRole(
                        caller(call), required(call, "role"), required(call, "username")),
                "add role ok!");
    }

    private CompletionStage<HttpResponse> revokeRole(HttpCall call) {
        Optional<String> user = call.parameter("username").filter(name -> !name.isEmpty());
        String role = required(call, "role");
        // Source: golden 61-auth-v1/role-del-admin.
        boolean isAdminRoleAllowed = envelope.equals(Envelope.V1);
        return done(
                user.isPresent()
                        ? accounts.revokeRole(caller(call), role, user.get())
                        : accounts.removeRole(caller(call), role, isAdminRoleAllowed),
                "delete role of user " + user.orElse("") + " ok!");
    }

    private CompletionStage<HttpResponse> grant(HttpCall call) {
        return done(accounts.grant(caller(call), permission(call)), "add permission ok!");
    }

    private CompletionStage<HttpResponse> revoke(HttpCall call) {
        return done(accounts.revoke(caller(call), permission(call)), "delete permission ok!");
    }

    private CompletionStage<HttpResponse> searchUsers(HttpCall call) {
        String part = required(call, "username");
        return now(
                envelope.names(
                        accounts.users(caller(call)).stream()
                                .map(User::name)
                                .filter(name -> name.contains(part))
                                .toList()));
    }

    private CompletionStage<HttpResponse> searchRoles(HttpCall call) {
        String part = required(call, "role");
        return now(
                envelope.names(
                        accounts.roles(caller(call)).stream()
                                .map(Membership::role)
                                .filter(name -> name.contains(part))
                                .distinct()
                                .toList()));
    }

    private CompletionStage<HttpResponse> users(HttpCall call) {
        return page(
                call,
                accounts.users(caller(call)).stream()
                        .filter(matching(call, "username", User::name))
                        .toList(),
                (json, user) -> json.text("username", user.name()).text("password", HIDDEN));
    }

    private CompletionStage<HttpResponse> roles(HttpCall call) {
        return page(
                call,
                accounts.roles(caller(call)).stream()
                        .filter(matching(call, "username", Membership::user))
                        .filter(matching(call, "role", Membership::role))
                        .toList(),
                (json, one) -> json.text("role", one.role()).text("username", one.user()));
    }

    private CompletionStage<HttpResponse> permissions(HttpCall call) {
        return page(
                call,
                accounts.permissions(caller(call)).stream()
                        .filter(matching(call, "role", Permission::role))
                        .toList(),
                (json, one) ->
                        json.text("role", one.role())
                                .text("resource", one.resource())
                                .text("action", one.action()));
    }

    private CompletionStage<HttpResponse> permissionsOrExists(HttpCall call) {
        return call.parameter("search").isPresent() ? permissions(call) : exists(call);
    }

    private CompletionStage<HttpResponse> exists(HttpCall call) {
        return now(Results.flag(accounts.permissions(caller(call)).contains(permission(call))));
    }

    /**
     * Returns the filter of a list by one parameter: the whole value, or with {@code search=blur} a
     * pattern in which {@code *} stands for any characters.
     */
    private static <T> Predicate<T> matching(
            HttpCall call, String name, Function<T, String> value) {
        Optional<String> pattern = call.parameter(name).filter(text -> !text.isEmpty());
        if (pattern.isEmpty()) {
            return _ -> true;
        }
        boolean isPattern = call.parameter("search").filter("blur"::equals).isPresent();
        return one ->
                isPattern
                        ? Wildcard.matches(pattern.get(), value.apply(one))
                        : pattern.get().equals(value.apply(one));
    }

    private <T> CompletionStage<HttpResponse> page(
            HttpCall call, List<T> all, BiConsumer<JsonWriter, T> members) {
        required(call, "pageNo");
        required(call, "pageSize");
        return now(envelope.page(Page.of(all, new RequestFields(call).page()), members));
    }

    private CompletionStage<HttpResponse> done(CompletionStage<Void> change, String text) {
        return change.thenApply(_ -> envelope.text(text));
    }

    private static Permission permission(HttpCall call) {
        return new Permission(
                required(call, "role"), required(call, "resource"), required(call, "action"));
    }

    private static Caller caller(HttpCall call) {
        return new RequestFields(call).caller();
    }

    private static CompletionStage<HttpResponse> now(HttpResponse response) {
        return CompletableFuture.completedStage(response);
    }
}
