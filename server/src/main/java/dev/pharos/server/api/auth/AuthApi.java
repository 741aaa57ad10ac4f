package dev.pharos.server.api.auth;

import dev.pharos.server.api.http.ErrorResponder;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.http.Router.Section;
import dev.pharos.server.api.shared.ResultErrors;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.service.account.AuditService;
import dev.pharos.server.service.account.LoginService;
import java.util.List;
import java.util.stream.Stream;

/** Everything below {@code /v1/auth} and {@code /v3/auth}. */
public final class AuthApi {
    private final LoginRoutes logins;
    private final OwnPasswordRoutes ownPassword;
    private final AccountService accounts;
    private final AuditService audit;
    private final boolean isOpen;

    /** Use cases that the routes call. */
    public record Services(LoginService logins, AccountService accounts, AuditService audit) {}

    /**
     * Creates the API.
     *
     * @param needsLogin whether clients need a login
     * @param isOpen whether the first caller may create the first administrator
     */
    public AuthApi(Services services, boolean needsLogin, boolean isOpen) {
        this.logins = new LoginRoutes(services.logins(), needsLogin);
        this.ownPassword = new OwnPasswordRoutes(services.logins(), services.accounts());
        this.accounts = services.accounts();
        this.audit = services.audit();
        this.isOpen = isOpen;
    }

    /** Returns the routes of v1. {@code context} is the path before {@code /v1}. */
    public Section v1(String context, ErrorResponder errors) {
        String base = context + "/v1/auth";
        List<Route> routes =
                Stream.of(
                                logins.v1(base),
                                ownPassword.routes(base),
                                new AccountRoutes(accounts, isOpen, Envelope.V1).v1(base))
                        .flatMap(List::stream)
                        .toList();
        return new Section(base, routes, new AuthErrorResponder(errors));
    }

    /** Returns the routes of v3. {@code context} is the path before {@code /v3}. */
    public Section v3(String context) {
        String base = context + "/v3/auth";
        List<Route> routes =
                Stream.of(
                                logins.v3(base),
                                new AccountRoutes(accounts, isOpen, Envelope.V3).v3(base),
                                new AuditRoutes(audit).routes(base))
                        .flatMap(List::stream)
                        .toList();
        return new Section(base, routes, new ResultErrors());
    }
}
