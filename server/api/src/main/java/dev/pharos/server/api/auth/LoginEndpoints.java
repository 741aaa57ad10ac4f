package dev.pharos.server.api.auth;

import static dev.pharos.server.api.endpoint.Access.ANYONE;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Field.exact;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Access;
import dev.pharos.server.api.endpoint.AccessTable.LoginNeed;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.ResultsV1;
import dev.pharos.server.service.MissingRights.Needed;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.service.account.LoginService;
import dev.pharos.server.service.account.SessionTokens.Session;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Handles logins in all API generations, with the APIs of Nacos 2.5.1 and 3.0.3.
 *
 * <p>If the caller is served as an application without a login, wrong credentials are handled as
 * follows:
 *
 * <ul>
 *   <li>The v1 paths return a placeholder token, because several SDKs do not work without a token.
 *       A caller with that token counts as not logged in.
 *   <li>The v3 path refuses the login, so that callers can use it to check a password. The console
 *       and the command line are refused at all paths.
 *   <li>The Java SDK gets the placeholder token on the v3 path too. It would otherwise retry
 *       forever, and each retry costs a password hash.
 * </ul>
 */
public record LoginEndpoints(
        LoginService logins, AccountService accounts, HttpAuthenticator authenticator)
        implements Endpoints {
    private static final int NO_LOGIN_SECONDS = 18_000;

    /**
     * The lifetime of a placeholder token when a later login may succeed. The node may be
     * overloaded, or the operator may create the account after reading the login report.
     */
    private static final int RETRY_SECONDS = 30;

    private static final Param<Optional<String>> PASSWORD =
            exact("password")
                    .about("required if clients must log in (nacos.core.auth.enabled=true)")
                    .optional();
    private static final Param<String> OLD_PASSWORD = exact("oldPassword").required();

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                post(ANYONE, "Logs in, and returns an access token")
                        .at("/v1/auth/login", "/v1/auth/users/login", "/v3/auth/user/login")
                        .takes(AccountEndpoints.USERNAME, PASSWORD)
                        .async(this::login),
                put(
                                USER,
                                "Changes the caller's password after checking the old password. To"
                                        + " see whether the change succeeded, read the field 'code'"
                                        + " of the JSON response")
                        .at("/v1/auth/password", "/v1/auth/users/password")
                        .takes(OLD_PASSWORD, AccountEndpoints.NEW_PASSWORD)
                        .async(this::changePassword));
    }

    /**
     * Returns whether the caller is the Java SDK. The SDK's HttpLoginProcessor in Nacos 3.0.3 sets
     * no headers, so its login has Java's default user agent.
     */
    private static boolean isJavaSdk(HttpCall call) {
        String agent = call.header("User-Agent").orElse("");
        return agent.startsWith("Java/") || agent.startsWith("Nacos-Java-Client");
    }

    /**
     * Logs a user in. A refused login gets HTTP status 403, which client libraries check, and a
     * message that people can read.
     */
    private CompletionStage<HttpResponse> login(Request request) {
        String user = request.get(AccountEndpoints.USERNAME);
        HttpCall call = request.call();
        if (call.wantsCodedErrors()) {
            return attempt(request, user);
        }
        Optional<LoginNeed> need = authenticator.loginNeed(call, Access.APPLICATION);
        if (need.isPresent() || (request.api() == Api.AUTH_V3 && !isJavaSdk(call))) {
            CompletionStage<HttpResponse> attempt = attempt(request, user);
            return Responses.recover(
                    need.map(one -> recorded(attempt, request, one)).orElse(attempt),
                    Fault.Unauthenticated.class,
                    fault -> HttpResponse.text(403, fault.message()));
        }
        return request.get(PASSWORD).isEmpty()
                ? CompletableFuture.completedStage(noLogin(user, /* isFinal= */ true))
                : attempt(request, user)
                        .exceptionallyCompose(failure -> withoutLogin(user, failure));
    }

    /** Records a failed login of a client that cannot work without a login. */
    private CompletionStage<HttpResponse> recorded(
            CompletionStage<HttpResponse> attempt, Request request, LoginNeed need) {
        Caller caller = request.caller();
        Optional<String> account = Optional.of(request.get(AccountEndpoints.USERNAME));
        return attempt.exceptionally(
                failure -> {
                    throw authenticator
                            .refusals()
                            .refuse(failure, need, caller, account, Needed.login(""));
                });
    }

    /**
     * Handles a failed login when clients need no login. The caller normally gets a placeholder
     * token instead of the error.
     *
     * <p>Administrators need a real token for the admin API. So they do get errors such as an
     * overloaded node, and can retry. Wrong credentials always give the placeholder token.
     */
    private CompletionStage<HttpResponse> withoutLogin(String user, Throwable failure) {
        boolean isWrong =
                StageFailures.fault(failure).orElse(null) instanceof Fault.Unauthenticated;
        return isWrong || !logins.isAdmin(user)
                ? CompletableFuture.completedStage(noLogin(user, isWrong))
                : CompletableFuture.failedStage(failure);
    }

    private CompletionStage<HttpResponse> attempt(Request request, String user) {
        String password =
                request.get(PASSWORD)
                        .orElseThrow(() -> Field.invalid("password", "", new Phrase("a value")));
        return logins.login(origin(request), user, password).thenApply(LoginEndpoints::response);
    }

    private CompletionStage<HttpResponse> changePassword(Request request) {
        Caller caller = request.caller();
        if (caller.user().isEmpty()) {
            throw FaultException.unauthenticated(new Phrase("log in first"));
        }
        String password = request.get(AccountEndpoints.NEW_PASSWORD);
        return Responses.recover(
                logins.check(origin(request), caller.user(), request.get(OLD_PASSWORD))
                        .thenCompose(user -> accounts.changePassword(caller, user.user(), password))
                        .thenApply(_ -> ResultsV1.text(200, "Update password success")),
                Fault.Unauthenticated.class,
                _ -> ResultsV1.text(401, "Old password is invalid"));
    }

    private static LoginService.Origin origin(Request request) {
        return new LoginService.Origin(request.call().socketIp(), request.ip());
    }

    private static HttpResponse response(Session session) {
        return HttpResponse.json(200, JsonWriter.object(json -> write(json, session)))
                .withHeader("Authorization", "Bearer " + session.token());
    }

    static void write(JsonWriter json, Session session) {
        json.text("accessToken", session.token())
                .number("tokenTtl", session.seconds())
                .flag("globalAdmin", session.isAdmin())
                .text("username", session.user());
    }

    private HttpResponse noLogin(String user, boolean isFinal) {
        boolean isReported =
                authenticator.settings().table().isReported(Access.APPLICATION, Api.OTHER);
        int seconds = isFinal && !isReported ? NO_LOGIN_SECONDS : RETRY_SECONDS;
        return response(new Session(user, LoginService.PLACEHOLDER_TOKEN, seconds, true));
    }
}
