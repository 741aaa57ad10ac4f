package dev.pharos.server.api.auth;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Access.NEIGHBOUR;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.REQUIRED_PAGE;
import static dev.pharos.server.api.endpoint.Field.exact;
import static dev.pharos.server.api.endpoint.Field.raw;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import dev.pharos.core.access.Wildcard;
import dev.pharos.core.model.Fault;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.service.account.AccountService.Membership;
import dev.pharos.server.spi.StageFailures;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Manages users, roles and permissions, with the APIs of Nacos 2.5.1 and 3.0.3. Unlike in Nacos,
 * the list of users never shows password hashes.
 *
 * @param isOpen whether any caller may create the first administrator, as long as none exists
 */
public record AccountEndpoints(AccountService accounts, boolean isOpen) implements Endpoints {
    private static final String[] USERS = {"/v1/auth/users", "/v3/auth/user"};
    private static final String[] ROLES = {"/v1/auth/roles", "/v3/auth/role"};
    private static final String[] PERMISSIONS = {"/v1/auth/permissions", "/v3/auth/permission"};
    private static final String HAS_ADMIN = "have admin user cannot use it";
    private static final String HIDDEN = "********";

    static final Param<String> USERNAME = exact("username").required();
    private static final Param<String> PASSWORD = exact("password").required();
    static final Param<String> NEW_PASSWORD = exact("newPassword").required();
    private static final Param<String> FIRST_PASSWORD =
            raw("password").about("a random password is generated if this is omitted").or("");
    private static final Param<String> HASH =
            exact("passwordHash").about("a bcrypt hash").required();
    private static final Param<Boolean> OVERWRITE =
            exact("overwrite")
                    .about("whether to replace the password of an existing user")
                    .strictFlag()
                    .or(false);
    private static final Param<String> ROLE = exact("role").required();
    private static final Param<Permission> PERMISSION =
            Param.of(
                    ROLE,
                    exact("resource").about("namespace:group:kind/name").required(),
                    exact("action").known("r", "w", "rw").required(),
                    Permission::new);
    private static final Param<Optional<String>> SOME_USER = exact("username").optional();
    private static final Param<Optional<String>> SOME_ROLE = exact("role").optional();
    private static final Param<String> SEARCH = search().or("accurate");

    /** Selects the list of permissions. Scripts for Nacos up to 2.1.1 send no search mode. */
    private static final Param<Boolean> IS_LIST =
            Param.of(
                    raw("search").known("accurate", "blur").optional().map(Optional::isPresent),
                    Param.of(
                            r ->
                                    r.call().parameter("pageNo").isPresent()
                                            && r.call().parameter("resource").isEmpty()),
                    (hasMode, isPaged) -> hasMode || isPaged);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                post(
                                NEIGHBOUR,
                                "Creates the first administrator. Fails if the cluster creates that"
                                        + " account itself (pharos.auth.first-admin=true)")
                        .at("/v1/auth/users/admin", "/v3/auth/user/admin")
                        .takes(FIRST_PASSWORD)
                        .async(this::createFirstAdmin),
                post(ADMIN, "Creates a user")
                        .at(USERS)
                        .takes(USERNAME, PASSWORD)
                        .async(this::createUser),
                post(ADMIN, "Creates a user with the password hash of another server")
                        .atOps("/user/import")
                        .takes(USERNAME, HASH, OVERWRITE)
                        .answers(AccountService.Imported.class, this::importUser),
                put(
                                USER,
                                "Changes the caller's password. Administrators can change any"
                                        + " user's password")
                        .at(USERS)
                        .takes(USERNAME, NEW_PASSWORD)
                        .async(this::changePassword),
                delete(ADMIN, "Removes a user").at(USERS).takes(USERNAME).async(this::removeUser),
                get(ADMIN, "Lists users")
                        .at("/v1/auth/users", "/v3/auth/user/list")
                        .takes(SEARCH, SOME_USER, REQUIRED_PAGE)
                        .immediate(this::users),
                get(ADMIN, "Lists the user names that contain the given text")
                        .at("/v1/auth/users/search", "/v3/auth/user/search")
                        .takes(USERNAME)
                        .immediate(this::userNames),
                post(ADMIN, "Grants a role to a user")
                        .at(ROLES)
                        .takes(ROLE, USERNAME)
                        .async(this::grantRole),
                delete(ADMIN, "Revokes a role from one user, or from all users")
                        .at(ROLES)
                        .takes(ROLE, SOME_USER)
                        .async(this::revokeRole),
                get(ADMIN, "Lists roles with their users")
                        .at("/v1/auth/roles", "/v3/auth/role/list")
                        .takes(SEARCH, SOME_USER, SOME_ROLE, REQUIRED_PAGE)
                        .immediate(this::roles),
                get(ADMIN, "Lists the role names that contain the given text")
                        .at("/v1/auth/roles/search", "/v3/auth/role/search")
                        .takes(ROLE)
                        .immediate(this::roleNames),
                post(ADMIN, "Grants a permission to a role")
                        .at(PERMISSIONS)
                        .takes(PERMISSION)
                        .async(this::grant),
                delete(ADMIN, "Revokes a permission from a role")
                        .at(PERMISSIONS)
                        .takes(PERMISSION)
                        .async(this::revoke),
                get(ADMIN, "Checks whether a role has a permission")
                        .at(PERMISSIONS)
                        .takes(PERMISSION)
                        .immediate(this::hasPermission),
                get(ADMIN, "Lists permissions")
                        .at("/v1/auth/permissions")
                        .when(IS_LIST)
                        .takes(SEARCH, SOME_ROLE, REQUIRED_PAGE)
                        .immediate(this::permissions),
                get(ADMIN, "Lists permissions")
                        .at("/v3/auth/permission/list")
                        .takes(SEARCH, SOME_ROLE, REQUIRED_PAGE)
                        .immediate(this::permissions));
    }

    private CompletionStage<HttpResponse> createUser(Request request) {
        var created =
                accounts.createUser(request.caller(), request.get(USERNAME), request.get(PASSWORD));
        return done(request, created, "create user");
    }

    private AccountService.Imported importUser(Request r) {
        return StageFailures.await(
                accounts.importUser(r.caller(), r.get(USERNAME), r.get(HASH), r.get(OVERWRITE)));
    }

    private CompletionStage<HttpResponse> removeUser(Request request) {
        var removed = accounts.removeUser(request.caller(), request.get(USERNAME));
        return done(request, removed, "delete user");
    }

    private HttpResponse userNames(Request request) {
        return names(request, accounts.users(request.caller()), User::name, request.get(USERNAME));
    }

    private CompletionStage<HttpResponse> grantRole(Request request) {
        var granted =
                accounts.grantRole(request.caller(), request.get(ROLE), request.get(USERNAME));
        return done(request, granted, "add role");
    }

    private HttpResponse roleNames(Request request) {
        return names(
                request, accounts.roles(request.caller()), Membership::role, request.get(ROLE));
    }

    private CompletionStage<HttpResponse> grant(Request request) {
        var granted = accounts.grant(request.caller(), request.get(PERMISSION));
        return done(request, granted, "add permission");
    }

    private CompletionStage<HttpResponse> revoke(Request request) {
        var revoked = accounts.revoke(request.caller(), request.get(PERMISSION));
        return done(request, revoked, "delete permission");
    }

    private HttpResponse hasPermission(Request request) {
        Permission permission = request.get(PERMISSION);
        return Results.flag(accounts.permissions(request.caller()).contains(permission));
    }

    /** Creates the first administrator. A refusal has HTTP status 200, as consoles expect. */
    private CompletionStage<HttpResponse> createFirstAdmin(Request request) {
        HttpResponse hasAdmin =
                request.api() == Api.AUTH_V1
                        ? ResultsV1.text(409, HAS_ADMIN)
                        : ResultsV1.refusal(409, HAS_ADMIN + ".");
        if (!isOpen) {
            return completedStage(hasAdmin);
        }
        Function<String, HttpResponse> login =
                password ->
                        Responses.object(
                                request,
                                json ->
                                        json.text("username", User.FIRST_ADMIN)
                                                .text("password", password));
        return Responses.recover(
                accounts.createFirstAdmin(request.caller(), request.get(FIRST_PASSWORD))
                        .thenApply(login),
                Fault.FailedPrecondition.class,
                _ -> hasAdmin);
    }

    private CompletionStage<HttpResponse> changePassword(Request request) {
        var changed =
                accounts.changePassword(
                        request.caller(), request.get(USERNAME), request.get(NEW_PASSWORD));
        return done(request, changed, "update user");
    }

    private CompletionStage<HttpResponse> revokeRole(Request request) {
        Optional<String> user = request.get(SOME_USER);
        String role = request.get(ROLE);
        return done(
                request,
                user.isPresent()
                        ? accounts.revokeRole(request.caller(), role, user.get())
                        : accounts.removeRole(request.caller(), role),
                "delete role of user " + user.orElse(""));
    }

    private HttpResponse users(Request request) {
        String search = request.get(SEARCH);
        return page(
                request,
                accounts.users(request.caller()).stream()
                        .filter(one -> matches(search, request.get(SOME_USER), one.name())),
                (json, user) -> json.text("username", user.name()).text("password", HIDDEN));
    }

    private HttpResponse roles(Request request) {
        String search = request.get(SEARCH);
        return page(
                request,
                accounts.roles(request.caller()).stream()
                        .filter(one -> matches(search, request.get(SOME_USER), one.user()))
                        .filter(one -> matches(search, request.get(SOME_ROLE), one.role())),
                (json, one) -> json.text("role", one.role()).text("username", one.user()));
    }

    private HttpResponse permissions(Request request) {
        String search = request.get(SEARCH);
        return page(
                request,
                accounts.permissions(request.caller()).stream()
                        .filter(one -> matches(search, request.get(SOME_ROLE), one.role())),
                (json, one) ->
                        json.text("role", one.role())
                                .text("resource", one.resource())
                                .text("action", one.action()));
    }

    private static Field<String> search() {
        return exact("search")
                .known("accurate", "blur")
                .about("set to blur to use * as a wildcard in the search");
    }

    private static boolean matches(String search, Optional<String> pattern, String value) {
        return pattern.isEmpty()
                || (search.equals("blur")
                        ? Wildcard.matches(pattern.get(), value)
                        : pattern.get().equals(value));
    }

    private static <T> HttpResponse page(
            Request request, Stream<T> all, BiConsumer<JsonWriter, T> members) {
        Page<T> page = Page.of(all.toList(), request.get(REQUIRED_PAGE));
        return Responses.object(request, json -> Results.pageMembers(json, page, members));
    }

    private static <T> HttpResponse names(
            Request request, Collection<T> all, Function<T, String> name, String part) {
        List<String> found =
                all.stream().map(name).filter(one -> one.contains(part)).distinct().toList();
        return Responses.json(request, JsonWriter.array(found, JsonWriter::element));
    }

    private static CompletionStage<HttpResponse> done(
            Request request, CompletionStage<Void> change, String action) {
        String text = action + " ok!";
        return change.thenApply(
                _ -> request.api() == Api.AUTH_V1 ? ResultsV1.text(200, text) : Results.text(text));
    }
}
