package dev.pharos.server.api.auth;

import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.account.LoginService;
import dev.pharos.server.service.account.LoginService.Session;
import dev.pharos.server.spi.StageFailures;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Logins of all API generations.
 *
 * <p>Where clients need no login, the paths of v1 accept any user and password, because several
 * SDKs do not work without a token. The token that they get then stands for no login. The path of
 * v3 does so for the Java SDK alone, which would else repeat its login for ever, and cost a hash
 * each time; people and scripts learn there whether a password is right.
 *
 * <p>Source: auth.md §2 of the reference, golden 61-auth-v1/login.
 */
final class LoginRoutes {
    private static final int NO_LOGIN_SECONDS = 18_000;
    private static final int FORBIDDEN = 403;

    private final LoginService logins;
    private final boolean needsLogin;

    /** {@code needsLogin}: whether clients need a login. */
    LoginRoutes(LoginService logins, boolean needsLogin) {
        this.logins = logins;
        this.needsLogin = needsLogin;
    }

    /** Returns the routes of v1. {@code root} ends in {@code /v1/auth}. */
    List<Route> v1(String root) {
        return List.of(
                prompt("POST", root + "/login", this::loginOfClient),
                prompt("POST", root + "/users/login", this::loginOfClient));
    }

    /** Returns the routes of v3. {@code root} ends in {@code /v3/auth}. */
    List<Route> v3(String root) {
        return List.of(
                prompt(
                                "POST",
                                root + "/user/login",
                                call -> isJavaSdk(call) ? loginOfClient(call) : login(call))
                        .taking("username*, password*"));
    }

    /** The SDK logs in without headers of its own. Source: HttpLoginProcessor of Nacos 3.0.3. */
    private static boolean isJavaSdk(HttpCall call) {
        String agent = call.header("User-Agent").orElse("");
        return agent.startsWith("Java/") || agent.startsWith("Nacos-Java-Client");
    }

    private CompletionStage<HttpResponse> login(HttpCall call) {
        String user = required(call, "username");
        return attempt(call, user).exceptionallyCompose(LoginRoutes::refused);
    }

    private CompletionStage<HttpResponse> loginOfClient(HttpCall call) {
        String user = required(call, "username");
        if (needsLogin) {
            return login(call);
        }
        return call.parameter("password").filter(text -> !text.isEmpty()).isEmpty()
                ? CompletableFuture.completedStage(noLogin(user))
                : attempt(call, user).exceptionallyCompose(failure -> withoutLogin(user, failure));
    }

    /** Lets the client in, but not an administrator whose login only has to be repeated. */
    private CompletionStage<HttpResponse> withoutLogin(String user, Throwable failure) {
        boolean isWrong =
                StageFailures.fault(failure).orElse(null) instanceof Fault.Unauthenticated;
        return isWrong || !logins.isAdmin(user)
                ? CompletableFuture.completedStage(noLogin(user))
                : CompletableFuture.failedStage(failure);
    }

    private CompletionStage<HttpResponse> attempt(HttpCall call, String user) {
        String ip = call.remote().getAddress().getHostAddress();
        return logins.login(ip, user, required(call, "password")).thenApply(LoginRoutes::response);
    }

    /** Clients look at the status, and people at the text. */
    private static CompletionStage<HttpResponse> refused(Throwable failure) {
        return StageFailures.fault(failure).orElse(null) instanceof Fault.Unauthenticated fault
                ? CompletableFuture.completedStage(HttpResponse.text(FORBIDDEN, fault.message()))
                : CompletableFuture.failedStage(failure);
    }

    private static HttpResponse response(Session session) {
        return response(session.token(), session.seconds(), session.isAdmin(), session.user());
    }

    private static HttpResponse noLogin(String user) {
        return response(HttpAuthenticator.NO_LOGIN, NO_LOGIN_SECONDS, true, user);
    }

    private static HttpResponse response(String token, long seconds, boolean isAdmin, String user) {
        byte[] json =
                JsonWriter.object(
                        members ->
                                members.text("accessToken", token)
                                        .number("tokenTtl", seconds)
                                        .flag("globalAdmin", isAdmin)
                                        .text("username", user));
        return HttpResponse.json(200, json).withHeader("Authorization", "Bearer " + token);
    }

    static String required(HttpCall call, String name) {
        return call.parameter(name)
                .filter(value -> !value.isEmpty())
                .orElseThrow(() -> new FaultException(new Fault.Invalid(name, "", "a value")));
    }
}
