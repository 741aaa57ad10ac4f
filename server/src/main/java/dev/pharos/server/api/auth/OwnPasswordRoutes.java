package dev.pharos.server.api.auth;

import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.service.account.LoginService;
import dev.pharos.server.spi.StageFailures;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Change of the own password by the old one, as consoles up to 2.5 ask for it. The status is always
 * 200, and {@code code} tells the result.
 *
 * <p>Source: console-auth-v1 of the reference.
 */
final class OwnPasswordRoutes {
    private static final int OK = 200;
    private static final int WRONG_PASSWORD = 401;

    private final LoginService logins;
    private final AccountService accounts;

    OwnPasswordRoutes(LoginService logins, AccountService accounts) {
        this.logins = logins;
        this.accounts = accounts;
    }

    /** Returns the routes. {@code root} ends in {@code /v1/auth}. */
    List<Route> routes(String root) {
        String parameters = "oldPassword*, newPassword*";
        return List.of(
                prompt("PUT", root + "/password", this::change).taking(parameters),
                prompt("PUT", root + "/users/password", this::change).taking(parameters));
    }

    private CompletionStage<HttpResponse> change(HttpCall call) {
        String old = LoginRoutes.required(call, "oldPassword");
        String password = LoginRoutes.required(call, "newPassword");
        if (call.user().isEmpty()) {
            throw new FaultException(new Fault.Unauthenticated("log in first"));
        }
        String ip = call.remote().getAddress().getHostAddress();
        return logins.check(ip, call.user(), old)
                .thenCompose(
                        user ->
                                accounts.changePassword(
                                        new RequestFields(call).caller(), user.name(), password))
                .thenApply(_ -> response(OK, "Update password success"))
                .exceptionallyCompose(OwnPasswordRoutes::refused);
    }

    private static CompletionStage<HttpResponse> refused(Throwable failure) {
        return StageFailures.fault(failure).orElse(null) instanceof Fault.Unauthenticated
                ? CompletableFuture.completedStage(
                        response(WRONG_PASSWORD, "Old password is invalid"))
                : CompletableFuture.failedStage(failure);
    }

    private static HttpResponse response(int code, String text) {
        return HttpResponse.json(
                200,
                JsonWriter.object(
                        json ->
                                json.number("code", code)
                                        .nullMember("message")
                                        .text("data", text)));
    }
}
